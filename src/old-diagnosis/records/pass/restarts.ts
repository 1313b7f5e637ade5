import type { LogEvent } from '../../../logs/event.ts';
import type { PreviousEnd } from '../stores/excerpt-log.ts';
import type { StreamScan } from './stream-scan.ts';

/** The number of opening records whose templates are tracked. Their recurrence suggests a restart. */
const FIRST_RECORDS = 3;
/** After a pause this long, a repeat of a log's only template is a recurrence and not another opening line. */
const PAUSE_MS = 5_000;
const MAX_BANNER_LINES = 50;
const MAX_PIDS = 64;
/** The most recurrences counted for an opening line. Restart detection treats it as routine well before this limit. */
const MAX_RECURRENCES = 64;

/** Tracks the opening templates and the PIDs of each stream. */
export class RestartTracker {
  readonly #banners = new WeakMap<StreamScan, number>();
  readonly #pids = new WeakMap<StreamScan, Set<number>>();

  /**
   * Stores the template if the record is one of the first of its log, and returns whether it did. A repeat of the
   * only template after a pause is not stored. Lines before the first timestamp are not counted, because at a
   * restart they are joined to the preceding record.
   */
  addFirstLine(stream: StreamScan, { timeMs }: LogEvent, templateId: number): boolean {
    const { records } = stream;
    if (records > MAX_BANNER_LINES + FIRST_RECORDS) return false;
    let banner = this.#banners.get(stream);
    if (banner === undefined && timeMs !== undefined) {
      banner = records - 1 <= MAX_BANNER_LINES ? records - 1 : 0;
      this.#banners.set(stream, banner);
      if (banner > 0) stream.firstTemplates.length = stream.recurrences.length = 0;
    }
    if (records - (banner ?? 0) > FIRST_RECORDS) return false;
    const pauseMs = (timeMs ?? 0) - (stream.previousMs ?? timeMs ?? 0);
    const [only, ...more] = stream.firstTemplates;
    if (pauseMs >= PAUSE_MS && templateId === only && more.length === 0) return false;
    stream.firstTemplates.push(templateId);
    stream.recurrences.push(0);
    return true;
  }

  /** Whether a later record of a template could still be an opening line or its recurrence. */
  watches({ records, firstTemplates, recurrences }: StreamScan, templateId: number): boolean {
    const first = firstTemplates.indexOf(templateId);
    return (
      records <= MAX_BANNER_LINES + FIRST_RECORDS ||
      (first >= 0 && (recurrences[first] ?? 0) < MAX_RECURRENCES)
    );
  }

  /** Counts a recurrence of an opening template and returns its index. Undefined for other templates. */
  countRecurrence({ firstTemplates, recurrences }: StreamScan, templateId: number): number | undefined {
    const first = firstTemplates.indexOf(templateId);
    if (first < 0) return undefined;
    const count = (recurrences[first] ?? 0) + 1;
    if (count > MAX_RECURRENCES) return undefined;
    recurrences[first] = count;
    return first;
  }

  /** Whether a PID has logged before, as when a server's processes alternate. Remembers a stream's first PIDs. */
  isKnownPid(stream: StreamScan, pid: number): boolean {
    const pids = this.#pids.get(stream) ?? new Set();
    if (pids.has(pid)) return true;
    if (pids.size < MAX_PIDS) this.#pids.set(stream, pids.add(pid));
    return false;
  }
}

/** A log needs this many records, in all and per template, for a rare template to count as a shutdown line. */
const MIN_RECORDS = 12;
const MIN_RECORDS_PER_TEMPLATE = 6;
/** A template that occurs more often is routine output. */
const MAX_RARE_COUNT = 2;

const MAX_FAILED_START_MS = 5_000;

const MAX_RESTARTS = 4;
/** After its shutdown line a process may still drain its work, for this many lines and this long. */
const LAST_LINES = 40;
const LAST_LINES_MS = 3_000;

const MIN_RESTART_GAP_MS = 300;

/**
 * Infers from template frequencies alone how a stream ended before a record at `timeMs`. Undefined if there is no
 * gap (the earlier records belong to the same start), if the last record reports an error, or if the stream is not
 * repetitive enough to judge.
 */
export function inferPreviousEnd(stream: StreamScan, timeMs = 0): PreviousEnd | undefined {
  const {
    previousInfoTemplate,
    previousMs = Number.POSITIVE_INFINITY,
    lastRare,
    stats,
    recurrences,
  } = stream;
  const gapMs = timeMs - previousMs;
  // Threads log out of order, so the first record of a new process may follow others of that process.
  const isOutOfOrder = gapMs < 0 && lastRare !== undefined && timeMs - lastRare.timeMs >= MIN_RESTART_GAP_MS;
  if (gapMs < MIN_RESTART_GAP_MS && !isOutOfOrder) return undefined;
  if (endsWithShutdownLine(stream, Math.min(previousMs, timeMs))) return 'shutdown';
  if (isOutOfOrder || previousInfoTemplate === undefined) return undefined;
  const count = stats.templates.get(previousInfoTemplate)?.count ?? 0;
  return count > Math.max(MAX_RARE_COUNT, recurrences[0] ?? 0) ? 'routine' : undefined;
}

/**
 * Whether one of the last records has a template that occurs at most once per restart, in an otherwise repetitive
 * log. If an error follows it, the template must have preceded the other restarts too.
 */
function endsWithShutdownLine(stream: StreamScan, endMs: number): boolean {
  const { stats, records, recurrences, lastRare, previousLine = 0, previousInfoTemplate } = stream;
  if (
    lastRare === undefined ||
    records < MIN_RECORDS ||
    stats.templates.size * MIN_RECORDS_PER_TEMPLATE > records
  )
    return false;
  const isLast =
    Math.abs(previousLine - lastRare.line) <= LAST_LINES && endMs - lastRare.timeMs <= LAST_LINES_MS;
  // The lines of a failing start also occur once per restart.
  const { lastRecurrenceMs = Number.NEGATIVE_INFINITY } = stream;
  if (
    previousInfoTemplate === undefined &&
    lastRecurrenceMs <= endMs &&
    endMs - lastRecurrenceMs <= MAX_FAILED_START_MS
  )
    return false;
  const restarts = recurrences[0] ?? 0;
  // If the log opens with routine output, the recurrences of its first line are not restarts.
  const ends = restarts > MAX_RESTARTS ? 1 : Math.max(1, restarts);
  const count = stats.templates.get(lastRare.templateId)?.count ?? 0;
  return isLast && count <= ends && (previousInfoTemplate !== undefined || (count === ends && ends > 1));
}
