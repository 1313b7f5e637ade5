import type { Node } from '../../nodes/node-directory.ts';
import { type Case, isAfter, observationsOf } from '../case.ts';
import { MET } from '../signal-groups.ts';
import type { Span } from '../span.ts';

const ATTEMPTS = ['connection-attempt', 'retry'];
/** Some clocks tell whole seconds only. */
const AT_ONCE_MS = 1_000;

/** Whether a program tried to connect, said nothing more, and speaks again as that times out: it was awake, and waited. */
export function awaitedConnection(input: Case, observer: Node, { fromMs, toMs }: Span): boolean {
  const tried = { observer, fromMs: fromMs - AT_ONCE_MS, toMs: fromMs + AT_ONCE_MS };
  const gaveUp = { observer, fromMs: toMs - AT_ONCE_MS, toMs: toMs + AT_ONCE_MS };
  const met = observationsOf(input, MET, tried);
  const attempts = observationsOf(input, ATTEMPTS, tried).filter(
    (attempt) => !met.some((seen) => seen.stream === attempt.stream && isAfter(seen, attempt)),
  );
  return observationsOf(input, ['connection-timeout'], gaveUp).some(({ stream }) =>
    attempts.some((attempt) => attempt.stream === stream),
  );
}
