import type { Diagnosis } from '../../diagnosis/diagnose.ts';
import type { Hypothesis, Proof } from '../../diagnosis/hypothesis.ts';
import { type OwnEnd, ownEnd } from '../../diagnosis/lives/own-end.ts';
import { errorLine } from '../../logs/error-line.ts';
import type { LogEvent } from '../../logs/event.ts';
import { timeOfLine, unhandledIn } from '../../logs/formats/crash.ts';
import { readEvents } from '../../logs/read-events.ts';
import type { NodeDirectory } from '../../nodes/node-directory.ts';
import { isMachineProgram } from '../../scan/programs.ts';
import { quotedOf } from '../../scan/quoted-of.ts';
import { shapeOf } from '../../templates/shape.ts';
import { writerOf } from '../case/writer-of.ts';
import type { AnalyzeRequest, RunContext } from '../finding.ts';
import { isLate } from '../reading/scan-file.ts';
import type { Pass } from '../reading/scan-files.ts';

/** The note of the line that says why a process ended. */
export const LAST_ERROR = 'error before exit';

/** Findings for which a file is read once more. */
const MOST_READ = 3;
/** A last moment has no more lines, of all who write to its file. */
const NEAR_LINES = 2_048;
/** `Aborting`, `BOOT FAILED`: fewer words say that it ends, not why. */
const LEAST_WORDS = 4;
/** Of the first error and of the next; more than any line weighs that only proves the end. */
const WEIGHTS = [9, 7.5];
const LAST_WORD = 7;
const AS_CRY = 5;

/**
 * The words that prove the end of a process seldom tell why it ended. For the first findings of one that ended by itself,
 * reads its last moment once more and puts the first errors of it, in whatever words, before their other proofs.
 */
export async function quoteLastErrors(
  { ranked, models }: Diagnosis,
  pass: Pass,
  request: AnalyzeRequest,
  context: RunContext,
): Promise<void> {
  const ended = ranked.flatMap((one) =>
    models.flatMap((model) => {
      const end = ownEnd(model, one.hypothesis);
      return end ? { one, end, directory: model.input.directory } : [];
    }),
  );
  for (const { one, end, directory } of ended.slice(0, MOST_READ)) {
    if (isLate(context)) return;
    const errors = firstErrors(end, await recordsOf(end, directory, pass, request, context));
    one.hypothesis = withErrors(one.hypothesis, errors.length > 0 ? errors : wordedEnd(one.hypothesis));
  }
}

/** What the words of a loop's failed starts tell, where no level marks an error in the moment that was read. */
function wordedEnd({ pattern, proofs, culprits }: Hypothesis): Proof[] {
  if (pattern !== 'crash-loop') return [];
  const cries = proofs.filter(
    ({ node, note, weight }) => culprits.includes(node) && !note && weight >= AS_CRY,
  );
  return cries.slice(0, 1);
}

function withErrors(fault: Hypothesis, [first, ...more]: readonly Proof[]): Hypothesis {
  if (first === undefined) return fault;
  return { ...fault, proofs: [{ ...first, note: LAST_ERROR }, ...more, ...fault.proofs] };
}

/** What the node wrote in its last moment; a line without a time is of the record before it. */
async function recordsOf(
  end: OwnEnd,
  directory: NodeDirectory,
  { indexes }: Pass,
  { timezone }: AnalyzeRequest,
  { signal }: RunContext,
): Promise<LogEvent[]> {
  const [file, index] = [...indexes].find(([{ name }]) => name === end.last.file) ?? [];
  const isWanted = index?.linesOf([end]);
  if (!file || !isWanted) return [];
  const records: LogEvent[] = [];
  let clockMs = Number.NaN;
  const take = (event: LogEvent): undefined | false => {
    const laterLines = (event.line - end.last.line) * (file.newestFirst ? -1 : 1);
    clockMs = event.timeMs ?? clockMs;
    const isOfMoment = laterLines >= -NEAR_LINES && clockMs >= end.fromMs && clockMs <= end.toMs;
    if (isOfMoment && !isMachineProgram(event.program) && writerOf(directory, file, event) === end.node)
      records.push(event);
    return laterLines > NEAR_LINES ? false : undefined;
  };
  await readEvents(file, take, {
    isWanted,
    ...(timezone !== undefined && { timezone }),
    ...(signal && { signal }),
  });
  return records;
}

/** One of a kind. */
function firstErrors({ node, last, isSeenToExit }: OwnEnd, records: readonly LogEvent[]): Proof[] {
  const errors = new Map<number, Proof>();
  for (const event of records) {
    const offset = errorLine(event);
    const weight = WEIGHTS[errors.size];
    if (offset === undefined || weight === undefined) continue;
    const { raw, rest } = event.own ?? event;
    const said = (rest?.[offset - 1] ?? event.message).trim();
    const isReason = event.fields || tellsWhy(said) || (offset > 0 && offset === unhandledIn(event));
    if (!isReason || errors.has(shapeOf(said))) continue;
    const quoted = { file: last.file, ...quotedOf(event, offset), head: offset > 0 ? raw : undefined };
    errors.set(shapeOf(said), { ...quoted, timeMs: timeOfLine(event, offset), node, weight });
  }
  const final = records.at(-1);
  const offset = final && lastWordIn(final, errors.size > 0, isSeenToExit);
  if (final === undefined || offset === undefined) return [...errors.values()];
  const word = {
    file: last.file,
    ...quotedOf(final, offset),
    timeMs: final.timeMs,
    node,
    weight: isSeenToExit ? LAST_WORD : AS_CRY,
  };
  return [...errors.values(), word];
}

/**
 * Which line of the last record may tell why. Some software knows nothing graver than a warning, some only prints a line
 * behind its last record, and the journal keeps no level of what a program prints before it exits.
 */
function lastWordIn({ level, rest }: LogEvent, hasError: boolean, isSeenToExit: boolean): number | undefined {
  if (isSeenToExit && level === undefined) return rest?.length ?? 0;
  if (hasError) return undefined;
  return level === 'warn' ? 0 : rest?.length === 1 ? 1 : undefined;
}

/** What ends in a colon only announces the next line. */
function tellsWhy(said: string): boolean {
  return !said.endsWith(':') && said.split(/\s+/, LEAST_WORDS).length >= LEAST_WORDS;
}
