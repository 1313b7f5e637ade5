import type { Node } from '../../nodes/node-directory.ts';
import { SILENT_FOR_GOOD } from '../absences/crashes.ts';
import { goneSilent, lastSilenceOf } from '../absences/gone-silent.ts';
import { missedToEnd } from '../absences/missed-to-end.ts';
import { type Case, type Observation, observationsAbout, observationsOf, placesOf } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, type Hypothesis, isDead, listNames } from '../hypothesis.ts';
import { unlessMissedByOne } from '../services/beside-fellows.ts';
import { WAITED } from '../signal-groups.ts';
import { splitAtCalm } from '../split-at-calm.ts';
import { clock } from '../wording.ts';

/** A client that has done its work is lost once, and not asked for again. */
const TIMES = 3;
const LASTING_MS = 8_000;
const UNMISSED = 0.35;
const DROPPED = 0.45;
const MISSED = 0.55;
const MISSED_BY_FELLOWS = 0.7;

/** A node that is silent and missed when the logs end: there is no waking or new start yet to tell what befell it. */
export function stillAway(model: ClusterModel): Hypothesis[] {
  const { input, lives, pauses, isExcused, unreached } = model;
  return input.nodes.flatMap((node) => {
    const missed = missedToEnd(input, lives.get(node)?.at(-1)).filter(
      ({ observer, timeMs }) =>
        !isExcused(node, timeMs) && !isExcused(observer, timeMs) && observer !== unreached?.node,
    );
    const [first] = missed;
    if (node === unreached?.node || isDead(model, node, input.endMs)) return [];
    if (first === undefined) return endsEarly(model, node);
    if (pauses.some((pause) => pause.node === node && pause.toMs === undefined))
      return goneSilent(
        input,
        node,
        missed,
        missed.some(({ signal }) => WAITED.includes(signal)) ? MISSED_BY_FELLOWS : MISSED,
      );
    const lastMs = missed.at(-1)?.timeMs ?? 0;
    const isAskedFor =
      placesOf(missed).size >= TIMES &&
      lastMs - first.timeMs >= LASTING_MS &&
      lastMs >= input.endMs - LASTING_MS;
    const isGivenUp = missed.some(
      (seen) =>
        seen.observer.cluster === node.cluster &&
        seen.signal === 'connection-timeout' &&
        !isTroubledItself(input, seen, node),
    );
    const isCutShort = (lastSilenceOf(input, node)?.surprise ?? 0) >= SILENT_FOR_GOOD;
    if (isGivenUp || isCutShort) return goneSilent(input, node, missed, MISSED);
    if (isAskedFor && !refusedWhileWriting(input, node, first))
      return unlessMissedByOne(input, goneSilent(input, node, missed, MISSED));
    // Who was asked for again and again, and then no more, is back.
    if (placesOf(missed).size >= TIMES && lastMs - first.timeMs >= LASTING_MS) return [];
    return isDropped(input, node, missed) ? goneSilent(input, node, missed, DROPPED) : [];
  });
}

/** Whether a witness and a third member, which writes on, miss each other about then: the witness is what both losses share. */
function isTroubledItself(input: Case, { observer, timeMs }: Observation, missed: Node): boolean {
  const isThird = (node: Node): boolean =>
    node !== missed && node.cluster === missed.cluster && (input.activity.get(node)?.lastMs ?? 0) > timeMs;
  const near = { fromMs: timeMs - LASTING_MS, toMs: timeMs + LASTING_MS };
  return observationsOf(input, ['connection-timeout'], near).some((seen) =>
    seen.observer === observer
      ? seen.subjects.some(isThird)
      : seen.subjects.includes(observer) && isThird(seen.observer),
  );
}

/** Whether a caller had long been refused while the node still wrote: one of its programs is away, and its silence is no news. */
function refusedWhileWriting(input: Case, node: Node, missed: Observation): boolean {
  const refusals = observationsAbout(input, node).filter(
    ({ signal, observer }) => signal === 'connection-refused' && observer === missed.observer,
  );
  const spell = splitAtCalm(refusals, LASTING_MS, (seen) => seen).find((each) => each.includes(missed));
  const lastMs = input.activity.get(node)?.lastMs ?? 0;
  return (spell?.[0]?.timeMs ?? lastMs) <= lastMs - EARLY_MS;
}

/** Whether one of several alike was said to be lost, and has had the time to come back or to tell its own side. */
function isDropped(input: Case, node: Node, missed: readonly Observation[]): boolean {
  return missed.some(
    ({ signal, timeMs, observer }) =>
      signal === 'peer-unreachable' &&
      timeMs <= input.endMs - LASTING_MS &&
      input.nodes.some((other) => other !== node && other !== observer && other.cluster === node.cluster),
  );
}

const EARLY_MS = 15_000;
const USUAL_RECORDS = 10;

/** One of several alike stops writing, and the others work on. Its log may only have been copied sooner. */
function endsEarly({ input, isExcused, lives }: ClusterModel, node: Node): Hypothesis[] {
  if (lives.get(node)?.at(-1)?.successor) return [];
  const silence = lastSilenceOf(input, node);
  if (silence === undefined || silence.gapMs < EARLY_MS || isExcused(node, input.endMs)) return [];
  const { startMs } = silence;
  const wasBusy = (each: Node, untilMs: number): boolean =>
    (input.activity.get(each)?.count(untilMs - EARLY_MS, untilMs) ?? 0) >= USUAL_RECORDS;
  const fellows = input.nodes.filter((other) => other !== node && other.cluster === node.cluster);
  if (fellows.length === 0 || !fellows.every((other) => wasBusy(other, input.endMs))) return [];
  if (!wasBusy(node, startMs) || isExcused(node, startMs)) return [];
  return [
    {
      ...factBase(silence, UNMISSED),
      pattern: 'process-pause',
      endMs: undefined,
      title: `${node.name} stopped logging while ${listNames(fellows)} continued`,
      summary: `Its log ends at ${clock(startMs)} in the middle of its work, and no node reports it unreachable. It is hung or has crashed, unless its log was collected before the others.`,
    },
  ];
}
