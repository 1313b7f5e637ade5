import { episodesOf } from '../../facts/episodes.ts';
import { type Observation, observationsAbout, observationsBy, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Span } from '../span.ts';
import { clock } from '../wording.ts';

/** How far behind a record says that a replica is: `"replayLagSec":3.05`, `behind by 7`. */
const BEHIND = /(?:lag|behind)[\w-]{0,20}"?\s?[:=]?\s?(?:by |is )?(\d{1,9}(?:\.\d{1,9})?)/i;
const AT_ONCE_MS = 1_500;
const PAIRS = 3;
const ALIKE = 2 / 3;
const LEAST_DIFFERENCE = 0.2;
const SHARE_DIFFERENCE = 0.05;
const AFTERMATH_MS = 30_000;
const STRENGTH = 0.55;

/**
 * Puts the lag of replicas where it arises: those that are equally far behind at all times have all that their source
 * gave them, and it is the source that commits late. `lags`: what says that single replicas are behind.
 */
export function heldBackAtSource(model: ClusterModel, lags: readonly Hypothesis[]): Hypothesis[] {
  return episodesOf(lags, ({ startMs }) => startMs).flatMap((together) => heldBack(model, together));
}

function heldBack(model: ClusterModel, lags: readonly Hypothesis[]): Hypothesis[] {
  const alike = lags.filter((lag) => lags.some((other) => other !== lag && areAlike(model, lag, other)));
  const [first] = alike;
  if (first === undefined) return [...lags];
  const span = {
    fromMs: Math.min(...alike.map(({ startMs }) => startMs)),
    toMs: Math.max(...alike.map(({ endMs }) => endMs ?? model.input.endMs)),
  };
  // Of hours of such records a sample is kept.
  const seen =
    observationsOf(model.input, ['leader-seen'], span)[0] ??
    observationsOf(model.input, ['leader-seen'], { toMs: span.fromMs }).at(-1);
  const source = seen?.subjects[0];
  if (seen === undefined || source === undefined || isExplained(model, source, span)) return [...lags];
  const replicas = distinct(alike.flatMap(({ culprits }) => culprits));
  return [
    ...lags.filter((lag) => !alike.includes(lag)),
    {
      ...first,
      pattern: 'slow-disk',
      culprits: [source],
      nodes: distinct([source], replicas),
      startMs: span.fromMs,
      title: `commits on ${source.name} are delayed`,
      summary: `From ${clock(span.fromMs)} on, ${listNames(replicas)} always lagged by the same amount, so they had everything ${source.name} sent. No line shows what delayed it; the usual cause is its disk, and an application that writes nothing looks the same.`,
      proofs: [...alike.flatMap(({ proofs }) => proofs.slice(0, 2)), proofOf(seen)],
      support: alike.reduce((sum, { support }) => sum + support, 0),
      strength: STRENGTH,
    },
  ];
}

/** Whether two replicas were equally far behind whenever both were asked. */
function areAlike(model: ClusterModel, one: Hypothesis, other: Hypothesis): boolean {
  const theirs = behindOf(model, other);
  let pairs = 0;
  let equal = 0;
  for (const { timeMs, behind } of behindOf(model, one)) {
    const near = theirs.find((each) => Math.abs(each.timeMs - timeMs) <= AT_ONCE_MS);
    if (near === undefined) continue;
    pairs++;
    const allowed = Math.max(LEAST_DIFFERENCE, SHARE_DIFFERENCE * behind);
    // A lag in seconds has grown by the time between the two questions; a commit may fall between them.
    const offs = [0, (near.timeMs - timeMs) / 1_000].map((grown) => Math.abs(near.behind - behind - grown));
    if (Math.min(...offs) <= allowed) equal++;
  }
  return pairs >= PAIRS && equal >= ALIKE * pairs;
}

function behindOf(model: ClusterModel, { culprits }: Hypothesis): { timeMs: number; behind: number }[] {
  const [replica] = culprits;
  if (replica === undefined) return [];
  return observationsAbout(model.input, replica).flatMap(({ signal, text, timeMs }) => {
    const behind = signal === 'replication-lag' ? BEHIND.exec(text)?.[1] : undefined;
    return behind === undefined ? [] : [{ timeMs, behind: Number(behind) }];
  });
}

/** Whether the source was away, or it or others tell of other trouble with it. */
function isExplained(
  { input, crashes, pauses }: ClusterModel,
  source: Hypothesis['culprits'][number],
  { fromMs, toMs }: Span,
): boolean {
  const isThen = ({ tone, timeMs }: Observation): boolean =>
    tone === 'bad' && timeMs >= fromMs - 5_000 && timeMs <= toMs;
  return (
    [...crashes, ...pauses].some(
      (away) => away.node === source && away.fromMs <= toMs && (away.toMs ?? toMs) >= fromMs - AFTERMATH_MS,
    ) ||
    observationsBy(input, source).some(isThen) ||
    observationsAbout(input, source).some(isThen)
  );
}
