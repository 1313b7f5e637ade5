/**
 * Tells apart the processes that write the same OTLP series, as forked workers with equal resource attributes do.
 * otlp.ts passes each point through here, and sum-streams.ts later adds up the streams.
 *
 * A stream is the points of one process at a time. Cumulative points of a process share a start time, and its delta
 * points follow each other without overlap. Processes that run at the same time get a stream each. A process that
 * starts after another has ended continues that stream, so a restart shows as a counter reset.
 */

/** The label that numbers the streams of a series that has several. */
export const STREAM = 'otel.stream';
export const MAX_STREAMS = 1000;
/**
 * A new process gets its stream once it has this number of points. By then, any process that is still running has
 * exported again, and so is not mistaken for ended.
 */
const POINTS_TO_DECIDE = 3;
/** Bounds the points that wait in a file, for exporters that give each point a start time of its own. */
const MAX_WAITING = 20_000;
/**
 * Two delta intervals of one process may overlap by this share of the new interval, since their ends are separate
 * readings of a clock: 6 s of 60 s.
 */
const OVERLAP_SHARE = 0.1;
/**
 * Several processes are taken to share a start time if the total falls at least `falls` times and at `share` of the
 * points: 3 falls in 20 points, or 10 in 100. Fewer falls are the resets of an exporter that keeps its start time.
 */
const MIXED = { falls: 3, share: 0.1 };

interface StreamPoint {
  readonly startMs: number;
  readonly timeMs: number;
  /** The value of a counter, or the count of a distribution. Undefined for a value that may fall. */
  readonly total?: number | undefined;
  /** Stores the point in a stream, counted from 0. */
  readonly write: (stream: number) => void;
}

/** The number of points that wait for a stream in all series of a file. */
interface Backlog {
  points: number;
}

/** The process that wrote to a stream last. */
interface StreamWriter {
  readonly startMs: number;
  lastMs: number;
  points: number;
  total?: number | undefined;
}

/** Assigns the points of one series to streams. */
export class Streams {
  readonly #writers: StreamWriter[] = [];
  /** The points of processes that have no stream yet, by start time, in the order of their first points. */
  readonly #waiting = new Map<number, StreamPoint[]>();

  #points = 0;
  /** How often a total fell while its start time stayed. */
  #falls = 0;

  /**
   * Whether several processes share a start time, and so cannot be told apart. Workers that were forked after the
   * first measurement do.
   */
  get areMixed(): boolean {
    return this.#falls >= Math.max(MIXED.falls, MIXED.share * this.#points);
  }

  /**
   * Adds a delta point to the stream that ends where the point starts, or else to the first stream that the point
   * does not overlap.
   */
  addDelta({ startMs, timeMs, write }: StreamPoint): void {
    const isFree = (writer: StreamWriter): boolean =>
      Math.min(timeMs, writer.lastMs) - Math.max(startMs, writer.startMs) <=
      OVERLAP_SHARE * Math.max(0, timeMs - startMs);
    const writerIndex = this.#writers.findIndex(
      (writer) => writer.lastMs === startMs || writer.startMs === startMs,
    );
    const stream = writerIndex >= 0 ? writerIndex : this.#firstOrNew(isFree);
    if (stream < MAX_STREAMS) this.#writers[stream] = { startMs, lastMs: timeMs, points: 1 };
    write(stream);
  }

  addCumulative(point: StreamPoint, backlog: Backlog): void {
    const stream = this.#writers.findIndex(({ startMs }) => startMs === point.startMs);
    if (stream >= 0) {
      this.#write(stream, point);
      return;
    }
    const points = this.#waiting.getOrInsert(point.startMs, []);
    backlog.points++;
    if (points.push(point) >= POINTS_TO_DECIDE) this.flush(backlog, point.startMs);
    else if (backlog.points > MAX_WAITING && this.#waiting.size > 1)
      this.flush(backlog, this.#waiting.keys().next().value);
  }

  /**
   * Assigns streams to the waiting processes in order, up to the process that started at `lastStartMs`, or else to
   * all.
   */
  flush(backlog: Backlog, lastStartMs?: number): void {
    for (const [startMs, points] of this.#waiting) {
      const firstMs = points[0]?.timeMs ?? startMs;
      // Single points in a row come from an exporter that does not keep its start time.
      const stream = this.#firstOrNew((writer) =>
        points.length > 1 ? writer.lastMs < firstMs : writer.points === 1 || writer.lastMs <= startMs,
      );
      if (stream < MAX_STREAMS) this.#writers[stream] = { startMs, lastMs: firstMs, points: 0 };
      for (const point of points) this.#write(stream, point);
      backlog.points -= points.length;
      this.#waiting.delete(startMs);
      if (startMs === lastStartMs) break;
    }
  }

  #firstOrNew(isFree: (writer: StreamWriter) => boolean): number {
    const free = this.#writers.findIndex(isFree);
    return free >= 0 ? free : this.#writers.length;
  }

  #write(stream: number, { timeMs, total, write }: StreamPoint): void {
    const writer = this.#writers[stream];
    if (writer !== undefined) {
      // Exports may arrive out of order.
      if (timeMs >= writer.lastMs) {
        if ((total ?? Number.NaN) < (writer.total ?? Number.NaN)) this.#falls++;
        writer.total = total;
      }
      this.#points++;
      writer.lastMs = Math.max(writer.lastMs, timeMs);
      writer.points++;
    }
    write(stream);
  }
}

/**
 * Holds the points of one export that have no start time, such as Python's gauges. These points go to the same
 * stream as the export's first cumulative point.
 */
export class ExportGauges {
  readonly #backlog: Backlog;
  readonly #waiting: StreamPoint['write'][] = [];
  #hasCumulative = false;
  #stream: number | undefined;

  constructor(backlog: Backlog) {
    this.#backlog = backlog;
  }

  add(write: StreamPoint['write']): void {
    if (this.#stream !== undefined || this.#backlog.points > MAX_WAITING) write(this.#stream ?? 0);
    else {
      this.#waiting.push(write);
      this.#backlog.points++;
    }
  }

  /**
   * Wraps the `write` of a cumulative point. Writing the export's first such point also writes the waiting gauges
   * to its stream.
   */
  wrapCumulative(write: StreamPoint['write']): StreamPoint['write'] {
    if (this.#hasCumulative) return write;
    this.#hasCumulative = true;
    return (stream) => {
      write(stream);
      this.#release(stream);
    };
  }

  end(): void {
    if (!this.#hasCumulative) this.#release(0);
  }

  #release(stream: number): void {
    this.#stream = stream;
    this.#backlog.points -= this.#waiting.length;
    for (const write of this.#waiting.splice(0)) write(stream);
  }
}
