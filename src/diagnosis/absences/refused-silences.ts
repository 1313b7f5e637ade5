import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, observationsAbout } from '../case.ts';
import type { Life } from '../lives/lives.ts';
import type { Span } from '../span.ts';
import type { Absence } from './absences.ts';
import { isClosedAtOneBlow } from './closed-at-one-blow.ts';
import { missedIn } from './missed-in.ts';

const AWAY_MS = 8_000;
const SURPRISE = 2;
const BORDER_MS = 3_000;

/**
 * Deaths within what seems one life: a busy node falls silent, its machine turns callers away, and then it writes again. Not
 * every log teaches what a start looks like.
 */
export function refusedSilences(input: Case, { node, startBy, startMs, endMs }: Life): Absence[] {
  return factsOf(input, 'silence')
    .filter((silence) => silence.node === node && silence.surprise >= SURPRISE)
    .filter((silence) => silence.startMs > startMs && silence.endMs < endMs - BORDER_MS)
    .filter((silence) => {
      const span = { fromMs: silence.startMs, toMs: silence.endMs };
      return (startBy === undefined && wasRefusedOnlyIn(input, node, span)) || wasClosedIn(input, node, span);
    })
    .map((silence) => ({
      node,
      kind: 'crash',
      fromMs: silence.startMs,
      toMs: silence.endMs,
      life: undefined,
      silence,
      waking: [],
    }));
}

/** Whether a node is refused for much of its silence, and at no other time. */
function wasRefusedOnlyIn(input: Case, node: Node, { fromMs, toMs }: Span): boolean {
  const refusals = observationsAbout(input, node).filter(({ signal }) => signal === 'connection-refused');
  const [firstMs, lastMs] = [refusals[0]?.timeMs ?? 0, refusals.at(-1)?.timeMs ?? 0];
  return lastMs - firstMs >= AWAY_MS && firstMs >= fromMs && lastMs <= toMs + BORDER_MS;
}

/**
 * Whether the connections of a silent node were closed at one blow, and new ones for long after: a proxy before a process that
 * has ended accepts them and hangs up, where its machine would refuse.
 */
export function wasClosedIn(input: Case, node: Node, span: Span): boolean {
  const missed = missedIn(input, node, span);
  const closed = missed.filter(({ signal }) => signal === 'connection-reset');
  const lastedMs = (closed.at(-1)?.timeMs ?? 0) - (closed[0]?.timeMs ?? 0);
  return lastedMs >= AWAY_MS && closed.length > missed.length / 2 && isClosedAtOneBlow(missed);
}
