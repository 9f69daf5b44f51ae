# --- Old records. Earlier releases kept only the last record of a cell, and knew large files by
# their sizes and times. This part writes their texts again, to see whether such a record is true.

# Succeeds if the last record is an old one.
has_old_record() { ! { read -r line && read -r line && [ "$line" = "$record_format" ]; } <"$last_record"; }

# matches_old_record PATH succeeds if that record says that the image at PATH is current.
matches_old_record() (
  exec 2>/dev/null
  export LC_ALL=C TZ=UTC0
  ! [ "$1" -nt "$last_record" ] && [ -z "$(missing_side)" ] || exit
  old_stamp="$stat_name $size_time $stat_mode" base="" watched="" tools="" generated=""
  each_input sort_old_input
  read -r first <"$last_record"
  case $first in
  "$digest $call" | "$digest $old_call") [ "$(old_inputs)" = "$(sed 1d "$last_record")" ] ;;
  "$digest") # the first form has the whole call, which is compared without its quotes
    [ "$(printf "%s\n" "$call_text" | unquote)" = "$(sed -n 2p "$last_record" | unquote)" ] &&
      [ "$(oldest_inputs)" = "$(sed 1,2d "$last_record")" ] ;;
  *) false ;;
  esac
)

unquote() { tr -d " \n\047\134"; }

sort_old_input() {
  case $1 in
  base | parent) base=$3 ;;
  packed | file) watched=$watched$3$IFS ;;
  tools) tools=$3 ;;
  generated) generated=$generated$3$IFS ;;
  esac
}

# Prints the inputs in the second form.
old_inputs() {
  [ -z "$base" ] || stat -L "$format" "$size_time" "$base"
  set --
  for entry in $watched; do
    if [ -d "$entry" ]; then old_stamps file "$entry" | sort; else set -- "$@" "$entry"; fi
  done
  [ $# = 0 ] || stat -L "$format" "$size_time $stat_mode" "$@"
  [ -z "$tools" ] || old_stamps tools "$tools" | sort
  old_checksums "*repodata" $generated
  copied=$(old_copies plain)
  old_checksums "" $copied
  for entry in $(old_copies glob); do old_checksums_in "${entry%/*}" "${entry##*/}" ""; done
}

old_stamps() { find_files "$1" "$2" -exec stat -L "$format" "$old_stamp" {} +; }

# old_copies WHICH prints FROM and TO of the "plain" or the "glob" copies, or only "from" or "to".
old_copies() {
  printf %s "$copies" | while read -r how && read -r from && read -r to && read -r glob; do
    if [ -n "$scratch" ] && [ ! -e "$to" ]; then to=$from; fi # the render would make the copy
    case $how:$1:$glob in
    keep-newer:plain:) printf "%s\n" "$from" "$to" ;;
    keep-newer:glob:?*) printf "%s\n" "$from/$glob" "$to/$glob" ;;
    keep-newer:from:*) printf "%s\n" "$from" ;;
    keep-newer:to:*) printf "%s\n" "$to" ;;
    esac
  done
}

# old_checksums SKIP PATH... prints the checksum and mode of each file, except those named like SKIP.
old_checksums() {
  skip=$1
  shift
  for entry; do
    shift
    if [ -d "$entry" ]; then old_checksums_in "$entry" . "$skip"; else set -- "$@" "$entry"; fi
  done
  [ $# = 0 ] || { cksum "$@" | cut -d " " -f 1,2; stat -L "$format" "$stat_mode" "$@"; }
}

# old_checksums_in DIR GLOB SKIP does the same for what a glob matches in a directory.
old_checksums_in() (
  set +f
  cd -P "$1" || exit
  find -L ./$2 -name "$3" -prune -o -type f -exec cksum {} + -exec stat -L "$format" "$stat_name $stat_mode" {} + |
    sort
)

# Prints the inputs in the first form.
oldest_inputs() {
  [ -z "$base" ] || stat -L "$format" "$size_time" "$base"
  watched=$watched$generated$(old_copies from)
  [ -n "$watched$tools" ] || return 0
  {
    for entry in $watched; do
      find -L "$entry" -name "*repodata" -prune -o -type f -exec stat -L "$format" "$old_stamp" {} +
    done
    [ -z "$tools" ] || old_stamps tools "$tools"
    for entry in $(old_copies to); do find -L "$entry" -type f -exec cksum {} +; done
  } | sort -u | cksum
}

