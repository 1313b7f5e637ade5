import { type Case, type Observation, observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import type { Life } from './lives.ts';

const REASONS = ['startup-failed', 'permission-denied', 'disk-error', 'no-space', 'data-corruption'];
/** What a process said longer before its end did not end it. */
export const LAST_WORDS_MS = 3_000;
/** Times to the second, or the lines of a crash report, put the end too early. */
export const SAME_MS = 1_000;

/** A start takes no longer. */
const STARTING_MS = 40_000;

/** The first of its last words that tells why a process ended before it was ready; undefined for any other life. */
export function whyNoStart({ input, lives }: ClusterModel, life: Life | undefined): Observation | undefined {
  if (life === undefined || (life.readyMs !== undefined && life.ending !== 'failed-start')) return undefined;
  const { node, startMs, endMs } = life;
  const own = lives.get(node) ?? [];
  const before = own[own.indexOf(life) - 1];
  if (before === undefined) return whyNoFirstStart(input, life);
  if (life.startBy === undefined) return undefined;
  // What is printed before the first record has the time of the last one of the life before.
  const sinceMs = endMs - startMs <= LAST_WORDS_MS && before.ending === 'orderly' ? before.endMs : startMs;
  return (
    observationsOf(input, REASONS, { observer: node, fromMs: sinceMs, toMs: endMs + SAME_MS }).find(
      ({ subjects, timeMs, untimed }) =>
        subjects.length === 0 && (untimed || timeMs >= Math.max(startMs, endMs - LAST_WORDS_MS)),
    ) ?? (life.ending === 'failed-start' && life.startBy === life.endBy ? life.endBy : undefined)
  );
}

/** The same of the first life in a log, which may have served long without saying so: only the plainest words count. */
function whyNoFirstStart(input: Case, { node, startMs, endMs }: Life): Observation | undefined {
  if (endMs - startMs > STARTING_MS) return undefined;
  const last = { observer: node, fromMs: endMs - LAST_WORDS_MS, toMs: endMs + SAME_MS };
  // What names another node is of a link to it that does not start.
  return observationsOf(input, ['startup-failed'], last).find(({ subjects }) => subjects.length === 0);
}
