import { type Case, factsOf, observationsAbout } from '../case.ts';
import type { Life } from '../lives/lives.ts';
import type { Absence } from './absences.ts';

const AWAY_MS = 8_000;
const SURPRISE = 2;
const BORDER_MS = 3_000;

/**
 * Deaths within what seems one life: a busy node falls silent, its machine refuses callers for much of that time and at no
 * other, and then it writes again. A log that does not begin with a start does not teach what one looks like.
 */
export function refusedSilences(input: Case, { node, startBy, startMs, endMs }: Life): Absence[] {
  if (startBy !== undefined) return [];
  const refusals = observationsAbout(input, node).filter(({ signal }) => signal === 'connection-refused');
  const [firstMs, lastMs] = [refusals[0]?.timeMs ?? 0, refusals.at(-1)?.timeMs ?? 0];
  if (lastMs - firstMs < AWAY_MS) return [];
  return factsOf(input, 'silence')
    .filter((silence) => silence.node === node && silence.surprise >= SURPRISE)
    .filter((silence) => silence.startMs > startMs && silence.endMs < endMs - BORDER_MS)
    .filter((silence) => firstMs >= silence.startMs && lastMs <= silence.endMs + BORDER_MS)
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
