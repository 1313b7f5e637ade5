import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { byTime, type Case, caseWith, type Observation, observationsOf } from '../case.ts';
import { BACK } from '../signal-groups.ts';
import type { Edge } from './reachability.ts';

/** What is said in the moment of a loss is of that loss. */
const AT_ONCE_MS = 1_000;

/**
 * Adds that a node has another back, where it told the loss (`edges`) in known words and the return in others. Losses come in
 * the words of the operating system, and returns in the software's own: without them no cut ends, and none is seen to repeat.
 */
export function withHintedReturns(input: Case, edges: readonly Edge[]): Case {
  if (edges.length === 0) return input;
  const byPair = (said: readonly Observation[]) =>
    groupBy(said, ({ observer, subjects }) => pairOf(observer, subjects[0]));
  const worded = byPair(observationsOf(input, BACK));
  const hinted = byPair(
    observationsOf({ observations: input.unworded?.() ?? [] }, ['peer-reachable']).filter(
      ({ subjects }) => subjects.length === 1,
    ),
  );
  const losses = edges.filter(({ seen }) => seen.subjects.length === 1).map(({ seen }) => seen);
  const returns = [...byPair(losses)].flatMap(([pair, lost]) => {
    const lastToldMs = worded.get(pair)?.at(-1)?.timeMs ?? 0;
    const said = [...lost, ...(hinted.get(pair) ?? [])].sort(byTime);
    return returnsAmong(said).filter(({ timeMs }) => timeMs > lastToldMs + AT_ONCE_MS);
  });
  return caseWith(input, returns);
}

function pairOf(observer: Node, subject: Node | undefined): string {
  return `${observer.name}\0${subject?.name}`;
}

/** The first good word after each loss, of what one node says of one other. */
function returnsAmong(said: readonly Observation[]): Observation[] {
  const returns: Observation[] = [];
  let lostMs: number | undefined;
  for (const seen of said) {
    if (seen.signal !== 'peer-reachable') lostMs ??= seen.timeMs;
    else if (lostMs !== undefined && seen.timeMs - lostMs > AT_ONCE_MS) {
      returns.push(seen);
      lostMs = undefined;
    }
  }
  return returns;
}
