/** Decides from two plain runs how many runs of a command can go side by side. */

import { repliesIn } from '../events/event.ts';
import { type EventKind, KINDS } from '../events/kinds.ts';
import { languageOf } from '../preloads/languages.ts';
import type { Run } from '../run.ts';

/** Programs that are assumed to write nothing. Any other program without a preload may write files unseen. */
const HARMLESS = new Set(
  'sh dash bash env sleep true false echo cat head yes dirname basename readlink uname'.split(' '),
);
const OF_FILES: readonly EventKind[] = [KINDS.file, KINDS.statement];
/** A run under faults spends about 500 ms waiting for its delays, and needs no processor then. */
const DELAY_MS = 500;

/**
 * Returns 1 unless the two runs share no port and no written file. Otherwise the runs may fill the cores: if a run
 * takes 500 ms and 500 ms of processor time, it keeps half a core busy, so two cores take four runs.
 * @param most twice the number of cores, or fewer
 */
export function slotsAfter(earlier: Run, later: Run, most: number): number {
  if (most === 1 || earlier === later || [earlier, later].some(isPartlyUnseen)) return 1;
  if (!resourcesOf(earlier).isDisjointFrom(resourcesOf(later))) return 1;
  const { commandMs, cpuMs = commandMs } = later;
  const busyCores = cpuMs / (Math.min(commandMs, earlier.commandMs) + DELAY_MS);
  return Math.max(1, Math.min(most, Math.floor(most / 2 / busyCores)));
}

/** Its ports, and the files and tables that it writes. A temporary folder or a port that was chosen for it differs in the next run. */
function resourcesOf({ addresses, events }: Run): Set<string> {
  const replies = repliesIn(events);
  // A write that ends in EEXIST, as when making sure that `/tmp` exists, changes nothing.
  const written = events.filter(
    (event) =>
      OF_FILES.includes(event.kind) &&
      event.meaning.access === 'write' &&
      replies.get(event)?.words !== 'EEXIST',
  );
  return addresses.union(new Set(written.flatMap(({ meaning }) => meaning.places ?? meaning.keys)));
}

function isPartlyUnseen({ unseen, addresses, programs, events, overflowed }: Run): boolean {
  const started = events.flatMap(({ kind, request, words }) =>
    kind === KINDS.program && !request ? (words.split(' ', 2)[1] ?? '') : [],
  );
  return (
    unseen.some((one) => !('port' in one && addresses.has(String(one.port)))) ||
    overflowed.size > 0 ||
    events.some(({ kind }) => kind === KINDS.outside) ||
    [...programs, ...started].some((name) => !HARMLESS.has(name) && !languageOf(name))
  );
}
