import type { PatternId } from '../../catalog/patterns/names.ts';
import { overlap } from '../../common/interval.ts';
import type { RunContext } from '../../common/run-context.ts';
import type { AnalyzeRequest } from '../../diagnosis/arguments.ts';
import type { LogEvent } from '../../logs/event.ts';
import { timeOfLine, unhandledErrorOffset } from '../../logs/formats/crash.ts';
import { errorLine } from '../../logs/stack-trace.ts';
import { shapeOf } from '../../logs/templates/shape.ts';
import { type EvidenceLine, WEIGHT } from '../causes/detectors/detector.ts';
import type { Ranked } from '../causes/ranking/ranked.ts';
import type { Scored } from '../causes/ranking/score.ts';
import { type Change, isAtLeast } from '../changes/change.ts';
import { quoteRecord, recordSeverity } from '../changes/record-text.ts';
import { isPastDeadline } from '../read/read-file.ts';
import { REACTION_MS, SAME_MOMENT_MS } from '../read/time-scales.ts';
import type { BuiltEvidence } from '../records/nodes/build-evidence.ts';
import { placeOf } from '../records/nodes/evidence.ts';
import type { Pass } from '../records/pass/scan-files.ts';
import { quotedLine } from '../records/stores/excerpt-log.ts';
import { type LastMoment, readLastRecords } from '../records/table/last-records.ts';
import { EXIT_ERROR_CHARS, type ExitErrors } from './explain/explain.ts';
import { lastRecord } from './summary.ts';

const CRASHES: ReadonlySet<PatternId> = new Set(['node-crash', 'crash-loop']);
/** The number of findings whose last moment is searched. */
const MAX_SEARCHES = 3;
/** The words that an error needs to count as a reason. `Aborting` or `BOOT FAILED` only says that the process ends. */
const MIN_WORDS = 4;
/** The weights of the first and second error. Both outweigh any line that only shows the exit. */
const WEIGHTS = [WEIGHT.cause + 2, WEIGHT.cause + 0.5];

/** What the search for exit errors reads. */
export interface ExitContext {
  built: BuiltEvidence;
  changes: readonly Change[];
  pass: Pass;
  request: AnalyzeRequest;
  run: RunContext;
}

/** Finds the errors that each crashed process logged just before it exited, since the crash line rarely says why. */
export function readExitErrors(findings: readonly Ranked[], context: ExitContext): Map<Ranked, ExitErrors> {
  const found = new Map<Ranked, ExitErrors>();
  let searches = 0;
  for (const finding of findings.filter(({ lead }) => CRASHES.has(lead.pattern.id) && !lead.fault)) {
    const moment = findLastMoment(finding.lead);
    const isWanted = moment !== undefined && searches++ < MAX_SEARCHES;
    const canRead = isWanted && !isPastDeadline(context.run);
    if (isWanted && !canRead) context.run.onSkipped?.('the search for the last errors before crashes');
    const errors = canRead ? firstErrors(moment, readLastRecords(moment, context)) : [];
    const [first = listedError(finding.lead, context), ...more] = errors;
    if (first === undefined) continue;
    const listed = context.changes.find(({ sample }) => placeOf(sample.quote) === placeOf(first));
    found.set(finding, {
      lines: [{ ...first, note: 'exit-error' }, ...more],
      summary: listed && quoteRecord(listed.sample, EXIT_ERROR_CHARS),
    });
  }
  return found;
}

/**
 * The period before an exit in which to search for errors. Undefined if the process may have been killed. A crash loop
 * uses its second exit, because the first often only set it off.
 */
function findLastMoment({ candidate, timeline }: Scored): LastMoment | undefined {
  const exits = timeline.downtime.flatMap((down) =>
    down.kind === 'exit' &&
    candidate.culprits.includes(down.node) &&
    overlap(candidate.interval, down, REACTION_MS)
      ? down.incarnation
      : [],
  );
  const exit =
    candidate.pattern === 'crash-loop'
      ? (exits[1] ?? exits[0])
      : exits.find(({ ending }) => ending !== 'abrupt');
  if (exit === undefined) return undefined;
  const { node, startMs, endMs, lastLine, startLine } = exit;
  const fatal = exit.endLine;
  const last = fatal ?? lastLine ?? startLine;
  const exitMs = fatal?.timeMs ?? endMs;
  const previous = timeline.incarnations.get(node)?.findLast((one) => one.startMs < startMs);
  // Timestamps to the second can put a start after its first errors, but not before a graceful shutdown.
  const earliestMs = previous?.ending === 'graceful' ? previous.endMs + 1 : startMs - SAME_MOMENT_MS;
  // Errors after a fatal record are its consequences.
  const isRecord = fatal !== undefined && !fatal.untimed && fatal.head === undefined;
  const toMs = isRecord ? exitMs : endMs + SAME_MOMENT_MS;
  const fromMs = Math.max(earliestMs, exitMs - REACTION_MS);
  const around = { observer: node, fromMs, toMs: exitMs + SAME_MOMENT_MS };
  const hasExitStatus =
    timeline.observations.has(['process-exited'], around) &&
    !timeline.observations.has(['killed-from-outside'], around);
  return last && { node, last, startMs: fromMs, endMs: toMs, hasExitStatus };
}

/** The first errors with different shapes. Without any, a last record that is a warning or has a line after it. */
function firstErrors(
  { node, last: { file }, hasExitStatus }: LastMoment,
  records: readonly LogEvent[],
): EvidenceLine[] {
  const errors = new Map<number, EvidenceLine>();
  for (const event of records) {
    const offset = errorLine(event);
    const weight = WEIGHTS[errors.size];
    if (offset === undefined || weight === undefined) continue;
    const { raw, rest } = event.own ?? event;
    const text = (rest?.[offset - 1] ?? event.message).trim();
    const isReason =
      event.fields || givesReason(text) || (offset > 0 && offset === unhandledErrorOffset(event));
    if (!isReason || errors.has(shapeOf(text))) continue;
    const quoted = { file, ...quotedLine(event, offset), head: offset > 0 ? raw : undefined };
    errors.set(shapeOf(text), { ...quoted, timeMs: timeOfLine(event, offset), node, weight });
  }
  const final = records.at(-1);
  if (errors.size > 0 || final === undefined) return [...errors.values()];
  let offset = final.level === 'warn' ? 0 : final.rest?.length === 1 ? 1 : undefined;
  if (hasExitStatus && final.level === undefined) offset = final.rest?.length ?? 0;
  if (offset === undefined) return [];
  return [{ file, ...quotedLine(final, offset), timeMs: final.timeMs, node, weight: WEIGHT.cause }];
}

/** Whether an error is long enough to give a reason and does not end in a colon, which announces the next line. */
function givesReason(text: string): boolean {
  return !text.endsWith(':') && text.split(/\s+/, MIN_WORDS).length >= MIN_WORDS;
}

/** A new error that the node logged just before the crash, or its last line if that reports a failure. */
function listedError({ candidate }: Scored, { built, changes }: ExitContext): EvidenceLine | undefined {
  const [node] = candidate.culprits;
  if (node === undefined) return undefined;
  const crashMs = candidate.interval.startMs;
  // The errors of an orderly shutdown are not why the next start fails.
  const wasStopped = changes.some(
    ({ event, nodes, startMs = 0 }) =>
      event === 'shutdown' && nodes[0] === node.name && Math.abs(crashMs - startMs) <= REACTION_MS,
  );
  const error = changes.find(
    ({ change, untested, severity, nodes, startMs = 0 }) =>
      !wasStopped &&
      change === 'new' &&
      untested !== 'startup' &&
      isAtLeast(severity, 'error') &&
      nodes[0] === node.name &&
      startMs <= crashMs &&
      crashMs - startMs <= REACTION_MS,
  );
  const [, streams = []] = [...built.streamsOf].find(([{ name }]) => name === node.name) ?? [];
  const last = lastRecord(streams);
  // A log with timestamps may end in a routine warning just before the process is killed.
  const isLastFatal =
    last !== undefined &&
    isAtLeast(recordSeverity(last), last.timeMs === undefined ? 'suspect' : 'fatal') &&
    (last.timeMs ?? crashMs) <= crashMs + REACTION_MS;
  const quote = error?.sample.quote ?? (isLastFatal ? last.quote : undefined);
  return quote && { ...quote, node, weight: WEIGHT.cause + 2 };
}
