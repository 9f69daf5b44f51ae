# --- The record, and whether the image is current. A record has the digest and the hash of the call,
# the name of its format, and then the lines of describe for the inputs and for the image.

record_format="format 3"

# write_record INPUTS records that the image was made from these inputs.
write_record() {
  text="$digest $call$IFS$record_format$IFS${1:+$1$IFS}$(describe_image "$image")"
  [ -z "$sides" ] || [ -n "$(missing_side)" ] || text="$text${IFS}sides - ."
  mkdir -p "$cell" && { [ "${0##*/}" != .build-image.sh ] || store "$cell/ninja" "$text"; } &&
    store "$record" "$text" && store "$last_record" "$text"
}

# is_recorded_image PATH succeeds if the file has the content that the build gave to the image.
is_recorded_image() { [ -s "$record" ] && [ "$(describe_image "$1")" = "$(grep "^image " "$record")" ]; }

# is_empty PATH succeeds if an image exists, but has not a single byte.
is_empty() { [ -z "$(find -L "$1" -type f -size +0 2>&1)" ]; }

# first_difference TEXT TEXT prints a line that only one of the texts has.
first_difference() {
  [ "$1" = "$2" ] || printf "%s\n" "$1" "$2" | LC_ALL=C sort | LC_ALL=C uniq -u | sed -n "/./{p;q;}"
}

# has_name LINES NAME succeeds if one of those lines of a record is about NAME.
has_name() { printf "%s\n" "$1" | cut -d " " -f 3- | grep -qxF -e "$2"; }

# Prints which of the inputs differs from the record, if any. A program that is not installed is no
# reason to build, so a machine without it can still find that the images are current.
changed_input() {
  now=$(describe_inputs)
  renamed="s|^container - $old_container\$|container - $container|"
  recorded=$(sed -e 1,2d -e "/^image /d" -e "/^sides /d" -e "$renamed" "$record")
  [ -n "$has_program" ] || recorded=$(printf "%s\n" "$recorded" | sed "/^program /d")
  case $IFS$recorded in *"${IFS}edited "*) now=$now$IFS$(describe_edits) ;; esac
  line=$(first_difference "$now" "$recorded")
  name=${line#* * }
  case $line in
  "") deleted_source ;;
  "base "*) echo "the base image changed" ;;
  "parent "* | "packed "*) echo "its parent ${name%%/*} changed" ;;
  "program "* | "variable "*) printf "%s\n" "the ${line%% *} $name changed" ;;
  "container "*) echo "the container changed" ;;
  "rewritten "*) printf "%s\n" "$name changed during the last build" ;;
  "edited "*) printf "%s\n" "it was built from an edited $configs/$name" ;;
  "absent "*) printf "%s\n" "$name changed" ;;
  *)
    verb=changed
    has_name "$now" "$name" || verb="was deleted"
    has_name "$recorded" "$name" || verb="is new"
    printf "%s\n" "$name $verb" ;;
  esac | sed "s/^/input: /"
}

# Names a file that is gone from a generated directory, but whose copy copy_files has yet to remove.
deleted_source() {
  printf %s "$copies" | while read -r how && read -r from && read -r to && read -r glob; do
    [ -d "$from" ] || continue
    list=$configs/.tailor-copied-$(printf %s "$from${glob:+/$glob}" | cksum | cut -d " " -f 1)
    [ ! -r "$list" ] || while read -r file; do
      [ -e "$file" ] || [ ! -e "$to${file#"$from"}" ] || printf "%s\n" "$file was deleted"
    done <"$list"
  done | sed 1q
}

# changed_call RECORD prints what differs in the first line of a record, if anything.
changed_call() {
  read -r first <"$1"
  case $first in
  "$digest $call" | "$digest $old_call" | "$digest") ;;
  "$digest "*) echo "call: the command or its flags changed" ;;
  *) echo "digest: the config or one of its files changed" ;;
  esac
}

# changed_output PATH prints what has happened to the results of the build, if anything. Side
# outputs may be edited, because that is how they are signed. But they have only one place, so they
# must be those of this image, and not of another name or of a build that failed.
changed_output() {
  if ! is_recorded_image "$1"; then
    echo "image: the image was modified"
  elif is_empty "$1"; then
    echo "image: the image is empty"
  elif ! grep -q "^sides " "$record"; then
    return
  elif [ -n "$(missing_side)" ]; then
    printf "%s\n" "sides: the files in $(missing_side) are missing"
  elif ! cmp -s "$record" "$last_record" || [ -n "$(find $sides -newer "$unfinished" 2>/dev/null)" ]; then
    echo "sides: another build overwrote its files to sign or its SELinux policy"
  fi
}

# reason_to_build PATH prints why the image at PATH is not current, or nothing if it is.
reason_to_build() {
  if [ ! -e "$1" ]; then
    if [ -s "$record" ]; then echo "image: the image is missing"; else echo "image: there is no image yet"; fi
  elif [ ! -s "$last_record" ]; then
    echo "record: there is no record of its build"
  elif has_old_record && matches_old_record "$1"; then
    return
  elif [ -s "$record" ]; then
    why=$(changed_call "$record")
    [ -n "$why" ] || why=$(changed_input)
    printf %s "${why:-$(changed_output "$1")}"
  else
    why=$(changed_call "$last_record")
    echo "${why:-record: the image or one of its inputs changed}"
  fi
}

# Prints "current", "restore" if the image that was set aside is current, or "KEYWORD: REASON". The
# keyword says what differs: "digest", "call", "input", "image", "sides" or "record".
status() (
  [ ! -e "$image" ] || seen=$(summary)
  reason=$(reason_to_build "$image")
  if [ -z "$reason" ]; then
    [ -n "$scratch" ] || remember_current "$seen" 2>/dev/null
    echo current
  else
    [ ! -e "$previous" ] || reason=$(reason_to_build "$previous")
    printf "%s\n" "${reason:-restore}"
  fi
)

# remember_current SUMMARY replaces an old record, or else stores the summary.
remember_current() {
  if has_old_record; then write_record "$(describe_inputs)"; else remember_summary "$1"; fi
  note_use
  rm -f "$leftover_mark"
}

# remember_summary SUMMARY makes the next check fast. A summary does not cover edited files.
remember_summary() {
  ! grep -q "^edited " "$record" || return
  store "$cell/summary" "$1" || return
  each_input distrust_summary
  distrust_summary image - "$image"
}

distrust_summary() { distrust_if_fresh "$cell/summary" "$3"; }

# is_own_image PATH succeeds if the file is what a build has left there. An old record has no
# checksum of the image, but was written after it.
is_own_image() {
  [ -e "$1" ] || return
  ! is_recorded_image "$1" || return 0
  [ ! -s "$record" ] && [ -s "$last_record" ] && has_old_record && ! [ "$1" -nt "$last_record" ]
}

case $mode in
check) status; exit ;;
own) is_own_image "$1"; exit ;;
esac

