import type { Node } from '../../nodes/node-directory.ts';
import {
  byTime,
  type Case,
  type NodeActivity,
  type Observation,
  observationsAbout,
  observationsOf,
} from '../case.ts';
import { CLOSED, UNREACHABLE } from '../signal-groups.ts';
import { isOnlyOfStart, startWordsOf } from './start-words.ts';

/** A process is away for so long at the least. */
const QUIET_MS = 1_000;
const STEP_MS = 250;
/** It comes to its first words of a start so soon, and has said them within the second time. */
const OPENING_MS = 3_000;
const STARTING_MS = 8_000;
/** What comes so long after a start is still of it. */
const SLOW_START_MS = 30_000;
const GOODBYE_MS = 5_000;
/** Who wakes or is elected starts a part anew, and a goodbye may be that of a part; a whole process starts many. */
const MANY_KINDS = 4;

interface Silence {
  fromMs: number;
  toMs: number;
}

/**
 * The starts of a node, and those that neither a known banner nor the beginning of its log shows: it had said goodbye, or
 * its port was closed, and it breaks the silence with words of a start that it has not said before.
 */
export function withHintedStarts(input: Case, node: Node, known: readonly Observation[]): Observation[] {
  const starts = [...known];
  const activity = input.activity.get(node);
  if (activity === undefined || opensWithBanner(input, node, activity)) return starts;
  const words = startWordsOf(input, node).filter(({ untimed }) => !untimed);
  const said = new Set<number>();
  for (const [i, word] of words.entries()) {
    const { timeMs, templateId } = word;
    const isOfStart = (start: Observation): boolean =>
      start.timeMs - timeMs < STARTING_MS && timeMs - start.timeMs < SLOW_START_MS;
    if (said.has(templateId) || starts.some(isOfStart)) continue;
    const silence = silenceBefore(activity, timeMs);
    const fresh = words
      .slice(i)
      .filter((next) => next.timeMs < timeMs + STARTING_MS && !said.has(next.templateId));
    if (silence && !wakesToLosses(input, node, silence) && isAfterEnd(input, node, silence, fresh))
      starts.push(asStart(word, silence));
    else said.add(templateId);
  }
  return starts.sort(byTime);
}

/** Such a log shows what a start looks like. */
function opensWithBanner(input: Case, observer: Node, { firstMs }: NodeActivity): boolean {
  return observationsOf(input, ['process-started'], { observer, toMs: firstMs + STARTING_MS }).length > 0;
}

/** The silence that ends shortly before a time; none at the beginning of a log. */
function silenceBefore(activity: NodeActivity, timeMs: number): Silence | undefined {
  for (let toMs = timeMs - STEP_MS; timeMs - toMs < OPENING_MS; toMs -= STEP_MS) {
    const fromMs =
      activity.count(toMs - QUIET_MS, toMs) === 0 ? activity.lastBefore(toMs - QUIET_MS) : undefined;
    if (fromMs !== undefined) return { fromMs, toMs: Math.min(timeMs, activity.firstAfter(toMs) ?? timeMs) };
  }
  return undefined;
}

/** A new process has no connection yet that could break or run out of time. */
function wakesToLosses(input: Case, observer: Node, { toMs }: Silence): boolean {
  const waking = { observer, fromMs: toMs - STEP_MS, toMs: toMs + STEP_MS };
  return observationsOf(input, UNREACHABLE, waking).some(({ signal }) => signal !== 'connection-refused');
}

/** The surer it is that a process had ended, the fewer words it takes. */
function isAfterEnd(
  input: Case,
  node: Node,
  { fromMs, toMs }: Silence,
  words: readonly Observation[],
): boolean {
  const telling = words.filter(isOnlyOfStart);
  const missed = observationsAbout(input, node)
    .filter(({ observer, timeMs }) => observer !== node && timeMs >= fromMs - QUIET_MS && timeMs <= toMs)
    .map(({ signal }) => signal);
  if (telling.length === 0) return false;
  if (missed.includes('connection-refused')) return true;
  const last = { observer: node, fromMs: fromMs - GOODBYE_MS, toMs: Math.min(toMs - 1, fromMs + QUIET_MS) };
  if (observationsOf(input, ['process-stopping', 'startup-failed'], last).length > 0)
    return kindsIn(words) >= MANY_KINDS;
  return missed.some((signal) => CLOSED.includes(signal)) && kindsIn(telling) >= MANY_KINDS;
}

function kindsIn(words: readonly Observation[]): number {
  return new Set(words.map(({ templateId }) => templateId)).size;
}

function asStart(word: Observation, { toMs }: Silence): Observation {
  return {
    ...word,
    signal: 'process-started',
    timeMs: toMs,
    writtenMs: word.writtenMs ?? word.timeMs,
    previous: undefined,
  };
}
