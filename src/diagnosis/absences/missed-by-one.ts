import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { GIVEN_UP } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { BORDER_MS } from './silent-nodes.ts';

const LASTING_MS = 10_000;
const AT_WORK = 3;
const FELLOWS = 2;
const AGAINST_HABIT = 2;

/**
 * Whether of several callers that do the same work one alone misses a server for long, while its fellows work on or a third
 * gives it up: its own link is cut. A server that stands still is missed by all.
 */
export function isMissedByOne(
  input: Case,
  node: Node,
  { toMs }: Span,
  missed: readonly Observation[],
): boolean {
  const fromMs = missed[0]?.timeMs ?? toMs;
  const [caller, ...others] = distinct(missed.map(({ observer }) => observer));
  if (caller === undefined || others.length > 0 || toMs - fromMs < LASTING_MS) return false;
  if (node.cluster === caller.cluster) return false;
  if (isGivenUp(input, caller, node, { fromMs, toMs })) return true;
  if (hadNoWork(input, node, toMs)) return false;
  const fellows = input.nodes.filter(
    (other) => other !== caller && other !== node && other.cluster === caller.cluster,
  );
  return (
    fellows.length >= (isUnanswered(input, caller, node, { fromMs, toMs }) ? 1 : FELLOWS) &&
    fellows.every((fellow) => (input.activity.get(fellow)?.count(fromMs, toMs) ?? 0) >= AT_WORK)
  );
}

/** Whether a caller gets no connection: the machine of a server that stands still would take it. */
function isUnanswered(input: Case, observer: Node, server: Node, span: Span): boolean {
  return observationsOf(input, ['connect-unanswered'], { ...span, observer }).some(({ subjects }) =>
    subjects.includes(server),
  );
}

/** Whether a caller is given up both by the server that it misses and by a third. */
function isGivenUp(input: Case, caller: Node, server: Node, { fromMs, toMs }: Span): boolean {
  const judges = observationsAbout(input, caller)
    .filter(
      ({ signal, timeMs }) => GIVEN_UP.includes(signal) && timeMs >= fromMs && timeMs <= toMs + BORDER_MS,
    )
    .map(({ observer }) => observer);
  return judges.includes(server) && judges.some((judge) => judge !== server && judge !== caller);
}

/** Whether a server that tells of its work was silent against its habit: then those who worked on did so without it. */
function hadNoWork(input: Case, server: Node, toMs: number): boolean {
  return factsOf(input, 'silence').some(
    ({ node, endMs, surprise }) =>
      node === server && surprise >= AGAINST_HABIT && Math.abs(endMs - toMs) <= BORDER_MS,
  );
}
