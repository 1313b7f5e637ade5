import { FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { STARTS } from '../../signals/starts.ts';
import { byTime, type Case, isTimeless, type Observation, observationsOf } from '../case.ts';
import { openingWordsOf } from '../lives/openings.ts';
import { startWordsOf } from '../lives/start-words.ts';

const OF_A_START = [...STARTS, FIRST_LINES_AGAIN];
/** A banner ends so few lines before the first record, unless no line between them has a time. */
const LINES_BEFORE = 3;
/** Records so close together are of one moment. */
const MOMENT_MS = 100;
/** Records are counted in bins: one asked for sooner after another may be that very one. */
const COUNTED_MS = 1_000;
const CALM_MS = 10_000;

/**
 * Puts a banner that bears no time at the start, or the stop, that follows it in its log. It stands where the log stood,
 * which is at the record before, however long ago that was.
 */
export function withBannerTimes(input: Case): Case {
  const starts = observationsOf(input, OF_A_START).filter((seen) => !isTimeless(seen));
  const moved = new Map<Observation, Observation>();
  for (const banner of observationsOf(input, [...OF_A_START, 'process-stopping']).filter(isTimeless)) {
    const placed =
      banner.signal === 'process-stopping'
        ? atStop(input, banner, starts)
        : (atStart(input, banner, starts) ?? atStartWords(input, banner, starts));
    if (placed !== undefined && placed.timeMs > banner.timeMs) moved.set(banner, placed);
  }
  if (moved.size === 0) return input;
  const observations = input.observations.map((seen) => moved.get(seen) ?? seen);
  return { ...input, observations: observations.sort(byTime) };
}

function atStart(
  { activity }: Case,
  banner: Observation,
  starts: readonly Observation[],
): Observation | undefined {
  const next = nextInLog(starts, banner);
  if (next === undefined) return undefined;
  const { line, timeMs, previous } = next;
  const linesBefore = next.position - banner.position;
  if (
    linesBefore <= LINES_BEFORE ||
    (previous !== undefined && Math.abs(line - previous.line) >= linesBefore)
  )
    return { ...banner, timeMs, previous };
  // The very first records of a start may differ from those of the last.
  const own = activity.get(banner.observer);
  if (own === undefined || isAmidStart(banner, starts) || banner.timeMs <= own.firstMs) return undefined;
  const between = [banner.timeMs + COUNTED_MS, timeMs - 2 * COUNTED_MS] as const;
  return between[0] < between[1] && own.count(...between) === 0 ? { ...banner, timeMs } : undefined;
}

/** The record that comes next by its line: one whose time is to the second may seem earlier than those above it. */
function nextInLog(
  records: readonly Observation[],
  { file, position }: Observation,
): Observation | undefined {
  let next: Observation | undefined;
  for (const seen of records)
    if (seen.file === file && seen.position > position && seen.position < (next?.position ?? Infinity))
      next = seen;
  return next;
}

function isAmidStart(banner: Observation, starts: readonly Observation[]): boolean {
  return starts.some(
    ({ file, signal, timeMs }) =>
      file === banner.file && signal !== FIRST_LINES_AGAIN && Math.abs(banner.timeMs - timeMs) < COUNTED_MS,
  );
}

/** Where a log does not teach the first records of a start: at words of one that break the silence after the banner. */
function atStartWords(
  input: Case,
  banner: Observation,
  starts: readonly Observation[],
): Observation | undefined {
  if (banner.signal !== 'process-started' || isAmidStart(banner, starts)) return undefined;
  const next = startWordsOf(input, banner.observer).find(
    (word) => !isTimeless(word) && word.file === banner.file && word.position > banner.position,
  );
  const timeMs = input.activity.get(banner.observer)?.firstAfter(banner.timeMs + COUNTED_MS);
  if (next === undefined || timeMs === undefined) return undefined;
  // What soon follows the banner of a slow first start is of that start.
  const leastMs = openingWordsOf(input, banner.observer).includes(banner) ? CALM_MS : 2 * COUNTED_MS;
  const isNext = Math.abs(next.timeMs - timeMs) < COUNTED_MS && timeMs - banner.timeMs > leastMs;
  return isNext ? { ...banner, timeMs } : undefined;
}

/** A goodbye at the records that follow it, unless these are of the next start; or where others were first refused before them. */
function atStop(input: Case, banner: Observation, starts: readonly Observation[]): Observation | undefined {
  const own = input.activity.get(banner.observer);
  const isCalm = own?.count(banner.timeMs + COUNTED_MS, banner.timeMs + CALM_MS) === 0;
  const nextMs = own?.firstAfter(banner.timeMs + (isCalm ? COUNTED_MS : MOMENT_MS));
  const isLater = ({ file, position }: Observation): boolean =>
    file === banner.file && position > banner.position;
  // A banner without a time stands at the last record of the stop.
  const start = starts.find(isLater) ?? observationsOf(input, STARTS).find(isLater);
  if (nextMs === undefined || start === undefined || nextMs >= start.timeMs - MOMENT_MS) return undefined;
  const refused = observationsOf(input, ['connection-refused'], { fromMs: banner.timeMs, toMs: nextMs }).find(
    ({ subjects }) => subjects.includes(banner.observer),
  );
  return { ...banner, timeMs: refused?.timeMs ?? nextMs, subjects: [], named: [] };
}
