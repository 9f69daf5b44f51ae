# --- The build.

# say TEXT [EVENT] tells the user what is happening. tailor build gets EVENT instead, which starts
# with a keyword. It may have been killed, so a subshell takes the SIGPIPE.
say() {
  if [ -n "$log" ]; then (printf "%s\n" "${2:-note $1}" >&3) 2>/dev/null; else printf "%s\n" "$1"; fi
}

# wait_for_lock FLAG WHAT locks the file on its input, until that file is closed.
wait_for_lock() {
  flock -n "$1" 0 2>/dev/null
  [ $? = 1 ] || return 0 # this script has the lock, or the file system has no locks
  say "$slug is waiting for $2"
  flock "$1" 0
}

# remove PATH deletes an image. A directory that belongs to root can only be renamed.
remove() {
  [ -e "$1" ] || [ -L "$1" ] || return 0
  rm -rf "$1" 2>/dev/null && return
  [ -L "$1" ] || chmod -R u+rwX "$1" 2>/dev/null
  rm -rf "$1" 2>/dev/null && return
  mv "$1" "$image.old.$$" && : >"$cell/${image##*/}.old.$$.leftover" || return
  say "$slug: an old image belongs to root, and is now $image.old.$$; tailor clean --old deletes it"
}

# Keeps tailor clean waiting, or waits for it. All other descriptors are taken.
lock_images() {
  [ -e "$state/.clean-lock" ] || touch "$state/.clean-lock" || return
  exec <"$state/.clean-lock"
  wait_for_lock -s "tailor clean"
}

# Tells tailor render that the config is in use, and waits for other builds of this cell and of its
# parents. The last parent is the base, which must stay in place.
lock_cell() {
  if [ -r "$config" ] && [ -r "$configs" ]; then
    exec 4<"$configs" 5<"$config"
    flock -n -s 0 <&4 2>/dev/null
    flock -n -s 0 <&5 2>/dev/null
  fi
  exec 7>>"$cell/lock"
  wait_for_lock -x "another build that uses this cell" <&7
  for parent in $parents; do
    [ -r "$state/.cells/$parent/lock" ] || continue
    exec 6<"$state/.cells/$parent/lock"
    wait_for_lock -s "the build of its parent $parent" <&6
  done
}

# Waits for the builds that write into the same directories. A build that must download its base
# keeps the lock of the cache, and then leaves a mark for later builds. The mark expires after an
# hour, because a tag can move.
lock_shared_directories() {
  if [ -n "$cache" ]; then
    exec 8>>"$state/.cache-lock"
    wait_for_lock -x "a build that downloads its base image" <&8
    mark=$state/.fetched-$download
    if [ -d "$cache" ] && [ -n "$(find "$mark" -mmin -60 2>/dev/null)" ]; then exec 8>&-; else rm -f "$mark"; fi
  fi
  if [ -n "$lock" ]; then
    exec 9>>"$state/.lock-$lock"
    wait_for_lock -x "a build that uses the same RPM, tools or build directory" <&9
  fi
}

# Brings the copies of generated files up to date. Builds take turns, so that none of them replaces
# a copy that another has just made and is reading.
make_copies() (
  [ -n "$copies" ] || exit 0
  exec 9>>"$state/.copy-lock"
  flock -x 0 <&9 2>/dev/null
  printf %s "$copies" | while read -r how && read -r from && read -r to && read -r glob; do
    copy_files "$images" "$configs" "$how" "$from" "$to" "$glob" || exit
  done
)

# Ends the script if Image Customizer need not run, and otherwise sets "reason".
exit_unless_outdated() {
  reason="forced: it was forced"
  [ "$mode" = build ] || reason=$(status)
  [ "$reason" != current ] || { rm -f "$unfinished"; exit 0; }
  [ "$reason" = restore ] || return 0
  remove "$image" && mv "$previous" "$image" || exit
  rm -f "$unfinished"
  status >/dev/null
  say "restored $slug" restored
  exit 0
}

# Succeeds if a killed build has left the file under the name of the image: no slug has recorded it.
is_leftover() (
  [ -e "$previous" ] || { [ -e "$unfinished" ] && [ ! -s "$last_record" ]; } || exit
  set +f
  for record in "$state"/.cells/*/"${image##*/}.record"; do
    set -f
    ! is_recorded_image "$image" || exit
  done
)

# Image Customizer refuses to start where a killed build has left its root directory. Something may
# still be mounted there, so the build directory is only renamed.
set_killed_build_aside() (
  set +f
  dir=${build_dir:-$images/.build/$slug}
  for entry in "$dir"/*imageroot; do
    [ ! -d "$entry" ] || rmdir "$entry" 2>/dev/null || ! mv "$dir" "$dir.killed.$$" ||
      say "$slug: a killed build has left $dir.killed.$$; delete it once nothing is mounted there"
  done
)

# Prints "read STAMP|PATH" for each input that Image Customizer reads, and "unread STAMP|PATH" for
# the others. The ctime is left out, because a container engine changes it to set an SELinux label.
current_stamps() (
  exec 2>/dev/null
  stamp="%i $size_time $stat_mode|$stat_name" read="" unread=""
  each_input list_for_stamp
  [ -z "$read" ] || stat -L "$format" "read $stamp" $read
  [ -z "$unread" ] || stat -L "$format" "unread $stamp" $unread
)

list_for_stamp() {
  case $1 in source | generated | program) use=unread ;; *) use="read" ;; esac
  if [ -d "$3" ]; then
    printf "%s %s|%s\n" $use "$(stamps_of "$1" "$3" | cksum)" "$3"
  elif [ $use = read ]; then
    read=$read$3$IFS
  else
    unread=$unread$3$IFS
  fi
}

give_to_user() {
  set --
  for entry in $owned; do [ ! -e "$entry" ] || set -- "$@" "$entry"; done
  [ $# = 0 ] || as_user "$chown \"\$@\" >/dev/null 2>&1" "$@" </dev/null 3>&-
}

# Deletes the temporary files, and the copy that Image Customizer leaves of a bare-metal image.
remove_scratch() {
  [ -z "$temp" ] || remove_temp "$temp"
  [ "${slug##*_}" != baremetal-image ] || [ "$leftover_mark" -nt "$image.raw" ] || rm -f "$image.raw"
}

# Ends a build that has failed or was interrupted.
fail() {
  trap "" HUP INT TERM
  give_to_user
  remove_scratch
  remove "$image" && rm -f "$leftover_mark"
  [ -n "$log" ] || [ ! -e "$previous" ] || printf "%s\n" "$slug: the last good image is $previous" >&2
  exit "$1"
}

cksum </dev/null >/dev/null || exit # without it, changes would go unnoticed
mkdir -p "$state" && lock_images || exit
mkdir -p "$cell" "$images/.build" || exit # otherwise root would create them
[ -e "$record" ] || : >"$record"          # tailor render leaves out the images that have a record
lock_cell
lock_shared_directories
make_copies || exit
exit_unless_outdated
[ -z "$arch" ] || check_arch "$slug" "$arch" "$runner" || exit
check_digest "$slug" "$digest" "$configs" "$versioned" || exit
check_mounts "$slug" $mounted || exit
[ -z "$plain" ] || check_zstd || exit
[ -z "$made" ] || mkdir -p $made || exit
[ -z "$log" ] || { : >"$log"; echo "building $slug"; }
[ -z "$debug_log" ] || (umask 077 && rm -f "$debug_log" && : >"$debug_log") || exit # else root would own it
say "building $slug: ${reason#*: }" "building $reason"
set_killed_build_aside
[ ! -e "$image" ] || is_leftover || { remove "$previous" && mv "$image" "$previous"; } || exit
remove "$image" || exit

# From here on, a failure leaves no image. After a signal, both shells wait for PROGRAM to end.
trap "fail 130" HUP INT TERM
[ -e "$unfinished" ] || : >"$unfinished"
: >"$leftover_mark"
[ -s "$record" ] || printf "%s\n" "$workspace" >"$cell/${image##*/}.workspace"
stamps=$(current_stamps)
described=$(describe_inputs)
[ -z "$temp" ] || { remove_temp "$temp" && mkdir "$temp" && stage_files $staged; } || fail 1
as_user "export TAILOR_IN_BUILD=1; { $program \"\$@\"$IFS} 4<&- 5<&- 6<&- 7>&- 8>&- 9>&-" "$@" </dev/null 3>&- ||
  fail $?
! is_empty "${plain:-$image}" || { say "$slug: the image is empty" empty >&2; fail 1; }
if [ -n "$plain" ] && [ -e "$plain" ]; then
  give_to_user
  zstd -q -T0 "$plain" -o "$plain.zst" </dev/null 3>&- || fail $?
  mv "$plain.zst" "$image" || fail 1
fi
trap "" HUP INT TERM # the rest takes seconds, and the image has taken minutes
check_digest "$slug" "$digest" "$configs" "$versioned" || fail 1 # another render may have come between
[ -n "$plain" ] || give_to_user
remove_scratch
[ -z "$cache" ] || touch "$mark"
[ -e "$image" ] || { rm -f "$leftover_mark"; exit 0; }

# If an input was written during the build, nobody knows what the image has. A line that no input
# will ever match makes it out of date.
written=$(first_difference "$stamps" "$(current_stamps)")
case $written in "read "*)
  say "$slug is out of date, because ${written#*|} changed during the build" "rewritten ${written#*|}"
  described="$described${IFS}rewritten - ${written#*|}" ;;
esac
edits=$(describe_edits)
write_record "$described${edits:+$IFS$edits}" || fail 1
note_use
remove "$previous"
rm -f "$unfinished" "$leftover_mark"
seen=$(summary)
if [ "$stamps" = "$(current_stamps)" ]; then remember_summary "$seen" 2>/dev/null; fi
exit 0
