// A load made of a system's own command line clients: a script that runs them in turn and logs how each went.

const ROUNDS = 400;

/**
 * Runs each of `errands` (name → shell command, in which `$i` is the round) on a host, round after round.
 * The host's log gets a line for each: its name and how long it took, and the end of what it printed when it failed.
 */
export function runErrands(lab, host, errands, { everySeconds = 1, patience = 8 } = {}) {
  const script = `
    set -o pipefail
    errand() {
      began=$(date +%s%3N); said=$(timeout ${patience} bash -c "$2" 2>&1 | tr -d '\\0'); code=$?
      took="$(($(date +%s%3N) - began)) ms"; now=$(date '+%F %T.%3N')
      if [ $code = 0 ]; then echo "$now INFO $1: done in $took"
      elif [ $code = 124 ]; then echo "$now ERROR $1: timed out after $took"
      else echo "$now ERROR $1: exit $code after $took: $(echo "$said" | grep . | tail -2 | paste -sd ' ')"; fi
    }
    for i in $(seq ${ROUNDS}); do export i; errand "$1" "$2"; sleep ${everySeconds}; done`;
  for (const [name, command] of Object.entries(errands))
    lab.start(host, ['bash', '-c', script, 'errands', name, command]);
}
