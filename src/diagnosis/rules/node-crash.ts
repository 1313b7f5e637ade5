import { counted } from '../../logs/plural.ts';
import { isOfDeployment } from '../../nodes/family-of.ts';
import type { Absence } from '../absences/absences.ts';
import { fatalCall, withWanted } from '../absences/last-call.ts';
import { tellDeath, tellLoop } from '../absences/tell-death.ts';
import { type TimeOfDeath, timeOfDeath } from '../absences/time-of-death.ts';
import { unansweredBeforeDeath } from '../absences/unanswered-before-death.ts';
import { withLostMachine } from '../absences/with-lost-machine.ts';
import {
  bereaved,
  failedMeanwhile,
  LONG_AWAY_MS,
  nextLife,
  SAME_MOMENT_MS,
  testimonies,
} from '../absences/witnesses-of-death.ts';
import { isTimeless, type Observation, observationsBy, observationsOf, placeOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, type Proof, proofOf } from '../hypothesis.ts';
import { GAP_MS } from '../lives/first-lines-again.ts';
import { LONGEST_BACK_OFF_MS, startsInVain } from '../lives/starts-in-vain.ts';
import { stopsUnannounced } from '../lives/stops-unannounced.ts';
import { whyNoStart } from '../lives/why-no-start.ts';
import { withStartReason } from '../lives/with-start-reason.ts';
import { proofOfEnd, proofOfStart, recordBefore } from '../plain-proofs.ts';
import { CLOSED } from '../signal-groups.ts';
import { clock, during } from '../wording.ts';

const LOOP_STARTS = 3;
const LOOP_STEP_MS = 60_000;
/** So long the logs must go on after a death that nothing else proves; after one that the process states itself. */
const UNPROVEN_MS = 15_000;
const LAST_MOMENT_MS = 3_000;

/** A process that died without a goodbye; when it dies again and again at its start, a crash loop. */
export function nodeCrash(model: ClusterModel): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const series of seriesOf(model)) {
    const [first] = series;
    if (first === undefined) continue;
    if (series.length >= LOOP_STARTS)
      found.push(withLastCall(model, withStartReason(model, crashLoop(model, series), series), series));
    else
      for (const one of series) {
        const death = one === first ? crashOrLoop(model, one) : crash(model, one);
        const isStart = whyNoStart(model, one.life) !== undefined;
        const told = isStart ? withStartReason(model, death, [one]) : withLostMachine(model, death, one);
        found.push(withLastCall(model, told, [one]));
      }
  }
  return found;
}

/** A death, or a loop of them, with the call that failed at (most of) its ends. */
function withLastCall({ input }: ClusterModel, death: Hypothesis, ends: readonly Absence[]): Hypothesis {
  const calls = ends.flatMap((end) => fatalCall(input, end) ?? []);
  return withWanted(death, calls, ends.length);
}

/** Deaths that follow each other closely: of one node, or of pods that took each other's place. */
function seriesOf(model: ClusterModel): Absence[][] {
  const series: Absence[][] = [];
  for (const absence of model.crashes.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = series.findLast((list) =>
      list.some(({ node, life }) => node === absence.node || life?.successor?.node === absence.node),
    );
    const lastDeath = last?.at(-1);
    const isSoon = lastDeath && diedMs(model, absence) - diedMs(model, lastDeath) < longestStepMs(absence);
    if (last && isSoon && !wasMended(model, last, absence)) last.push(absence);
    else series.push([absence]);
  }
  return series;
}

/** Whether a loop of starts that never got ready was over: the process that died next had got ready, and served for a while. */
function wasMended(model: ClusterModel, loop: readonly Absence[], death: Absence): boolean {
  const readyMs = death.life?.readyMs;
  return (
    readyMs !== undefined &&
    diedMs(model, death) - readyMs >= UNPROVEN_MS &&
    loop.length >= LOOP_STARTS &&
    loop.slice(1).every(({ life }) => life?.readyMs === undefined)
  );
}

/** How long after the death before it one is of the same loop: what dies at once is started anew ever later. */
function longestStepMs({ life }: Absence): number {
  const diesAtOnce = life?.ending === 'panic' && life.endMs - life.startMs < UNPROVEN_MS;
  return diesAtOnce ? LONGEST_BACK_OFF_MS : LOOP_STEP_MS;
}

/** Who seldom writes dies long after its last record: when others lose it. */
function diedMs(model: ClusterModel, absence: Absence): number {
  return absence.life?.endBy?.timeMs ?? testimonies(model, absence)[0]?.timeMs ?? absence.fromMs;
}

/** One death, unless its last words were those of the last of several starts in vain. */
function crashOrLoop(model: ClusterModel, absence: Absence): Hypothesis {
  const once = crash(model, absence);
  const { node, life } = absence;
  const { starts, refused } = startsInVain(model.input, absence);
  const [first] = refused;
  if (starts < LOOP_STARTS || first === undefined || life?.lastLine === undefined) return once;
  return {
    ...once,
    pattern: 'crash-loop',
    startMs: first.timeMs,
    onset: undefined,
    title: `${node.name} appears to exit on every start`,
    summary: `From ${clock(first.timeMs)} on, ${node.name} refused connections, yet at least ${counted(starts, 'time')} it logged a few lines and stopped again. The last of those lines may show why.`,
    proofs: [...proofOfEnd(life, 6), proofOf(first, 5), ...once.proofs],
  };
}

function crash(model: ClusterModel, absence: Absence): Hypothesis {
  const { node, life } = absence;
  const named = testimonies(model, absence);
  const missed = named.length > 0 ? named : failedMeanwhile(model, absence);
  const bereft = missed.length > 0 ? [] : bereaved(model, absence);
  const reason = whyNoStart(model, life);
  const panic = life?.ending === 'panic' ? life.endBy : reason;
  const recovery = observationsOf(model.input, ['unclean-shutdown-recovery'], {
    observer: node,
    fromMs: absence.fromMs,
    toMs: (absence.toMs ?? absence.fromMs) + 10_000,
  });
  const next = nextLife(model, absence);
  const isFatal = endsWithFatal(model, absence);
  const death = deathOf(model, absence, panic, missed.length > 0 ? missed : bereft);
  const startMs = death.ms;
  const proofs: Proof[] = [
    ...(reason ? [proofOf(reason, 7)] : []),
    ...(panic ? [proofOf(panic, 6), ...recordBefore(panic)] : []),
    ...proofOfStart(next, 3),
    ...proofOfEnd(life, isFatal ? 6 : 3),
    ...recovery.slice(0, 2).map((seen) => proofOf(seen, 4)),
    ...(death.sign ? [{ ...proofOf(death.sign, 3.5), note: 'first sign of the crash' }] : []),
    ...firstOfEach(missed).map((seen, i) => proofOf(seen, 4 - i * 0.4)),
    ...bereft.slice(0, 3).map((seen) => proofOf(seen, 3)),
  ];
  const refused = missed.filter(({ signal }) => CLOSED.includes(signal)).length;
  const isUnnoticed = missed.length + bereft.length === 0 && wasQuiet(model, absence);
  const isLongAway = next !== undefined && next.startMs - absence.fromMs >= LONG_AWAY_MS;
  const strength =
    0.43 +
    (bereft.length > 0 ? 0.12 : 0) +
    (panic ? 0.25 : 0) +
    (recovery.length > 0 ? 0.15 : 0) +
    (missed.length > 0 ? 0.15 : 0) +
    (refused > 0 ? 0.1 : 0) +
    (next ? 0.05 : -0.05) +
    (isLongAway && life?.successor && isOfDeployment(node.name) ? 0.2 : 0) +
    (isLongAway && next.startBy?.before === 'talk' && !isUnnoticed ? 0.15 : 0);
  const young = life?.startBy !== undefined && absence.fromMs - life.startMs < 15_000;
  // What a process says in its last moment may be of the stop that ends the logs; where there is but one, it is why that ends.
  const leftMs = model.input.endMs - absence.fromMs;
  const isBack = next !== undefined && next.startMs - absence.fromMs >= GAP_MS;
  const isOnlyLog = panic !== undefined && model.input.nodes.length === 1;
  const unproven =
    !isBack &&
    !isOnlyLog &&
    reason === undefined &&
    (missed.length === 0 || young) &&
    leftMs < (panic ? LAST_MOMENT_MS : UNPROVEN_MS);
  const isUnseen = absence.fromMs < (model.input.activity.get(node)?.firstMs ?? 0);
  const wasWaitedFor = unansweredBeforeDeath(model, absence) !== undefined;
  const mayBePlanned =
    !panic &&
    !isFatal &&
    recovery.length === 0 &&
    next !== undefined &&
    (isUnnoticed ||
      next.startMs - startMs < LONG_AWAY_MS ||
      (!wasWaitedFor && stopsUnannounced(model, node)));
  const lacksLastWords = isUnseen && recovery.length === 0;
  const witnesses = distinct(missed.map((seen) => seen.observer));
  const said = {
    failedToStart: reason !== undefined,
    cried: panic !== undefined || isFatal,
    isUnseen,
    lacksLastWords,
    mayBePlanned,
    wasWaitedFor,
  };
  return {
    pattern: 'node-crash',
    culprits: [node],
    nodes: distinct([node], witnesses),
    startMs,
    onset: death.onset,
    endMs: absence.toMs,
    ...tellDeath(absence, death, witnesses, said),
    proofs,
    support: missed.length + proofs.length,
    lacksLastWords,
    mayBeBenign: mayBePlanned,
    strength: unproven ? 0.35 : Math.min(0.97, strength),
  };
}

/** A cry without a time may stand long after the record before it: those who lost the node date it. */
function deathOf(
  model: ClusterModel,
  absence: Absence,
  cry: Observation | undefined,
  missed: readonly Observation[],
): TimeOfDeath {
  if (cry && !cry.untimed) return { ms: isTimeless(cry) ? Math.max(cry.timeMs, absence.fromMs) : cry.timeMs };
  const death = timeOfDeath(model, absence, missed);
  return cry && cry.timeMs > death.ms ? { ms: cry.timeMs } : death;
}

/** Whether the last record of a life is of the level with which programs give up. */
function endsWithFatal({ input }: ClusterModel, { node, life }: Absence): boolean {
  const last = life?.lastLine;
  return (
    last !== undefined &&
    observationsBy(input, node).some((seen) => seen.level === 'fatal' && placeOf(seen) === placeOf(last))
  );
}

/** Whether a node wrote nothing for long before its last words too: then its silence does not tell how long it was away. */
function wasQuiet({ input }: ClusterModel, { node, fromMs }: Absence): boolean {
  return input.activity.get(node)?.count(fromMs - UNPROVEN_MS, fromMs - SAME_MOMENT_MS) === 0;
}

function crashLoop(model: ClusterModel, series: readonly Absence[]): Hypothesis {
  const node = series[0]?.node;
  const last = series.at(-1);
  const first = series[0];
  if (!node || !last || !first) throw new Error('a crash loop needs deaths');
  const ends = series.flatMap((absence) => (absence.life?.endBy ? [absence.life.endBy] : []));
  const lives = distinct(
    model.lives.get(node) ?? [],
    series.flatMap(({ life }) => life?.successor ?? []),
  );
  const starts = lives.filter(
    (life) =>
      life.startBy && life.startMs >= first.fromMs && life.startMs <= (last.toMs ?? last.fromMs) + 1_000,
  );
  const reasons = series.flatMap(({ life }) => whyNoStart(model, life) ?? []);
  // Deaths in lines without a time all stand at one moment: it is the last of them that others are seen to miss.
  const missed = testimonies(model, series.find(({ fromMs, toMs }) => toMs !== fromMs) ?? first);
  const startMs =
    [first.life?.endBy, ...missed].find((seen) => seen?.untimed === false)?.timeMs ??
    nextLife(model, first)?.startMs ??
    first.fromMs;
  const culprits = distinct(series.map((absence) => absence.node));
  const span = during(startMs, last.toMs ?? last.fromMs);
  return {
    pattern: 'crash-loop',
    culprits,
    nodes: distinct(
      culprits,
      missed.map((seen) => seen.observer),
    ),
    startMs,
    endMs: isLastTry(model, series) ? undefined : last.toMs,
    ...tellLoop(culprits, starts.length, series.length, span),
    proofs: [
      ...reasons.slice(0, 1).map((seen) => proofOf(seen, 7)),
      ...distinct(ends.slice(0, 1), ends.slice(-1)).map((seen) => proofOf(seen, 5)),
      ...ends.slice(0, 1).flatMap(recordBefore),
      ...(ends.length > 0 ? [] : proofOfEnd((series[1] ?? first).life, 4)),
      ...starts.slice(0, 2).flatMap((life) => proofOfStart(life, 3)),
      ...missed.slice(0, 2).map((seen) => proofOf(seen, 2)),
    ],
    support: series.length + starts.length + missed.length,
    strength: 0.93,
  };
}

/** Whether the logs end with a start that has neither outlived nor outdone those before it: nothing shows that the loop is over. */
function isLastTry(model: ClusterModel, series: readonly Absence[]): boolean {
  const [before, last] = series.slice(-2);
  const life = last && nextLife(model, last);
  if (!before || !last || life?.ending !== 'running' || life.readyMs !== undefined) return false;
  const stepMs = last.fromMs - before.fromMs;
  const wrote = (fromMs: number, toMs: number): number =>
    model.input.activity.get(life.node)?.count(fromMs, toMs) ?? 0;
  const gotFurther = wrote(life.startMs, life.endMs) > 2 * wrote(before.fromMs, last.fromMs);
  return model.input.endMs - life.startMs <= stepMs && !gotFurther;
}
