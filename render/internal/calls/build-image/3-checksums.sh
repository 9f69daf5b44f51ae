# --- Checksums. They are cached by stamp, so that large files are read only after they were touched.

# macOS has no flock.
command -v flock >/dev/null || flock() {
  perl -e "flock STDIN, (grep(/-s/, @ARGV) ? 1 : 2) + (grep(/-n/, @ARGV) ? 4 : 0) or exit 1" -- "$@"
}

# store FILE TEXT replaces a file in one step.
store() {
  printf "%s\n" "$2" >"$1.$$" && mv -f "$1.$$" "$1" && return
  rm -f "$1.$$"
  return 1
}

# distrust_if_fresh FILE PATH removes FILE, which has the stamp of PATH, if both were written in the
# same tick of the clock. PATH could then change again and keep its stamp.
distrust_if_fresh() { [ "$1" -nt "$2" ] || [ "$2" -nt "$1" ] || [ ! -e "$2" ] || rm -f "$1"; }

# cached FUNCTION KIND PATH prints what FUNCTION KIND PATH does, and calls it only for a new stamp.
cached() (
  key=$(stamps_of "$2" "$3" | cksum)
  entry=.sums/$(IFS=/; set -- $3; IFS=%; printf %s "$*")
  print_cached "$state/$entry" && exit
  entry=${scratch:-$state}/$entry
  if mkdir -p "${entry%/*}" && touch "$entry.lock"; then # images that share a base read it once
    exec <"$entry.lock"
    flock -x 0
    print_cached "$entry" && exit
  fi
  text=$("$@")
  store "$entry" "$key$IFS$text" && distrust_if_fresh "$entry" "$3"
  printf "%s\n" "$text"
)

print_cached() { [ -r "$1" ] && read -r stored <"$1" && [ "$stored" = "$key" ] && sed 1d "$1"; }

# The size in blocks (8 MiB) below which reading a file is faster than looking it up in the cache.
large=16384

# read_file KIND FILE prints the checksum. If only root can read the file, its time stands in.
read_file() {
  if [ -r "$2" ]; then cksum <"$2" | tr " " -; else stat -L "$format" "$size_seconds" "$2"; fi
}

# read_directory KIND DIR prints "VALUE ./NAME" with the checksum and with the mode of each file.
# Large files are cached one by one, so that one new package does not cost a whole mirror.
read_directory() {
  find_files "$1" "$2" -size -$large -exec cksum {} + | sed "s/ /-/"
  find_files "$1" "$2" "(" ! -size -$large -o ! -perm -004 -exec test ! -r {} ";" ")" -print |
    while read -r file; do printf "%s %s\n" "$(cached read_file file "$2/${file#./}")" "$file"; done
  find_files "$1" "$2" -exec stat -L "$format" "mode-$stat_mode $stat_name" {} +
}

# describe INPUTS [LINES] prints the sorted lines of the record for a list like that of add_input:
# "HEADING VALUE NAME" with the checksum of each file, and with its mode if that reaches the image. A
# missing path has no line. A generated file and its copy give the same lines, so that a build from
# either of them alone has the same record.
describe() (
  export LC_ALL=C TZ=UTC0
  files="" small="" small_labels="" moded="" moded_labels=""
  inputs=$1
  each_input list_file
  [ -z "$files" ] || large_files=$(find -L $files ! -size -$large)
  {
    each_input describe_one
    [ -z "$small" ] || cksum $small | sed "s/ /-/" | label $small_labels
    [ -z "$moded" ] || stat -L "$format" "mode-$stat_mode" $moded | label $moded_labels
    printf %s "${2-}"
  } 2>/dev/null | sort -u
)

list_file() { [ ! -f "$3" ] || files=$files$3$IFS; }

# Describes a directory or a large file. Small files are only listed, to be read by one process.
describe_one() {
  case $1 in source | copy | generated) heading="file" ;; *) heading=$1 ;; esac
  case $heading in file | tools) has_mode=yes ;; *) has_mode="" ;; esac
  if [ -d "$3" ]; then
    cached read_directory "$1" "$3" | while IFS=" " read -r value name; do
      case $has_mode:$value in :mode-* | *:) ;; *) printf "%s %s %s\n" "$heading" "$value" "$2${name#.}" ;; esac
    done
  elif [ -f "$3" ]; then
    case $IFS$large_files$IFS in *"$IFS$3$IFS"*) is_small="" ;; *) is_small=yes ;; esac
    if [ -n "$is_small" ] && [ -r "$3" ]; then
      small=$small$3$IFS small_labels=$small_labels$heading$IFS$2$IFS
    else
      cached read_file "$1" "$3" | label "$heading" "$2"
    fi
    [ -z "$has_mode" ] || moded=$moded$3$IFS moded_labels=$moded_labels$heading$IFS$2$IFS
  fi
}

# label HEADING NAME... puts the first word of each line between the next heading and name.
label() {
  while [ $# != 0 ] && IFS=" " read -r value _; do
    printf "%s %s %s\n" "$1" "$value" "$2"
    shift 2
  done
}

describe_inputs() { describe "$inputs" "$facts"; }

# Describes the assets and the config that somebody has edited since they were rendered. The digest
# says nothing about those. A dry run finds none, because its render would overwrite them.
describe_edits() (
  exec 2>/dev/null
  export LC_ALL=C
  [ -z "$scratch" ] && cd -P "$configs" || exit 0
  command -v sha256sum >/dev/null || sha256sum() { shasum -a 256 "$@"; }
  entry="^{\"path\":\"\([^\"]*\)\",\"kind\":\"[a-z]*\",\"sha256\":\"\([^\"]*\)\".*"
  grep -F -e "\"kind\":\"asset\"" -e "\"slug\":\"$slug\"" .tailor-manifest.json |
    sed -n -e "/\"generated\":true/d" -e "/\"old\":/d" -e "s/$entry/\2  \1/p" |
    sha256sum -c - | while read -r line; do
      case $line in *": FAILED") read_file file "${line%: *}" | label edited "${line%: *}" ;; esac
    done
)

# describe_image PATH describes the image, which may be set aside.
describe_image() { describe "image$IFS.$IFS$1$IFS-"; }

