import type { Node } from '../../nodes/node-directory.ts';
import {
  byTime,
  type Case,
  type NodeActivity,
  type Observation,
  observationsBy,
  observationsOf,
} from '../case.ts';
import type { Span } from '../span.ts';
import { isNewProcess } from './is-new-process.ts';
import { openingWordsOf, wasRunning } from './openings.ts';
import { secondProcesses } from './second-processes.ts';
import { isOnlyOfStart, STARTING_MS, startWordsOf, weightOfStart } from './start-words.ts';
import { startsAfterFarewell } from './starts-after-farewell.ts';

/** A process is away for so long at the least, unless it has said goodbye. */
const QUIET_MS = 1_000;
const STEP_MS = 250;
/** It comes to its first words of a start so soon. */
const OPENING_MS = 3_000;
/** What comes so long before a banner is of its start. */
const PREAMBLE_MS = 12_000;
/** What comes so long after a start is still of it. */
const SLOW_START_MS = 30_000;
/** What the words weigh that a log opens with, if they are of a start: less than a banner, for the place speaks for it too. */
const SHOWN_START = 8;

/**
 * The starts of a node, and those that the beginning of its log does not teach: it breaks a silence with words of a start
 * that it has not said at other times. A quiet node's log may open with them.
 */
export function withHintedStarts(input: Case, node: Node, known: readonly Observation[]): Observation[] {
  const starts = [...known];
  const activity = input.activity.get(node);
  if (activity === undefined) return starts;
  const shown = startShown(input, node, activity);
  if (shown?.some(({ signal }) => signal === 'process-started')) return starts;
  const opener = shown?.find(isOnlyOfStart);
  const seconds = secondProcesses(observationsBy(input, node)).flatMap(({ said }) =>
    said.map(({ pid }) => pid),
  );
  const words = startWordsOf(input, node).filter(({ untimed, pid }) => !untimed && !seconds.includes(pid));
  const everyday = new Set<number>();
  const openers = new Set(opener && [opener.templateId]);
  for (const [i, word] of words.entries()) {
    const { timeMs, templateId } = word;
    const isAgain = openers.has(templateId);
    if (shown && (!isAgain || shown.includes(word))) continue;
    const sinceMs = timeMs - (starts.findLast((start) => start.timeMs <= timeMs)?.timeMs ?? 0);
    if (everyday.has(templateId) || sinceMs < (isAgain ? OPENING_MS : SLOW_START_MS)) continue;
    const fresh = words
      .slice(i)
      .filter((next) => next.timeMs < timeMs + STARTING_MS && !everyday.has(next.templateId));
    const silence = breakBefore(input, activity, word);
    const nextMs = fresh.find(
      (next) => next.templateId === templateId && next.timeMs > timeMs + OPENING_MS,
    )?.timeMs;
    const untilMs = isAgain ? timeMs + QUIET_MS : (nextMs ?? timeMs + PREAMBLE_MS);
    const banner = starts.find((start) => start.timeMs > timeMs && start.timeMs < untilMs);
    if (!silence || !isNewProcess(input, { node, ...silence, words: fresh, isAgain })) {
      if (!isAgain && !banner) everyday.add(templateId);
    } else if (banner === undefined) {
      starts.push(asStart(word, silence));
      starts.sort(byTime);
      openers.add(templateId);
    } else if (banner.timeMs - silence.toMs >= QUIET_MS)
      starts[starts.indexOf(banner)] = asStart(banner, silence);
  }
  return shown ? starts : withFurther(starts, startsAfterFarewell(input, node));
}

/** Some starts, and those others that are no part of one of them. */
function withFurther(starts: readonly Observation[], others: readonly Observation[]): Observation[] {
  const all = [...starts];
  for (const other of others.toSorted(byTime))
    if (
      all.every(({ timeMs }) => Math.abs(timeMs - other.timeMs) >= OPENING_MS) &&
      starts.every(({ timeMs }) => Math.abs(timeMs - other.timeMs) >= PREAMBLE_MS)
    )
      all.push(other);
  return all.sort(byTime);
}

/** The words with which a log opens, where they surely are a start, however slow: then every start looks like them. */
function startShown(input: Case, node: Node, { firstMs }: NodeActivity): readonly Observation[] | undefined {
  const words = openingWordsOf(input, node);
  if (words.some(({ signal }) => signal === 'process-started')) return words;
  const all = [
    ...words,
    ...observationsOf(input, ['process-started'], { observer: node, toMs: firstMs + SLOW_START_MS }),
  ];
  return words.some(isOnlyOfStart) && weightOfStart(all) >= SHOWN_START && !wasRunning(input, firstMs)
    ? all
    : undefined;
}

/** The silence before a record, or the mere moment where it follows a goodbye. */
function breakBefore(
  input: Case,
  activity: NodeActivity,
  { observer, timeMs }: Observation,
): Span | undefined {
  const silence = silenceBefore(activity, timeMs);
  const near = { observer, fromMs: timeMs - SLOW_START_MS, toMs: timeMs + QUIET_MS };
  const goodbyeMs = observationsOf(input, ['process-stopping'], near).at(-1)?.timeMs ?? timeMs;
  const isAtOnce =
    goodbyeMs < timeMs &&
    (silence === undefined || silence.toMs < timeMs - QUIET_MS || silence.toMs <= goodbyeMs);
  return isAtOnce ? { fromMs: timeMs, toMs: timeMs } : silence;
}

/** The longest silence that ends shortly before a time; none at the beginning of a log that was cut. */
function silenceBefore(activity: NodeActivity, timeMs: number): Span | undefined {
  let longest: Span | undefined;
  for (let atMs = timeMs - STEP_MS; timeMs - atMs < OPENING_MS; atMs -= STEP_MS) {
    if (activity.count(atMs - QUIET_MS, atMs) > 0) continue;
    if (activity.isTailed && atMs < activity.firstMs) break;
    const fromMs = activity.silentSince(atMs - QUIET_MS);
    const toMs = Math.min(timeMs, activity.firstAfter(atMs) ?? timeMs);
    if (!longest || toMs - fromMs > longest.toMs - longest.fromMs) longest = { fromMs, toMs };
    atMs = fromMs;
  }
  return longest;
}

function asStart(word: Observation, { toMs }: Span): Observation {
  return {
    ...word,
    signal: 'process-started',
    timeMs: toMs,
    writtenMs: word.writtenMs ?? word.timeMs,
    previous: undefined,
  };
}
