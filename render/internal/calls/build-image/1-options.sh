#!/bin/sh
# Builds one image with Image Customizer. make, ninja and tailor build all run this script.
#
#   build-image.sh MODE SLUG IMAGE DIGEST [OPTION]... -- PROGRAM ARGUMENT...
#
# MODE is "check" to print the status of the image, "update" to act on that, "build" to build it in
# any case, or "own" to run is_own_image on ARGUMENT for tailor clean. PROGRAM is text for a shell.
# No path has a line break, so lists are split at line breaks.
# shellcheck disable=SC2086 # the lists are meant to be split
# shellcheck disable=SC2030,SC2031 # subshells set variables for themselves on purpose
# shellcheck disable=SC2317 # functions are called through each_input and cached
# shellcheck disable=SC3013 # every shell has -nt, and POSIX has it since 2024
# shellcheck disable=SC3040 # pipefail is only turned off where it exists
[ -z "${ZSH_VERSION-}" ] || emulate sh # make runs this script in its SHELL, with its flags
[ -z "${BASH_VERSION-}${ZSH_VERSION-}" ] || set +o pipefail
case "$*" in update* | build* | *\$*) environment=$(export -p) ;; *) environment="" ;; esac
set +e -fu
unset CDPATH
IFS="
"

# as_user TEXT ARGUMENT... evaluates TEXT in the environment of the user, whose variables this
# script may have overwritten.
as_user() (
  trap "exit 130" HUP INT TERM
  set +fu
  unset IFS
  (eval "$environment") 2>/dev/null && eval "$environment" # bash exits at a read-only variable
  eval "shift; $1"
)

# expand WORD sets "expanded" to the value of a word of PROGRAM.
expand() {
  case $1 in
  *[!A-Za-z0-9_./+-]*) expanded=$(as_user "word=$1; printf %s \"\$word\"") ;;
  *) expanded=$1 ;;
  esac
}

# add_input KIND NAME PATH [GLOB] adds a file, a directory, or what a glob matches in a directory.
# NAME is for the record, and does not depend on the current directory. KIND is one of these:
#   base, parent   the base image, which is a plain file or the image of another cell
#   packed         another image of a cell
#   program        Image Customizer, or the wrapper that starts it
#   rpms, tools    an RPM source of the cell, or the tools directory
#   source, copy   a generated path, and its copy among the configs
#   generated      a generated path that has no copy
#   stray          a file that the user has put among the configs
#   repodata, file the metadata behind a .repo file, or any other path
add_input() { inputs=$inputs$1$IFS$2$IFS$3$IFS${4:--}$IFS; }

# add_copy FROM TO GLOB adds a generated path that is copied to TO before the build.
add_copy() {
  name=$2/
  name=${name#"$configs"/}
  name=${name%/}
  add_input source "${name:-.}" "$1" "$3"
  case $stale in *"$IFS$2$IFS"*) ;; *) add_input copy "${name:-.}" "$2" "$3" ;; esac
  copies=${copies}keep-newer$IFS$1$IFS$2$IFS$3$IFS
}

# add_program WORD adds the file that a word of PROGRAM names. sudo searches more directories.
add_program() {
  expand "$1"
  file=$expanded
  [ -e "$file" ] || file=${file##* } # a variable may hold a whole command
  dirs=$search:/usr/local/sbin:/usr/local/bin:/usr/sbin:
  while [ "$file" = "${file#*/}" ] && [ -n "$dirs" ]; do
    [ ! -f "${dirs%%:*}/$file" ] || file=${dirs%%:*}/$file
    dirs=${dirs#*:}
  done
  [ -f "$file" ] || return 0
  add_input program "${file##*/}" "$file"
  has_program=yes
}

# add_variable NAME adds the value of a variable in PROGRAM. A directory only says where things are.
add_variable() {
  expand "\"\$$1\""
  [ ! -d "$expanded" ] || return 0
  sum=$(printf %s "$expanded" | cksum)
  facts="${facts}variable ${sum%% *} $1$IFS"
}

# add_given PATH adds a path after "--" by its text, if only a wrapper can see what is there.
add_given() { [ -e "$1" ] || facts="${facts}absent - $1$IFS"; }

mode=$1 slug=$2 image=$3 digest=$4
shift 4
call="" old_call="" configs="" config="" versioned="" search=${PATH-} has_program=""
container="" old_container="" debug_log=""
facts="" # lines of the record that are not about the content of a file
inputs="" copies="" stale=$IFS sides="" parents="" arch="" runner="" cache="" download="" lock=""
owned="" chown="" mounted="" made="" workspace=.. log="" scratch="" temp="" staged="" plain="" build_dir=""
while [ "$1" != -- ]; do
  case $1 in
  --call) call=$2 ;;                       # HASH: of PROGRAM and the flags that the user added
  --old-call) old_call=$2 ;;               # HASH: the same in old records, if it differs
  --configs) configs=$2 ;;                 # DIR: has the rendered configs
  --versioned) configs=$2 versioned=yes ;; # DIR: has them, and a manifest that must list this one
  --config) config=$2 ;;                   # FILE: the config of this cell
  --path) expand "$2"; search=$expanded ;; # WORD: the PATH that PROGRAM sets
  --program) add_program "$2" ;;
  --container) container=$2 facts="${facts}container - $2$IFS" ;;
  --old-container) old_container=$2 ;;     # NAME: the same container in old records
  --variable) add_variable "$2" ;;
  --given) add_given "$2" ;;
  --input) add_input "$2" "$3" "$4"; shift 2 ;;
  --copy) add_copy "$2" "$3" "$4"; shift 2 ;;
  --pack) copies=${copies}overwrite$IFS$2$IFS$3$IFS$IFS; shift ;; # FROM TO: an image to copy
  --side) sides=$sides$2$IFS ;;            # DIR: gets the files to sign, or the SELinux policy
  --build-dir) build_dir=$2 ;;             # DIR: that of Image Customizer, unless it is in .build
  --temp) temp=$2 ;;                       # DIR: exists only while Image Customizer runs
  --stage) staged=$staged$2$IFS$3$IFS$4$IFS$5$IFS; shift 3 ;; # see stage_files
  --zstd) plain=$2 ;;                      # FILE: Image Customizer writes it, and zstd makes IMAGE of it
  --parent) parents=$parents$2$IFS ;;      # SLUG: this image is made from that cell
  --arch) arch=$2 runner=$3; shift ;;      # ARCH RUNNER: see check_arch
  --cache) cache=$2 download=$3; shift ;;  # DIR NAME: the cache for a base from a registry
  --lock) lock=$2 ;;                       # NAME: builds with the same lock run one at a time
  --mount) mounted=$mounted$2$IFS ;;       # PATH: an input that the container mounts
  --mkdir) made=$made$2$IFS ;;             # DIR: the container fills it
  --own) owned=$owned$2$IFS ;;             # PATH: root writes it, and the user gets it afterwards
  --chown) chown=$2 ;;                     # TEXT: the command that does so
  --workspace) workspace=$2 ;;             # PATH: of the workspace, from the images
  --log) log=$2 ;;                         # FILE: gets the output; messages go to descriptor 3
  --debug-log) debug_log=$2 ;;             # FILE: the last two arguments make PROGRAM write it
  --scratch) scratch=$2 ;;                 # DIR: for a dry run, which writes nowhere else
  --stale) stale=$stale$2$IFS ;;           # PATH: a copy that tailor render would change
  *) echo "$slug: unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done
program=$2
shift 2
call_text="$program $*"
[ -z "$debug_log" ] || call_text=${call_text% --* "$debug_log"}

case $image in */*) images=${image%/*} ;; *) images=. ;; esac
previous=$images/.previous-${image##*/} # the last good image, until a build succeeds
state=$images/.done                     # unlike .build, this directory never belongs to root
cell=$state/.cells/$slug
record=$cell/${image##*/}.record
last_record=$state/$slug    # a copy of the latest record of the cell, whatever the name of its image
unfinished=$cell/unfinished # exists from the start of a build until the cell has a good image again
# While this file exists, whatever has the name of the image is an unfinished one.
leftover_mark=$cell/${image##*/}.leftover

