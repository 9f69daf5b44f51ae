#!/bin/sh
# Builds one image with Image Customizer. make, ninja and tailor build all run this script.
#
#   build-image.sh MODE SLUG IMAGE DIGEST [OPTION]... -- PROGRAM ARGUMENT...
#
# MODE is "check" to print "current" if the image is up to date, "update" to build it if it is
# not, or "build" to build it in any case. PROGRAM is text for a shell. No path has a line break.
set -eu # bash 3.2 ignores -e for loops and subshells, so these are followed by "|| exit"
[ -z "${ZSH_VERSION-}" ] || emulate sh # make runs this script in its SHELL
[ "$1" = check ] || environment=$(export -p)
unset CDPATH
IFS="
"
mode=$1 slug=$2 image=$3 digest=$4
shift 4
call="" configs="" versioned="" base="" watched="" tools="" generated="" copied="" globs=""
copies="" arch="" runner="" cache="" download="" lock="" owned=""
while [ "$1" != -- ]; do
  case $1 in
  --call) call=$2 ;;                        # HASH: of PROGRAM and the flags that the user added
  --configs) configs=$2 ;;                  # DIR: has the rendered configs
  --versioned) configs=$2 versioned=yes ;;  # DIR: has them, and a manifest that must list this one
  --base) base=$2 ;;                        # FILE: compared by size and time
  --watch) watched=$watched$2$IFS ;;        # PATH: compared by size, time and mode
  --tools) tools=$2 ;;                      # DIR: watched, except for its scratch files
  --generated) generated=$generated$2$IFS ;; # PATH: compared by content and mode
  --copy)                                   # FROM TO: generated, and copied before the build
    copied=$copied$2$IFS$3$IFS copies=${copies}keep-newer$IFS$2$IFS$3$IFS$IFS
    shift ;;
  --copy-glob)                              # FROM TO GLOB: --copy for the files that match
    globs=$globs$2/$4$IFS$3/$4$IFS copies=${copies}keep-newer$IFS$2$IFS$3$IFS$4$IFS
    shift 2 ;;
  --pack)                                   # FROM TO: an image that is copied into this one
    copies=${copies}overwrite$IFS$2$IFS$3$IFS$IFS
    shift ;;
  --arch) arch=$2 runner=$3; shift ;;       # ARCH RUNNER: see check_arch
  --cache) cache=$2 download=$3; shift ;;   # DIR NAME: the cache for a base from a registry
  --lock) lock=$2 ;;                        # NAME: builds with the same lock run one at a time
  --own) owned=$owned$2$IFS ;;              # DIR: sudo fills it, and the user gets it afterwards
  *) echo "$slug: unknown option $1" >&2; exit 2 ;;
  esac
  shift 2
done
program=$2
shift 2
case $image in */*) images=${image%/*} ;; *) images=. ;; esac
state=$images/.done # unlike .build, this directory never belongs to root
record=$state/$slug

# How stat prints the name, the mode, and the size and time of a file.
if [ -d /proc/self ] || stat -c %s . >/dev/null 2>&1; then
  format=-c name=%n bits=%a stamp="%s %y" # GNU
else
  format=-f name=%N bits=%p stamp="%z %Fm" # BSD and macOS
fi

# Prints what the image is made from. The record keeps this text, because comparing times as make
# does would miss a base that was replaced by an older file. No line depends on the current
# directory. A missing file has no line.
# shellcheck disable=SC2086 # the lists are split at line breaks
inputs() (
  set -f +eu
  exec 2>/dev/null
  export LC_ALL=C TZ=UTC0
  echo "$digest $call"
  [ -z "$base" ] || stat -L $format "$stamp" "$base"
  set --
  for entry in $watched; do
    if [ -d "$entry" ]; then stamp_dir "$entry" -name "*repodata" -prune -o; else set -- "$@" "$entry"; fi
  done
  [ $# = 0 ] || stat -L $format "$stamp $bits" "$@"
  [ -z "$tools" ] || stamp_tools
  checksum "*repodata" $generated # Image Customizer writes repodata into a directory of RPMs
  checksum "" $copied
  for entry in $globs; do checksum_dir "${entry%/*}" "${entry##*/}" ""; done
  exit 0
)

# stamp_dir DIR [EXPRESSION] prints the size, time and mode of each file that find accepts.
stamp_dir() (
  cd -P "$1" && shift &&
    find -L . "$@" -type f -exec stat -L "$format" "$name $stamp $bits" {} + | sort
)

# Does the same for the tools directory, without the places that a build writes. It has links to
# absolute paths, which must not be followed.
stamp_tools() (
  set --
  for scratch in _imageroot _localrpms dev proc root run sys tmp var etc/resolv.conf; do
    set -- "$@" -path "./$scratch" -prune -o
  done
  cd -P "$tools" && find . "$@" -type f -exec stat -L "$format" "$name $stamp $bits" {} + | sort
)

# checksum SKIP PATH... prints the checksum and mode of each file, except those named like SKIP.
checksum() {
  skip=$1
  shift
  for entry; do
    shift
    if [ -d "$entry" ]; then checksum_dir "$entry" . "$skip"; else set -- "$@" "$entry"; fi
  done
  [ $# = 0 ] || { cksum "$@" | cut -d " " -f 1,2; stat -L "$format" "$bits" "$@"; }
}

# checksum_dir DIR GLOB SKIP does the same for what a glob matches in a directory.
# shellcheck disable=SC2086 # the glob is meant to expand
checksum_dir() (
  set +f
  cd -P "$1" &&
    find -L ./$2 -name "$3" -prune -o -type f -exec cksum {} + -exec stat -L "$format" "$name $bits" {} + | sort
)

# Succeeds if the image was built from the same inputs, and nothing has written to it since.
# shellcheck disable=SC3013 # every shell has -nt, and POSIX has it since 2024
is_current() {
  [ -e "$image" ] && ! [ "$image" -nt "$record" ] && inputs | cmp -s - "$record"
}

case $mode in
check) if is_current; then echo current; fi; exit 0 ;;
update) if is_current; then exit 0; fi ;;
esac

# check_digest SLUG DIGEST CONFIGS [REQUIRED] fails if the rendered config is not the one that this
# call was made for. The image would get the name or the record of another version.
check_digest() (
  case $(grep -sF "\"slug\":\"$1\"" "$3/.tailor-manifest.json" || :) in
  *"$2"*) exit 0 ;;
  "") [ -n "${4-}" ] || exit 0 ;;
  esac
  echo "$1: the rendered config is missing, or does not have the digest of this call:" >&2
  echo "run tailor render and tailor commands again, both with the same --set" >&2
  exit 1
)

# check_arch SLUG ARCH RUNNER fails if Image Customizer runs as another architecture than ARCH,
# because a registry would give it the wrong base. RUNNER is an architecture, "host", "container",
# or "unknown" for a program that may run it anywhere.
check_arch() (
  case $3 in
  host) actual=$(uname -m) ;;
  container)
    remote=${DOCKER_HOST-}${DOCKER_CONTEXT-}${CONTAINER_HOST-}
    case $remote in "" | unix:* | default) actual=$(uname -m) ;; *) actual=$2 ;; esac
    actual=${DOCKER_DEFAULT_PLATFORM:-$actual} ;;
  unknown) actual=$2 ;;
  *) actual=$3 ;;
  esac
  case $2:${TAILOR_IC_ARCH:-$actual} in
  amd64:*amd64* | amd64:x86_64 | arm64:*arm64* | arm64:aarch64) exit 0 ;;
  esac
  echo "$1: the registry would give the base of another architecture;" >&2
  echo "if Image Customizer runs as $2, set TAILOR_IC_ARCH=$2" >&2
  exit 1
)

# copy_files IMAGES CONFIGS HOW FROM TO [GLOB] copies files that were made after tailor render to
# where the config reads them. HOW is "overwrite", or "keep-newer" to keep what the user put there.
# shellcheck disable=SC2086 # the glob is meant to expand
copy_files() (
  from=$4 to=$5 glob=${6:+/$6} temporary=$2/.tailor-copy-$$
  if [ -d "$from" ]; then # remove the copies of files that the directory no longer has
    mkdir -p "$2" || exit
    list=$2/.tailor-copied-$(printf %s "$from$glob" | cksum | cut -d " " -f 1)
    # Earlier versions of tailor kept their lists in .build.
    { cat "$list" || cat "$1"/.build/.copied-* || :; } 2>/dev/null | while IFS="" read -r file; do
      case $file in "$from"/*) [ -e "$file" ] || rm -f "$to${file#"$from"}" || exit ;; esac
    done || exit
    { find -L "$from"$glob -type f 2>/dev/null || :; } >"$list.$$" && mv -f "$list.$$" "$list" || exit
  fi
  { find -L "$from"$glob -type f 2>/dev/null || :; } | while IFS="" read -r file; do
    copy=$to${file#"$from"}
    if [ "$3" = keep-newer ] && [ -e "$copy" ]; then # BusyBox has no -cnewer
      changed=$(find -L "$file" -cnewer "$copy" 2>/dev/null || find -L "$file" -newer "$copy")
      [ -n "$changed" ] || continue
    fi
    modes=$([ ! -x "$file" ] || printf x; [ ! -x "$copy" ] || printf x)
    if [ "$modes" != x ] && cmp -s "$file" "$copy"; then continue; fi
    # The copy is renamed into place, because another build may be reading it.
    mkdir -p "${copy%/*}" && cp -p "$file" "$temporary" && mv -f "$temporary" "$copy" || exit
    # By this hash, tailor render tells the copy from a file that the user has edited.
    sum=$({ sha256sum <"$copy" || shasum -a 256 <"$copy" || :; } 2>/dev/null)
    printf "%s %s\n" "${sum%% *}" "${copy#"$2"/}" >>"$2/.tailor-copies"
  done
)

# Waits for a lock on its input, which lasts until that file is closed. macOS has no flock.
wait_for_lock() { flock 0 2>/dev/null || perl -e "flock STDIN, 2 or die"; }

# Runs PROGRAM in the environment of the user, whose variables this script may have overwritten.
run() (
  trap "exit 130" HUP INT TERM
  set +eu
  unset IFS
  (eval "$environment") 2>/dev/null && eval "$environment" # bash exits at a read-only variable
  eval "shift; $1 \"\$@\""
)

# A directory that belongs to root can only be renamed.
remove_image() { rm -rf "$image" 2>/dev/null || mv "$image" "$image.old.$$"; }

finish() {
  result=$?
  trap "" HUP INT TERM
  printf %s "$owned" | while read -r entry; do sudo -n chown -hR "$(id -u):$(id -g)" "$entry" 2>/dev/null || :; done
  [ "$result" = 0 ] || remove_image
  exit "$result"
}

echo "building $slug"
[ -z "$arch" ] || check_arch "$slug" "$arch" "$runner" || exit
[ -z "$generated$copied$globs" ] || cksum </dev/null >/dev/null # without it, changes would go unnoticed
mkdir -p "$state" "$images/.build" # otherwise root would create them

# A build that must download its base keeps the lock of the cache, and then leaves a mark for later
# builds. The mark expires after an hour, because a tag can move.
if [ -n "$cache" ]; then
  exec 8>>"$state/.cache-lock"
  wait_for_lock <&8
  mark=$state/.fetched-$download
  if [ -d "$cache" ] && [ -n "$(find "$mark" -mmin -60 2>/dev/null)" ]; then exec 8>&-; else rm -f "$mark"; fi
fi
[ -z "$lock" ] || { exec 9>>"$state/.lock-$lock"; wait_for_lock <&9; }
check_digest "$slug" "$digest" "$configs" "$versioned" || exit

# From here on, a failure leaves no image. After a signal, both shells wait for PROGRAM to end.
trap finish EXIT
trap "exit 130" HUP INT TERM
rm -f "$record"
remove_image
printf %s "$copies" | while read -r how && read -r from && read -r to && read -r glob; do
  copy_files "$images" "$configs" "$how" "$from" "$to" "$glob" || exit
done || exit
before=$(inputs)
run "$program" "$@" </dev/null 8>&- 9>&- || exit
check_digest "$slug" "$digest" "$configs" "$versioned" || exit # another render may have come between
[ -z "$cache" ] || touch "$mark"
printf "%s\n" "$before" >"$record"
