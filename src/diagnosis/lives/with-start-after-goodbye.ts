import { type Case, isAfter, type Observation, observationsBy, observationsOf } from '../case.ts';
import type { Life } from './lives.ts';

/** Who is back sooner was not kept from starting: what failed was a part of its stop, or of its next start. */
const AWAY_MS = 8_000;
/** A process that takes leave writes its last records in one go. */
const ENDED_MS = 1_500;
/** A restart has its start so soon after its stop. */
const STARTED_WITHIN_MS = 60_000;
/** Lines that a process writes after its last word of leaving, and a start that fails beside its error. */
const FEW_LINES = 3;

/**
 * A life that ends with a goodbye, and the start after it that failed before it wrote a banner: settings are read, and
 * ports are taken, first. Else the node would pass for one that was left stopped on purpose.
 * @param later the lives that follow it
 */
export function withStartAfterGoodbye(input: Case, life: Life, later: readonly Life[]): Life[] {
  if (life.ending === 'panic' || life.ending === 'failed-start') return [life];
  const running = later.find(
    ({ ending, startMs, endMs }) => ending !== 'orderly' || endMs > startMs + ENDED_MS,
  );
  const toMs = Math.min(
    (running?.startMs ?? Number.POSITIVE_INFINITY) - AWAY_MS,
    later[0]?.startMs ?? input.endMs,
  );
  const span = { observer: life.node, fromMs: life.startMs, toMs };
  const ready = observationsOf(input, ['process-ready'], span).at(-1);
  const goodbye = observationsOf(input, ['process-stopping'], span).at(-1);
  if (goodbye === undefined || goodbye.subjects.length > 0 || (ready && isAfter(ready, goodbye)))
    return [life];
  const worded = observationsOf(input, ['startup-failed'], span).filter(
    (seen) => seen.subjects.length === 0 && isAfter(seen, goodbye),
  );
  const failure =
    (life.ending === 'orderly' ? worded[0] : undefined) ?? firstWord(input, goodbye, toMs, worded);
  if (failure === undefined) return [life];
  const { timeMs } = failure;
  const stopped: Life = {
    ...life,
    ending: 'orderly',
    endMs: goodbye.timeMs,
    endBy: goodbye,
    lastLine: undefined,
  };
  const times = { startMs: timeMs, readyMs: undefined, endMs: timeMs };
  return [stopped, { ...stopped, ...times, startBy: failure, ending: 'failed-start', endBy: failure }];
}

/**
 * The error with which a node breaks the silence after its goodbye, where little else follows. One in unknown words must
 * come a second time.
 */
function firstWord(
  input: Case,
  goodbye: Observation,
  toMs: number,
  worded: readonly Observation[],
): Observation | undefined {
  const { observer, timeMs, file } = goodbye;
  const fromMs = timeMs + ENDED_MS;
  const records = input.activity.get(observer)?.count(fromMs, toMs) ?? 0;
  if (records === 0) return undefined;
  const unworded = observationsBy({ observations: input.unworded?.() ?? [] }, observer);
  const errors = [
    ...worded,
    ...unworded.filter(({ level }) => level === 'error' || level === 'fatal'),
  ].filter((seen) => seen.file === file && seen.timeMs >= fromMs && seen.timeMs <= toMs);
  // Who works on had taken leave of a part of itself.
  if (records > errors.length * FEW_LINES) return undefined;
  const first = errors.find(
    (seen) => seen.timeMs <= timeMs + STARTED_WITHIN_MS && seen.position <= goodbye.position + FEW_LINES,
  );
  // A slow stop has its errors too, but once.
  const isAgain = (seen: Observation): boolean =>
    first !== undefined && seen.templateId === first.templateId && seen.timeMs >= first.timeMs + ENDED_MS;
  return first && (worded.includes(first) || errors.some(isAgain)) ? first : undefined;
}
