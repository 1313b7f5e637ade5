#!/bin/sh
# Stands in for `go test`. The first run of a command builds its test binaries, and later runs only start them.
#
#   go-test.sh test GO ARGUMENT...       in place of Go
#   go-test.sh exec BINARY ARGUMENT...   in place of a binary without gates, of a `go test` that has passed no launcher
#   go-test.sh keep BINARY ARGUMENT...   in place of a binary that was just built with them
#   go-test.sh run FILE                  runs a kept binary, and prints what Go would
#
# A shell starts in a small part of the time that Node.js takes, and many tests take less than that.
_mode=$1 _script=$0
shift

# In hundredths of a second. Only Linux has them.
_clock() {
  if read -r _now _rest 2>/dev/null </proc/uptime; then _now=${_now%.*}${_now#*.}; else _now=$(date +%s)00; fi
}

# The file sets _folder, _package and the words of the binary. The build sets _shown, _streamed and _listed.
_run() {
  . "$1"
  cd "$_folder" || return
  _output=$_logs/output.$$
  _clock
  _start=$_now
  if [ "$_streamed" ]; then "$@" 2>&1 </dev/null; else "$@" >"$_output" 2>&1 </dev/null; fi
  _status=$?
  _clock
  _took=$((_now - _start)) _note=''
  _took=$((_took / 100)).$((_took / 10 % 10))$((_took % 10))s
  {
    if [ $_status = 0 ]; then
      [ -s "$_output" ] && grep -q '^testing: warning: no tests to run' "$_output" && _note=' [no tests to run]'
      [ "$_shown" ] || : >"$_output"
      printf 'ok  \t%s\t%s%s\n' "$_package" "$_took" "$_note"
    else
      [ "$_listed" ] && [ $_status -lt 128 ] && { [ "$_streamed" ] || [ -s "$_output" ]; } || echo "exit status $_status"
      printf 'FAIL\t%s\t%s\n' "$_package" "$_took"
    fi
  } >>"$_output"
  cat "$_output"
  : >"$_output"
  [ $_status = 0 ]
}

case $_mode in
  run)
    _logs=$1 _shown=$2 _streamed='' _listed=1
    _run "$3"
    exit ;;
  keep)
    _kept=$(mktemp -d "$DSDEBUG_GO_KEPT/XXXXXX") || exit
    ln "$1" "$_kept/" 2>/dev/null || cp "$1" "$_kept/" || exit
    printf '%s\0' "$PWD" "$@" >"$_kept/call"
    echo DSDEBUG_GO_KEPT
    exit ;;
  exec)
    case ${DSDEBUG_GO:+$1} in *.test) _key=$(cksum <"$1") ;; *) exec "$@" ;; esac ;;
  test)
    _key=$({ printf '%s\n' "$PWD" "$@"; env | grep -E '^(GO|CGO_|CC=|CXX=)'; } | cksum) ;;
esac

# A script may change the code between two equal commands, so each of them has its own build.
_system=$DSDEBUG_GO _logs=$DSDEBUG_GO/run _key=${_key%%[!0-9]*} _nth=1
while [ -e "$_logs/$_key-$_nth" ]; do _nth=$((_nth + 1)); done
: >"$_logs/$_key-$_nth"
_build=${_system%/*}/builds/$_key-$_nth
if [ ! -f "$_build" ]; then
  # That program must not get the preload for Node.js. It prints the path of the script that it has written.
  _build=$(DSDEBUG_GO_NODE_OPTIONS=${NODE_OPTIONS-} NODE_OPTIONS='' \
    "${_system%/*}/node" "${_script%/*}/go.cjs" "$_mode" "$_build" "$PPID" "$@") || exit
fi
unset DSDEBUG_GO
. "$_build"
