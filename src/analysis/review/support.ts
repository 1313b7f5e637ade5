import type { Digest } from '../../changes/digest.ts';
import { gravityOf, isAtLeast } from '../../changes/gravity.ts';
import { sampleOfLine } from '../../changes/record-text.ts';
import type { Change } from '../../changes/types.ts';
import { isReported, type Observation, placeOf, placesOf } from '../../diagnosis/case.ts';
import { type ClusterModel, type Hypothesis, overlap } from '../../diagnosis/hypothesis.ts';
import { type Ranked, rootOf } from '../../diagnosis/ranking/rank.ts';
import type { RecordSample } from '../../scan/variants.ts';
import { formOf } from '../../templates/message-form.ts';

/** What a root cause rests on, and what the logs show around it. */
export interface Support {
  /** Distinct message forms among its evidence lines. */
  templates: number;
  /** Nodes that wrote them. */
  observers: number;
  /** Whether one node wrote all of them, below the level of a warning and in words that report no failure. */
  isMereRemark: boolean;
  /** Whether a culprit crashed, paused or was unreachable meanwhile. */
  wasDown: boolean;
  /** Whether other findings follow from it. */
  hasConsequences: boolean;
  /** Whether something was seen to go wrong with it: a process down, work failed, data wrong. */
  hasEffect: boolean;
  /** Whether its evidence reports the end of a process, while the node that reports it runs on. */
  blamesReporter: boolean;
}

const MAX_EXAMINED = 24;
/** An effect shows so shortly before the first evidence line, and so long after the last. */
export const SLACK_MS = 10_000;
/** Shorter pauses and outages harm nothing by themselves. */
const MIN_DOWNTIME_MS = 3_000;
/** Patterns of these categories are wrong data: the finding is its own effect. */
const DATA_CATEGORIES = new Set(['message-ordering', 'state-sync']);
/** These are measured on the work itself. */
const MEASURED_HARM = new Set(['latency-spike', 'throughput-collapse', 'split-brain', 'clock-skew']);
const PROCESS_ENDED = new Set(['oom-killed', 'process-killed', 'process-exited']);

/** An error that stays alone must come so often to be an effect by itself. */
const MIN_REPEATED = 3;

/** Examines the evidence of a root cause. */
export function supportOf(
  root: Ranked,
  all: readonly Ranked[],
  model: ClusterModel,
  digest: Digest,
): Support {
  const { hypothesis } = root;
  const { samples, stated, observers } = evidenceOf(hypothesis, model);
  const isInformational =
    observers <= 1 && samples.every((sample) => sample.level && !isAtLeast(gravityOf(sample), 'warning'));
  // What Kubernetes or Docker reports of a node is its state, whatever level the report has.
  const isDown = wasDown(hypothesis, model) || stated.some((seen) => isReported(seen) && seen.tone === 'bad');
  const isHarm = ({ hypothesis: { pattern } }: Ranked): boolean =>
    MEASURED_HARM.has(pattern) ||
    DATA_CATEGORIES.has(model.input.catalogue.patterns.get(pattern)?.category ?? '');
  const isOwn = ({ sample, signals = [] }: Change): boolean =>
    samples.some((own) => placeOf(own) === placeOf(sample.quote) || placeOf(own) === placeOf(sample)) ||
    stated.some(({ signal }) => signals.includes(signal));
  // Warnings stand near anything in a busy log: what one node says at info level needs an error at its onset.
  const showsEffect = (change: Change): boolean =>
    isInformational
      ? isError(change) && beginsWith(change, hypothesis)
      : (isOwn(change) ? isLastingError(change) : isFailure(change)) && isDuring(change, hypothesis);
  const reports = stated.filter(
    ({ signal, observer }) => PROCESS_ENDED.has(signal) && hypothesis.culprits.includes(observer),
  );
  return {
    templates: new Set(samples.map(({ message }) => formOf(message).tokens.join(' '))).size,
    observers,
    isMereRemark: isInformational && samples.every((sample) => gravityOf(sample) === 'plain'),
    wasDown: isDown,
    hasConsequences: all.some(({ causedBy }) => causedBy === root),
    hasEffect:
      isDown ||
      (root.failedRequests ?? 0) > 0 ||
      all.some((one) => rootOf(one) === root && isHarm(one)) ||
      digest.changes.some((change) => (change.routine ?? 'planned') === 'planned' && showsEffect(change)),
    blamesReporter:
      isInformational &&
      !isDown &&
      reports.length > 0 &&
      placesOf(reports).size >= new Set(samples.map(placeOf)).size,
  };
}

/** The evidence lines as records, what the catalogue read in them, and how many nodes wrote them. */
function evidenceOf(
  { proofs, contrasts = [] }: Hypothesis,
  { input }: ClusterModel,
): { samples: RecordSample[]; stated: Observation[]; observers: number } {
  const lines = [...proofs.slice(0, MAX_EXAMINED), ...contrasts.flat()];
  const places = new Set(lines.map(placeOf));
  const quotedAt = ({ file, line, quoted }: Observation): string =>
    placeOf({ file, line: quoted?.line ?? line });
  const stated = input.observations.filter((seen) => places.has(quotedAt(seen)));
  // A continuation line has the level of its record.
  const levels = new Map(stated.map((seen) => [quotedAt(seen), seen.level]));
  const samples = lines
    .map(sampleOfLine)
    .map((sample) => ({ ...sample, level: levels.get(placeOf(sample)) ?? sample.level }));
  const writers = [...proofs.map(({ node }) => node.name), ...contrasts.flat().map(({ stream }) => stream)];
  return { samples, stated, observers: new Set(writers).size };
}

/** Whether one of its culprits crashed, paused or was unreachable meanwhile. */
function wasDown(hypothesis: Hypothesis, { crashes, pauses, outages }: ClusterModel): boolean {
  const names = new Set(hypothesis.culprits.map(({ name }) => name));
  const isMeanwhile = (startMs: number, endMs: number | undefined): boolean =>
    overlap(hypothesis, { startMs, endMs }, SLACK_MS);
  const lasts = (fromMs: number, toMs = Number.POSITIVE_INFINITY): boolean =>
    toMs - fromMs >= MIN_DOWNTIME_MS;
  return (
    hypothesis.pattern === 'crash-loop' ||
    crashes.some(({ node, fromMs, toMs }) => names.has(node.name) && isMeanwhile(fromMs, toMs)) ||
    pauses.some(
      ({ node, fromMs, toMs }) => names.has(node.name) && lasts(fromMs, toMs) && isMeanwhile(fromMs, toMs),
    ) ||
    (outages.length > 0 &&
      hypothesis.pattern.endsWith('-partition') &&
      lasts(hypothesis.startMs, hypothesis.endMs))
  );
}

function isFailure({ change, gravity }: Change): boolean {
  return change === 'stopped' || isAtLeast(gravity, 'suspect');
}

function isError({ change, gravity }: Change): boolean {
  return change !== 'stopped' && isAtLeast(gravity, 'error');
}

function isLastingError({ gravity, count, sample }: Change): boolean {
  const least = sample.level === undefined ? 'suspect' : 'exception';
  return gravity === 'fatal' || (isAtLeast(gravity, least) && count >= MIN_REPEATED);
}

function beginsWith({ startMs }: Change, fault: Hypothesis): boolean {
  return startMs === undefined || Math.abs(startMs - fault.startMs) <= SLACK_MS;
}

function isDuring({ startMs, endMs }: Change, fault: Hypothesis): boolean {
  return startMs === undefined || overlap(fault, { startMs, endMs: endMs ?? startMs }, SLACK_MS);
}
