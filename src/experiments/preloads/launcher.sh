#!/bin/sh
# Starts a program. While dsdebug runs, it first puts back the preload that a script may have dropped. It needs nothing of
# dsdebug, so its path can be stored. Without the program's path on the next line, it looks for its own name on PATH.
_program=
_name=${_program:-$0} _rest=${PATH-}: _path='' _mark=''
_name=${_name##*/}

# Neither a version manager's shim nor Python's search for its own executable may lead back here, so the launchers leave PATH.
while [ -n "$_rest" ]; do
  _entry=${_rest%%:*} _rest=${_rest#*:}
  case $_entry in
    */dsdebug-launchers/*) ;;
    */.dsdebug/*) _mark=$_entry ;;
    *) _path=$_path:$_entry ;;
  esac
done
_home=${_mark%/.dsdebug/*} _code=${_mark##*/} _launchers=${PATH-}
PATH=${_path#:}
[ -x "$_program" ] || _program=$(command -v "$_name") || _program=$_name
[ -f "$_home/launcher.sh" ] && [ -n "$_mark" ] || exec "$_program" "$@"

# The script builds and runs the tests with their gates.
if [ "$_name" = go ]; then
  case " $* " in *" test "*)
    [ -f "${DSDEBUG_GO-}/plan" ] && exec /bin/sh "$DSDEBUG_GO/../test" "$_program" "$@" ;;
  esac
  exec "$_program" "$@"
fi

if [ "$_name" = node ]; then
  case ${NODE_OPTIONS-} in
    *"$_mark"[/+]*) ;;
    *) export NODE_OPTIONS="--require \"$_mark/../../node.cjs\"${NODE_OPTIONS:+ $NODE_OPTIONS}" ;;
  esac
  # With --permission, code on the command line does not start if there is a preload.
  case " $* $NODE_OPTIONS " in *" --permission "*)
    case " $* " in *" -"[ep]" "* | *" -pe "* | *" --eval"[\ =]* | *" --print"[\ =]*)
      NODE_OPTIONS=${NODE_OPTIONS%%"--require \"$_mark"*}${NODE_OPTIONS#*"$_mark"*node.cjs\"} ;;
    esac ;;
  esac
  # With --run, node loads no preload that could give the launchers to its script. A shim that comes back gets none.
  case " $* " in *" --run"[\ =]*)
    [ "${DSDEBUG_LAUNCHED-}" = "$PWD $*" ] || export DSDEBUG_LAUNCHED="$PWD $*" PATH="$_launchers" ;;
  esac
  exec "$_program" "$@"
fi

# A folder before ours may have a sitecustomize that hides it.
case ${PYTHONPATH-} in
  "$_mark"[/+]*) ;;
  *) export PYTHONPATH="$_mark/../../python${PYTHONPATH:+:$PYTHONPATH}" ;;
esac
[ "$_name" = pytest ] && exec "$_program" "$@"

# With -I, -E or -S, Python loads no preload, so isolated.py goes between its options and its program.
_state=options _flags='' _starter=$_home/python/isolated.py
for _word; do
  shift
  case $_state:$_word in
    done:*) ;;
    value:*) _state=options ;;
    *:-[WX]) _state=value ;;
    *:-[WX]*) ;;
    *:-[cm] | *:-[bBdEiIOPqRsSuv]*[cm] | *:[!-]*)
      _state=done _letters=''
      case $_word in -*) _letters=${_word%?} ;; esac
      case $_letters in -*[!bBdEiIOPqRsSuv]*) _flags='' _letters='' ;; esac
      case $_word:$_flags$_letters in "$_starter":*) ;; *)
        case $_flags$_letters in *[IES]*)
          case $_letters in -?*) set -- "$@" "$_letters"; _word=-${_word#"$_letters"} ;; esac
          set -- "$@" "$_starter" "$_code" ;;
        esac ;;
      esac ;;
    *:- | *:-*[!bBdEiIOPqRsSuv]* | *:) _state=done ;;
    *) _flags=$_flags$_word ;;
  esac
  set -- "$@" "$_word"
done
exec "$_program" "$@"
