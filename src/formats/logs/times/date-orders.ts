/**
 * Decides for each log file whether a date such as `03/11/26` has the day, the month or the year first, which
 * is its order. A reading is the file's dates taken in one order. A layout is a date's separator and the
 * width of its last number, and dates of one layout in one file share an order. A survey parses lines only to
 * collect their dates.
 */
import { takeTurns } from '#common/take-turns';
import { readLines } from '../../files/read-lines.ts';
import type { LogFile } from '../event.ts';
import { createContext, END_LINES, firstLines, lastWriteMs, linesAtEnds } from '../file-context.ts';
import { fileTail } from '../parsers/probe/file-ends.ts';
import { recordTimes } from '../parsers/probe/tail.ts';
import { createRecordJoiner } from '../parsers/records/joiner.ts';
import { RecordLines } from '../record-lines.ts';
import { DAY_MS } from './calendar.ts';
import { DATE_ORDERS, DateEvidence, type DateOrder, type DatesInOrder, preferring } from './numeric-date.ts';

/** A possible numeric date; JSON may escape its slashes. Without a time of day after it, `3.5.21` is a version. */
const MAYBE_DATE =
  /(?<![\d.])\d\d?(\\?\/|[.-])\d\d?\1(?:\d{4}(?!\.?\d)|\d\d[ ,:_Tt\t-]\D{0,10}\d\d?[:.]\d\d)/;
/** The share of the remaining time budget that the search for evidence may use. */
const BUDGET_SHARE = 0.25;
/**
 * The share of the time budget after which not even the ends of further files are sampled, so that time is
 * left to read them.
 */
const SAMPLING_SHARE = 0.5;
/** The maximum number of files with unambiguous dates that an ambiguous file is compared with. */
const MAX_REFERENCES = 20;

interface InferOptions {
  signal?: AbortSignal | undefined;
  /** `performance.now()` value at which the whole call has to end. */
  deadlineMs?: number | undefined;
  /** The present, ms since the epoch. */
  nowMs?: number | undefined;
}

/** The dates of one layout in one file, and the readings that are still possible. */
interface Choice {
  evidence: DateEvidence;
  candidates: readonly DatesInOrder[];
}

/**
 * Decides for each file how its numeric dates (`03/11/2026`) are read, and returns the files with `dates` set. The evidence
 * within a file comes first (see `DateEvidence`), then other files with dates of the same layout, then the times of other
 * logs. Only files with such dates near their start or end are read further, and only until the order is certain.
 * @param given the caller's choice; it holds for every file whose dates are valid in that order
 */
export async function inferDateOrders(
  files: readonly LogFile[],
  given: DateOrder | undefined,
  options: InferOptions = {},
): Promise<LogFile[]> {
  const startMs = performance.now();
  const budgetMs = (options.deadlineMs ?? Infinity) - startMs;
  const deadlineMs = startMs + budgetMs * BUDGET_SHARE;
  const byFile = new Map<LogFile, Choice[]>();
  let surveyed = 0;
  for (const file of files) {
    await takeTurns();
    options.signal?.throwIfAborted();
    if (surveyed > 0 && performance.now() > startMs + budgetMs * SAMPLING_SHARE) break;
    surveyed++;
    const found = await collectEvidence(file, { ...options, deadlineMs });
    if (found.length > 0)
      byFile.set(
        file,
        found.map((evidence) => ({ evidence, candidates: evidence.candidates(given) })),
      );
  }
  const choices = [...byFile.values()].flat();
  const layouts = [...new Set(choices.map(({ evidence }) => evidence.layout))].map((layout) =>
    choices.filter(({ evidence }) => evidence.layout === layout),
  );
  for (const sameLayout of layouts) followDecidedFiles(sameLayout);
  if (choices.some(isAmbiguous)) {
    const references = files
      .filter((file, index) => index < surveyed && !byFile.has(file))
      .slice(0, MAX_REFERENCES);
    followOtherLogs(choices, await sampleTimes(references, options));
  }
  for (const sameLayout of layouts) rankCandidates(sameLayout);
  return files.map((file, index) => {
    // Reading a file without `dates` decides them from that file alone.
    if (index >= surveyed) return given === undefined ? file : { ...file, dates: { byLayout: {}, given } };
    const fileDates = byFile.get(file) ?? [];
    const byLayout = Object.fromEntries(
      fileDates.map((choice) => [choice.evidence.layout, bestOrder(choice)]),
    );
    const ambiguous = fileDates.find(isAmbiguous);
    const overruled = fileDates.find((choice) => isOverruled(choice, given));
    const notes = {
      ...(ambiguous && { ambiguity: describeAmbiguity(ambiguous) }),
      ...(overruled && { overruledBy: bestOrder(overruled) }),
    };
    return { ...file, dates: { byLayout, given, ...notes } };
  });
}

const bestOrder = ({ candidates }: Choice): DateOrder => candidates[0]?.order ?? 'month-first';

const isAmbiguous = ({ candidates }: Choice): boolean =>
  candidates.some(({ hash }) => hash !== candidates[0]?.hash);

/** Whether the evidence overrode the caller's order. `year-first` does not apply to dates with a four-digit year. */
function isOverruled(choice: Choice, given: DateOrder | undefined): boolean {
  if (given === undefined || (given === 'year-first' && choice.evidence.layout.endsWith('4'))) return false;
  return bestOrder(choice) !== given && !choice.evidence.isFixed;
}

function describeAmbiguity(choice: Choice): string {
  const others = choice.candidates.slice(1).map(({ order }) => order);
  const parts = [bestOrder(choice), ...others].includes('year-first')
    ? 'day, month and year'
    : 'day and month';
  return `${parts} may be swapped: dates such as ${choice.evidence.example} were read as ${bestOrder(choice)}, but also fit ${others.join(' and ')}`;
}

/** The evidence for each layout of numeric dates that the timestamps of a file use. */
async function collectEvidence(file: LogFile, options: InferOptions): Promise<DateEvidence[]> {
  const { signal, deadlineMs = Infinity } = options;
  const sample = linesAtEnds(file) ?? (await firstLines(file, signal));
  if (!sample.some((line) => MAYBE_DATE.test(line))) return [];
  const writtenMs = lastWriteMs(file, options.nowMs);
  const sampled = createSurvey(file, writtenMs);
  for (const line of sample) sampled.push(line);
  const atEnds = sampled.end();
  if (atEnds.every(({ isConclusive }) => isConclusive) || performance.now() > deadlineMs) return atEnds;

  // Only the lines on both sides of a change of date are parsed.
  const survey = createSurvey(file, writtenMs);
  let date: string | undefined;
  let skipped: string | undefined;
  let isLate = false;
  const onLine = (text: string, line: number): false | undefined => {
    // Reading the clock for every line would be slow.
    if (line % 4096 === 0) isLate = performance.now() > deadlineMs;
    if (isLate) return false;
    const isSame = line > END_LINES && date !== undefined && text.includes(date);
    if (isSame) skipped = text;
    if (isSame || (line > END_LINES && !MAYBE_DATE.test(text))) return undefined;
    if (skipped !== undefined) survey.push(skipped);
    skipped = undefined;
    date = survey.push(text) ?? date;
    return survey.isConclusive(atEnds.length) ? false : undefined;
  };
  const { isIncomplete } = await readLines(file, onLine, { deadlineMs, ...(signal && { signal }) });
  isLate ||= isIncomplete && performance.now() > deadlineMs;
  if (skipped !== undefined) survey.push(skipped);
  const complete = survey.end();
  return isLate || complete.length < atEnds.length ? atEnds : complete;
}

interface Survey {
  /** Parses a line; returns the numeric date of its timestamp, if it has one. */
  push(line: string): string | undefined;
  /** Whether at least this many layouts were found, and the order of each is certain. */
  isConclusive(layouts: number): boolean;
  end(): DateEvidence[];
}

/** Creates a survey that parses lines as records, so that dates in messages are not taken for evidence. */
function createSurvey(file: LogFile, writtenMs: number): Survey {
  const context = createContext(fileTail(file), 'UTC', writtenMs);
  const joiner = createRecordJoiner(context, () => undefined);
  const parse = (text: string, line: number): boolean => {
    current = text;
    return joiner.push(text, line);
  };
  const records = new RecordLines(context, parse, false, file.name);
  const byLayout = new Map<string, DateEvidence>();
  let current = '';
  let found: string | undefined;
  let count = 0;
  context.time.numericDates.onTimestamp = (date, clockMs) => {
    const evidence = byLayout.getOrInsertComputed(
      date.layout,
      () => new DateEvidence(date, current, writtenMs),
    );
    evidence.add(date, clockMs);
    found = date.text;
  };
  return {
    push(line) {
      found = undefined;
      records.push(line, ++count);
      return found;
    },
    isConclusive: (layouts) =>
      byLayout.size >= layouts && byLayout.values().every(({ isConclusive }) => isConclusive),
    end() {
      records.end();
      return [...byLayout.values()];
    },
  };
}

/** If all decided files of a layout have one order, the others get it too. */
function followDecidedFiles(sameLayout: readonly Choice[]): void {
  const decided = sameLayout.filter(
    ({ candidates, evidence }) => candidates.length === 1 && !evidence.isFixed,
  );
  const orders = new Set(decided.map(bestOrder));
  if (orders.size !== 1) return;
  for (const choice of sameLayout)
    choice.candidates = preferring(choice.candidates, ({ order }) => orders.has(order));
}

/** Prefers readings near the times of the other logs, since logs given together usually cover the same days. */
function followOtherLogs(choices: readonly Choice[], timesMs: readonly number[]): void {
  for (const choice of choices) {
    choice.candidates = preferring(choice.candidates, ({ startMs, endMs }) =>
      timesMs.some((ms) => ms > startMs - DAY_MS && ms < endMs + DAY_MS),
    );
  }
}

/** The first and last sampled time of each file whose times have a date. */
async function sampleTimes(files: readonly LogFile[], { signal, nowMs }: InferOptions): Promise<number[]> {
  const timesMs: number[] = [];
  for (const file of files) {
    const context = createContext(fileTail(file), 'UTC', lastWriteMs(file, nowMs));
    const times = recordTimes(linesAtEnds(file) ?? (await firstLines(file, signal)), context);
    if (!context.time.sawDateless) timesMs.push(...times.slice(0, 1), ...times.slice(-1));
  }
  return timesMs;
}

/**
 * Puts the best guess first, the same for all undecided files of a layout: the order in which they span the fewest
 * days, then the one with the latest year, then month-first.
 */
function rankCandidates(sameLayout: readonly Choice[]): void {
  const undecided = sameLayout.flatMap(({ candidates }) => (candidates.length > 1 ? candidates : []));
  const ranks = new Map<DateOrder, { days: number; year: number }>();
  for (const order of DATE_ORDERS) {
    const readings = undecided.filter((reading) => reading.order === order);
    const startMs = readings.reduce((min, { startMs }) => Math.min(min, startMs), Infinity);
    const endMs = readings.reduce((max, { endMs }) => Math.max(max, endMs), -Infinity);
    ranks.set(order, { days: (endMs - startMs) / DAY_MS, year: new Date(endMs).getUTCFullYear() });
  }
  const compare = (a: DatesInOrder, b: DatesInOrder): number => {
    const [x, y] = [ranks.get(a.order), ranks.get(b.order)];
    const byEvidence = x && y ? Math.round(x.days - y.days) || y.year - x.year : 0;
    return byEvidence || Number(b.order === 'month-first') - Number(a.order === 'month-first');
  };
  for (const choice of sameLayout) choice.candidates = choice.candidates.toSorted(compare);
}
