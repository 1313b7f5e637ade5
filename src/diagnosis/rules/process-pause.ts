import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import type { Absence } from '../absences/absences.ts';
import { PAUSE_WORDS } from '../absences/long-silences.ts';
import { settledWithFellows } from '../absences/settled-with-fellows.ts';
import { AT_ONCE_MS, routesLost } from '../absences/silent-nodes.ts';
import { toldMs } from '../absences/told-duration.ts';
import { isKeptOnlyAfter, type Observation, observationsOf } from '../case.ts';
import {
  type ClusterModel,
  distinct,
  type Hypothesis,
  listNames,
  type Proof,
  proofOf,
} from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { clock, duration } from '../wording.ts';

const DEPOSED = ['higher-term-seen', 'leader-stepped-down', 'leader-lost'];
/** What a process finds when it wakes and the others have given it up. */
const BROKEN = ['connection-reset', ...DEPOSED];
/** Words of lost time, or of work that went to others in it. */
const TELLS_PAUSE = new Set([...PAUSE_WORDS, 'claim-lost']);
const REPEATED_WITHIN_MS = 60_000;
/** One refused connection may be another process's. */
const REFUSALS = 3;
/** Others notice a pause some seconds after it began; a node that logs little may have been silent long before it. */
const NOTICED_AFTER_MS = 5_000;
const SELDOM_MS = 15_000;
const LONGEST_WAIT_MS = 60_000;
/** Nothing but silence and complaints: as a cut link looks where both ends say little. */
const MOST_IF_OPEN = 0.72;
/** A busy machine holds its processes up for so long; where nobody missed one, and it is rare, that harmed nobody. */
const HICCUP_MS = 2_000;
const MOST_IF_HICCUP = 0.45;

/** A process that stood still and went on: garbage collection, SIGSTOP, a frozen machine. */
export function processPause(model: ClusterModel): Hypothesis[] {
  const over = model.pauses.filter(({ toMs }) => toMs !== undefined);
  return [...groupBy(over, ({ node }) => node).values()]
    .flatMap(seriesOf)
    .flatMap((series) => asOne(model, series));
}

function seriesOf(pauses: readonly Absence[]): Absence[][] {
  const all: Absence[][] = [];
  for (const absence of pauses.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = all.at(-1);
    if (last && absence.fromMs - (last.at(-1)?.toMs ?? 0) < REPEATED_WITHIN_MS) last.push(absence);
    else all.push([absence]);
  }
  return all;
}

const FLAPS = 3;

/** Pauses that follow each other. Where none is told from a cut, all that is known is that the node left and came back. */
function asOne(model: ClusterModel, series: readonly Absence[]): Hypothesis[] {
  const [first, ...later] = series;
  if (first === undefined) return [];
  const one = pause(model, first, series.length >= FLAPS);
  if (later.length === 0) return [one];
  const isUndecided = series.every((absence) => isOpen(model, absence));
  return [
    {
      ...one,
      pattern: isUndecided && series.length >= FLAPS ? 'membership-flapping' : one.pattern,
      endMs: later.at(-1)?.toMs,
      title: `${first.node.name} was paused ${isUndecided ? 'or unreachable ' : ''}${series.length} times`,
      undecided: isUndecided,
      firstMove: isUndecided ? one.firstMove : undefined,
      support: one.support + later.length,
      proofs: [...one.proofs, ...later.flatMap((absence) => proofsOf(model, absence).slice(0, 2))],
    },
  ];
}

/**
 * Whether nothing that a node says on waking tells whether it stood still or its link was cut. Connections are found reset
 * after both: they tell only where the silence before them was unusual, and more than single requests were given up.
 */
function isOpen(model: ClusterModel, absence: Absence): boolean {
  const { waking, silence } = absence;
  const missed = missing(model, absence);
  const isGivenUp = missed.some(({ signal }) => signal !== 'request-timeout');
  const telling = silence !== undefined && isGivenUp ? BROKEN : DEPOSED;
  return (
    missed.length > 0 &&
    !waking.some(({ signal }) => telling.includes(signal)) &&
    ![...waking, ...missed].some(({ signal }) => TELLS_PAUSE.has(signal)) &&
    givenUpIn(waking).length < 2
  );
}

function givenUpIn(waking: readonly Observation[]): Node[] {
  return distinct(
    waking.filter(({ signal }) => signal === 'connection-timeout').flatMap(({ subjects }) => subjects),
  );
}

function pause(model: ClusterModel, absence: Absence, isRepeated: boolean): Hypothesis {
  const { node, waking } = absence;
  const toMs = absence.toMs ?? model.input.endMs;
  const missed = missing(model, absence);
  const routeLost = routesLost(model.input, node, { fromMs: absence.fromMs, toMs });
  const pauseWords = [...waking, ...missed].filter(({ signal }) => TELLS_PAUSE.has(signal));
  const surprise = absence.silence?.surprise ?? 0;
  // Whoever stands still refuses nobody: its machine accepts connections for it.
  const refused = missed.filter((seen) => seen.signal === 'connection-refused').length >= REFUSALS;
  const broken = waking.some((seen) => BROKEN.includes(seen.signal));
  // Somebody took its place meanwhile.
  const replaced =
    missed.length === 0 && waking.some(({ signal }) => signal === 'role-replica' || signal === 'leader-lost');
  const isUndecided = isOpen(model, absence);
  const strength =
    0.4 +
    (replaced ? 0.2 : 0) +
    Math.min(0.25, surprise * 0.08) +
    (missed.length > 0 ? 0.15 : 0) +
    (missed.length > 0 && broken ? 0.2 : 0) +
    (pauseWords.length > 0 ? 0.2 : 0) +
    (missed.length === 0 && givenUpIn(waking).length > 1 ? 0.25 : 0) -
    (routeLost.length > 0 || (refused && pauseWords.length === 0) ? 0.45 : 0);
  const noticed = missed.find((seen) => seen.timeMs < toMs && !isOnWaking(model, seen));
  const startMs = Math.max(
    absence.fromMs,
    noticed ? absence.fromMs : toldSinceMs(absence),
    Math.min(
      noticed ? noticed.timeMs - waitedMs(noticed) : absence.fromMs,
      noticed && settledWithFellows(model, node, absence.fromMs, noticed.timeMs)
        ? noticed.timeMs
        : unusualSinceMs(absence),
    ),
  );
  const isSlight = toMs - startMs < HICCUP_MS || awaitsWork(model, absence);
  const isHiccup = isSlight && missed.length === 0 && !broken && !replaced && !isRepeated;
  const silentMs = silentSinceMs(model, absence);
  const limits = startMs > absence.fromMs ? 'about ' : boundOf(absence, silentMs, pauseWords);
  const toldFromMs = toldSinceMs(absence);
  const ownWord =
    toldFromMs === absence.fromMs
      ? ''
      : ` Its own log reports a stall of about ${duration(toMs - toldFromMs)}.`;
  const isEstimated = noticed !== undefined && ownWord === '' && startMs - silentMs > NOTICED_AFTER_MS;
  const estimate = isEstimated ? ` It logs rarely, so the start at ${clock(startMs)} is an estimate.` : '';
  return {
    pattern: 'process-pause',
    culprits: [node],
    nodes: distinct(
      [node],
      missed.map((seen) => seen.observer),
    ),
    startMs,
    endMs: absence.toMs,
    title: `${node.name} was paused ${isUndecided ? 'or unreachable ' : ''}for ${limits}${duration(toMs - startMs)}`,
    summary: `${tellSilence(model, node, silentMs, toMs)}${ownWord}${tellMissed(missed, waking)}${estimate}`,
    undecided: isUndecided,
    firstMove: isUndecided ? tellApartMove(node.name) : undefined,
    mayBeBenign: missed.length + waking.length === 0,
    proofs: proofsOf(model, absence),
    support: missed.length + waking.length + 2,
    strength: Math.max(
      0.05,
      Math.min(isHiccup ? MOST_IF_HICCUP : isUndecided ? MOST_IF_OPEN : 0.95, strength),
    ),
  };
}

/** Whether a silence begins with the word that it is ready: a proxy leaves an instance alone that has just refused it. */
function awaitsWork({ lives }: ClusterModel, { node, fromMs, waking }: Absence): boolean {
  const isJustReady = ({ readyMs }: Life): boolean =>
    readyMs !== undefined && Math.abs(fromMs - readyMs) <= HICCUP_MS;
  return waking.length === 0 && (lives.get(node) ?? []).some(isJustReady);
}

/** What lies before the first line of a log is a silence only if nothing was rotated away. */
function tellSilence({ input, lives }: ClusterModel, node: Node, fromMs: number, toMs: number): string {
  // Only a log that holds a start shows what one would look like.
  const restart = lives.get(node)?.some(({ startBy }) => startBy)
    ? 'restarting'
    : 'a recognized restart message';
  return isKeptOnlyAfter(input, node, toMs - AT_ONCE_MS) && fromMs < toMs - AT_ONCE_MS
    ? `The log of ${node.name} begins only at ${clock(toMs)}, without a startup: it logged nothing earlier, or that part is missing.`
    : `${node.name} logged nothing from ${clock(fromMs)} to ${clock(toMs)}, then resumed without ${restart}.`;
}

function tellMissed(missed: readonly Observation[], waking: readonly Observation[]): string {
  const [first] = missed;
  if (first === undefined)
    return waking.length > 0 ? '' : ' No node reported it unreachable, so it may have been idle.';
  return ` ${listNames(distinct(missed.map(({ observer }) => observer)))} could not reach it from ${clock(first.timeMs)} on.`;
}

/** The pause of a quiet node is dated by when it was missed: its last record may be much older. */
function silentSinceMs({ input }: ClusterModel, { node, fromMs, silence }: Absence): number {
  const lastMs = silence ? undefined : input.activity.get(node)?.lastBefore(fromMs + 1);
  return lastMs !== undefined && fromMs - lastMs > NOTICED_AFTER_MS ? lastMs : fromMs;
}

/** Who writes seldom may have been silent before it stood still, and have stood still before it was missed. */
function boundOf({ fromMs, silence }: Absence, silentMs: number, pauseWords: readonly Observation[]): string {
  if (silence || pauseWords.length > 0) return '';
  return silentMs < fromMs ? 'at least ' : 'at most ';
}

/** Who has just woken itself does not know since when another has been silent. */
function isOnWaking({ pauses }: ClusterModel, seen: Observation): boolean {
  return pauses.some(({ waking }) =>
    waking.some((word) => word.observer === seen.observer && Math.abs(word.timeMs - seen.timeMs) < 1_000),
  );
}

/** Since when it stood still by its own word, else since its last record. */
function toldSinceMs({ fromMs, waking }: Absence): number {
  const word = waking.find(({ signal }) => signal === 'pause-noted');
  const lostMs = word && toldMs(word);
  return word && lostMs !== undefined ? word.timeMs - lostMs : fromMs;
}

/** How long one waited for an answer before it complained, as far as it says so. */
function waitedMs({ attrs }: Observation): number {
  return Math.min(LONGEST_WAIT_MS, Math.max(NOTICED_AFTER_MS, attrs.ms ?? 0));
}

/** Since when it is unusual that a node writes nothing; who writes seldom may be silent at any time. */
function unusualSinceMs({ fromMs, silence }: Absence): number {
  return silence === undefined || silence.typicalGapMs > SELDOM_MS
    ? Number.POSITIVE_INFINITY
    : fromMs + silence.typicalGapMs;
}

function missing(model: ClusterModel, absence: Absence) {
  const span = { fromMs: absence.fromMs, toMs: (absence.toMs ?? model.input.endMs) + 1_000 };
  return observationsOf(model.input, [...UNREACHABLE, 'leader-lost', 'claim-lost'], span).filter(
    (seen) => seen.observer !== absence.node && seen.subjects.includes(absence.node),
  );
}

function proofsOf(model: ClusterModel, absence: Absence) {
  const { node, silence, waking } = absence;
  return [
    ...proofsOfSilence(silence ?? {}, node, 5),
    ...lastWords(absence),
    ...waking.slice(0, 3).map((seen) => proofOf(seen, 4)),
    ...missing(model, absence)
      .slice(0, 4)
      .map((seen) => proofOf(seen, 3)),
  ];
}

/** The record before the waking ones is the last before the silence, unless it was written on waking too. */
function lastWords({ node, waking, silence, fromMs, toMs = fromMs }: Absence): Proof[] {
  const middleMs = (fromMs + toMs) / 2;
  const before = waking.find(({ previous }) => (previous?.timeMs ?? Infinity) <= middleMs)?.previous;
  return silence ? [] : proofsOfSilence({ before }, node, 5);
}
