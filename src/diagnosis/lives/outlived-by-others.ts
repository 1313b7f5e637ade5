import { type Case, observationsAbout, observationsBy } from '../case.ts';
import { splitAtCalm } from '../split-at-calm.ts';
import type { Life } from './lives.ts';

const CALM_MS = 15_000;
const LEAST_REFUSALS = 3;
/** A process may stop listening so long before its last word. */
const LINGERS_MS = 8_000;

/**
 * A life that ends where others were first refused, if from then until the next start only other programs of its machine
 * wrote in its log: a monitor or an exporter complains of the dead, and that was taken for its last words.
 */
export function outlivedByOthers(input: Case, life: Life, next: Life | undefined): Life {
  const { node, ending, endMs, readyMs = life.startMs } = life;
  const program = next?.startBy?.program;
  if (ending !== 'unclean' || next === undefined || program === undefined) return life;
  const refusals = observationsAbout(input, node).filter(
    ({ signal, observer, timeMs }) =>
      signal === 'connection-refused' && observer !== node && timeMs > readyMs && timeMs <= next.startMs,
  );
  const spell = splitAtCalm(refusals, CALM_MS, (seen) => seen).at(-1) ?? [];
  const [firstMs, lastMs] = [spell[0]?.timeMs ?? endMs, spell.at(-1)?.timeMs ?? 0];
  if (spell.length < LEAST_REFUSALS || firstMs > endMs - LINGERS_MS || lastMs < next.startMs - CALM_MS)
    return life;
  const meanwhile = observationsBy(input, node).filter(({ timeMs }) => timeMs >= firstMs && timeMs <= endMs);
  const areOthers = meanwhile.length > 0 && meanwhile.every((seen) => (seen.program ?? program) !== program);
  return areOthers ? { ...life, endMs: firstMs, lastLine: undefined } : life;
}
