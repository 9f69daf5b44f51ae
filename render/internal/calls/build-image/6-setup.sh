# --- What must be true or done before Image Customizer starts. The plain shell script that
# tailor commands prints has these functions too.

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

# check_mounts SLUG PATH... fails if an input of the container is missing. Docker would create a
# directory of root in its place.
check_mounts() (
  slug=$1
  shift
  for input; do
    case $(LC_ALL=C ls -dL "$input" 2>&1 >/dev/null || :) in *"No such file"*)
      printf "%s\n" "$slug: $input does not exist" >&2
      exit 1 ;;
    esac
  done
)

# check_zstd fails if that program is missing.
check_zstd() (
  command -v zstd >/dev/null && exit
  echo "cannot find the program zstd, which an output with compression needs" >&2
  exit 1
)

# remove_temp DIR deletes the temporary files of a build, which may be read-only.
remove_temp() (
  rm -rf "$1" 2>/dev/null || { chmod -R u+w "$1" && rm -rf "$1"; }
)

# stage_files [HOW FROM DIR NAME]... fills the temporary directory of a build. HOW is "link" for a
# side output, "zstd" to decompress a base, or the flags of cp; NAME is then a list like "a/b/c/".
stage_files() (
  while [ $# != 0 ]; do
    how=$1 from=$2 dir=$3 name=$4
    shift 4
    mkdir -p "$dir" && case $how in
    link) (cd -P "$dir" && mkdir -p -- "$from") && ln -s -- "$from" "$dir/$name" ;;
    zstd) zstd -dq "$from" -o "$dir/$name" </dev/null ;;
    *) (
      set --
      while [ -n "$name" ]; do
        [ ! -e "$from/${name%%/*}" ] || set -- "$@" "$from/${name%%/*}"
        name=${name#*/}
      done
      [ $# = 0 ] || cp "$how" "$@" "$dir"
    ) ;;
    esac || exit
  done
)

# copy_files IMAGES CONFIGS HOW FROM TO [GLOB] copies files that were made after tailor render to
# where the config reads them. HOW is "overwrite", or "keep-newer" to keep what the user put there.
copy_files() (
  set +f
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
    # shellcheck disable=SC2012 # unlike stat, ls prints a mode in the same way everywhere
    same_mode=$(ls -dlL "$file" "$copy" 2>/dev/null | cut -c 1-10 | uniq -d)
    if [ -n "$same_mode" ] && cmp -s "$file" "$copy"; then continue; fi
    # The copy is renamed into place, because another build may be reading it.
    mkdir -p "${copy%/*}" && cp -p "$file" "$temporary" && mv -f "$temporary" "$copy" || exit
    # By this hash, tailor render tells the copy from a file that the user has edited.
    sum=$({ sha256sum <"$copy" || shasum -a 256 <"$copy" || :; } 2>/dev/null)
    printf "%s %s\n" "${sum%% *}" "${copy#"$2"/}" >>"$2/.tailor-copies"
  done
)

