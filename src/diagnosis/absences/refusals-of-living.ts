import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';
import type { Life } from '../lives/lives.ts';
import { UNREACHABLE, UNREST } from '../signal-groups.ts';
import { splitAtCalm } from '../split-at-calm.ts';

const LEAST_REFUSALS = 4;
/** A process may listen so long after it says that it is ready, and stop listening so long before it ends. */
const LEAST_MS = 15_000;
const CALM_MS = 25_000;
/** A log that ends longer before the last refusal may be that of a process that has died. */
const QUIET_MS = 5_000;

/**
 * The first long spell in which others find nothing listening at a process that is known to run: it had said that it is
 * ready, so a restart would show too, or it takes part meanwhile; and it writes on afterwards. Empty where there is none.
 */
export function refusalsOfLiving(input: Case, life: Life): Observation[] {
  const { node, endMs, endBy, ending, startBy } = life;
  const readyMs = startBy === undefined ? input.startMs : life.readyMs;
  if (readyMs === undefined || (ending !== 'running' && ending !== 'orderly')) return [];
  const untilMs = ending === 'orderly' ? (endBy?.timeMs ?? endMs) : input.endMs;
  const refusals = observationsAbout(input, node).filter(
    ({ signal, observer, subjects, timeMs }) =>
      signal === 'connection-refused' &&
      observer !== node &&
      subjects.length === 1 &&
      timeMs > readyMs &&
      timeMs < untilMs,
  );
  const isLong = (spell: readonly Observation[]): boolean => {
    const [fromMs, toMs] = [spell[0]?.timeMs ?? 0, spell.at(-1)?.timeMs ?? 0];
    return spell.length >= LEAST_REFUSALS && toMs - fromMs >= LEAST_MS && endMs >= toMs - QUIET_MS;
  };
  // One caller of another kind may be calling another program of the same machine, unless that began with this start.
  const isTelling = (spell: readonly Observation[]): boolean => {
    const callers = [...groupBy(spell, ({ observer }) => observer)].filter(([, own]) => isLong(own));
    if (startBy === undefined && !runsThrough(input, life, spell)) return false;
    const isLifelong = (spell[0]?.timeMs ?? 0) < readyMs + LEAST_MS && ending === 'orderly';
    return (
      callers.length > (isLifelong ? 0 : 1) ||
      callers.some(([{ cluster: family }]) => family === node.cluster)
    );
  };
  return splitAtCalm(refusals, CALM_MS, (seen) => seen).find(isTelling) ?? [];
}

/** Whether a process whose start is older than its log misses others, or their votes, once they are refused. */
function runsThrough(input: Case, { node }: Life, spell: readonly Observation[]): boolean {
  const [fromMs, toMs] = [spell[0]?.timeMs ?? 0, spell.at(-1)?.timeMs ?? 0];
  const meanwhile = { observer: node, fromMs: fromMs - QUIET_MS, toMs: toMs - QUIET_MS };
  return observationsOf(input, [...UNREACHABLE, ...UNREST, 'higher-term-seen'], meanwhile).length > 0;
}
