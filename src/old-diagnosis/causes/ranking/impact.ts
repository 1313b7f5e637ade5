import type { Category } from '../../../catalog/patterns/categories.ts';
import type { PatternId } from '../../../catalog/patterns/names.ts';
import { overlap } from '../../../common/interval.ts';
import { formOf } from '../../../logs/templates/message-form.ts';
import { countOf } from '../../../requests/weights.ts';
import { type Change, isAtLeast, isError, isErrorBurst } from '../../changes/change.ts';
import { parseSample, recordSeverity } from '../../changes/record-text.ts';
import { REACTION_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import { placeOf, placesOf } from '../../records/nodes/evidence.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { RecordSample } from '../../records/stores/record-sample.ts';
import { isOfProject, LIKELY, type Scored } from './score.ts';

/** What a root cause rests on, and what the logs show around it. */
export interface Impact {
  /** A node was down, work failed or data was wrong. */
  readonly isObserved: boolean;
  /** Its own evidence measures the harm, as that of wrong data or slow requests does. */
  readonly isMeasured: boolean;
  /** One node wrote all evidence, below warning level and without a failure word. */
  readonly isRoutine: boolean;
  /** Several templates or nodes support it, the project names it, or a node was down and there are consequences. */
  readonly isCorroborated: boolean;
  /** Several nodes report it or a node was down, so it can explain any error at that time. */
  readonly isWidespread: boolean;
  /** Requests that failed during it, according to access logs. */
  readonly failedRequests: number;
}

const MAX_LINES_EXAMINED = 24;
/** An error without other effects must repeat this often to be an effect itself. */
const MIN_REPEATS = 3;
/** Findings in these categories are wrong data, which is an effect in itself. */
const DATA_CATEGORIES: ReadonlySet<Category> = new Set(['message-ordering', 'state-sync']);
/** The patterns whose evidence measures the harm itself. */
const MEASURED_PATTERNS: ReadonlySet<PatternId> = new Set([
  'latency-spike',
  'throughput-collapse',
  'split-brain',
  'clock-skew',
  'crash-loop',
]);

/** The impact of a root cause, from its evidence, its consequences and what changed in the logs. */
export function impactOf(
  root: Scored,
  consequences: readonly Scored[],
  changes: readonly Change[] | undefined,
): Impact {
  const { candidate } = root;
  const { samples, observations, writers } = examine(root);
  const isInformational =
    writers <= 1 && samples.every((sample) => sample.level && !isAtLeast(recordSeverity(sample), 'warning'));
  const isDown = wasDown(root);
  const places = placesOf(samples);
  const isOwn = ({ sample, signals = [] }: Change): boolean =>
    places.has(placeOf(sample.quote)) ||
    places.has(placeOf(sample)) ||
    observations.some(({ signal }) => signals.includes(signal));
  const showsEffect = (change: Change): boolean => {
    const { startMs = candidate.interval.startMs, endMs = startMs, untested } = change;
    if (untested === 'startup' || untested === 'stray' || change.event === 'shutdown') return false;
    // A busy log has warnings near anything, so info lines of one node need an error at their onset.
    if (isInformational)
      return isError(change) && Math.abs(startMs - candidate.interval.startMs) <= TIMEOUT_MS;
    const counts = isOwn(change) ? isRepeatedError(change) : isFailure(change);
    return counts && overlap(candidate.interval, { startMs, endMs }, TIMEOUT_MS);
  };
  const failedRequests = failedRequestsDuring(root);
  // Errors that differ from steady ones only in a number are no change, but a project's pattern can tell them apart.
  const errors = samples.filter(({ level }) => level === 'error');
  const templates = new Set(samples.map(({ message }) => formOf(message).tokens.join(' '))).size;
  return {
    isObserved:
      isDown ||
      failedRequests > 0 ||
      (isOfProject(root) && !root.isChronic && errors.length >= MIN_REPEATS) ||
      [root, ...consequences].some(isHarmful) ||
      (changes?.some(showsEffect) ?? true),
    isMeasured: [root, ...consequences].some(isHarmful),
    isRoutine:
      isInformational &&
      !isOfProject(root) &&
      !isClearLeak(root, changes) &&
      samples.every((sample) => recordSeverity(sample) === 'plain'),
    isCorroborated: isOfProject(root) || templates > 1 || writers > 1 || (isDown && consequences.length > 0),
    isWidespread: writers > 1 || isDown,
    failedRequests,
  };
}

function examine({ candidate }: Scored): {
  samples: RecordSample[];
  observations: Observation[];
  writers: number;
} {
  const lines = candidate.evidence.toSorted((a, b) => b.weight - a.weight).slice(0, MAX_LINES_EXAMINED);
  const paired = candidate.pairs?.flatMap(({ lines }) => lines) ?? [];
  // A continuation line has the level of its record.
  const samples = lines.map((line) => {
    const sample = parseSample(line);
    return { ...sample, level: line.observation?.level ?? sample.level };
  });
  const writers = [...candidate.evidence.map(({ node }) => node.name), ...paired.map(({ stream }) => stream)];
  return {
    samples: [...samples, ...paired.map(parseSample)],
    observations: lines.flatMap(({ observation }) => observation ?? []),
    writers: new Set(writers).size,
  };
}

/** Whether a culprit exited, was silent or was unreachable for a noticeable time. */
function wasDown({ candidate: { culprits, interval }, pattern, timeline }: Scored): boolean {
  // A partitioned node may be the only one that logs the loss.
  const isPartition = pattern.category === 'network-partition';
  const isLong = (startMs: number, endMs = Infinity): boolean => endMs - startMs >= REACTION_MS;
  const hadDowntime = timeline.downtime.some(
    (down) =>
      culprits.includes(down.node) &&
      overlap(interval, down, TIMEOUT_MS) &&
      (down.kind === 'exit' || isLong(down.startMs, down.endMs)),
  );
  const wasUnreachable = timeline.outages.some(
    (outage) =>
      overlap(interval, outage, TIMEOUT_MS) &&
      outage.losses.some(
        ({ observer, subject }) => culprits.includes(subject) || (isPartition && culprits.includes(observer)),
      ),
  );
  return hadDowntime || (wasUnreachable && isLong(interval.startMs, interval.endMs));
}

function failedRequestsDuring({ candidate, timeline }: Scored): number {
  const lines = timeline.requestFaults.flatMap((fault) =>
    overlap(candidate.interval, fault, REACTION_MS) ? fault.bad : [],
  );
  // A failed request with a status below 500 was answered by another server.
  return countOf(
    lines.filter(({ outcome, status }) => outcome === 'failed' && !(status > 0 && status < 500)),
  );
}

/** Whether it is a likely memory leak and no error burst is a better lead. A leak shows only in routine lines. */
function isClearLeak({ pattern, score }: Scored, changes: readonly Change[] = []): boolean {
  return pattern.id === 'memory-leak' && score >= LIKELY && !changes.some(isErrorBurst);
}

function isHarmful(one: Scored): boolean {
  const { pattern, candidate } = one;
  if (isOfProject(one)) return false;
  return (
    candidate.showsHarm === true || MEASURED_PATTERNS.has(pattern.id) || DATA_CATEGORIES.has(pattern.category)
  );
}

function isFailure({ change, severity }: Change): boolean {
  return change === 'stopped' || isAtLeast(severity, 'suspect');
}

function isRepeatedError({ severity, count, sample }: Change): boolean {
  const least = sample.level === undefined ? 'suspect' : 'exception';
  return severity === 'fatal' || (isAtLeast(severity, least) && count >= MIN_REPEATS);
}
