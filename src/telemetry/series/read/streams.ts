/**
 * Tells apart the processes that write one OTLP series, as forked workers with one resource do. The points of a process
 * share a start time, or for deltas follow each other without overlap. Processes that run at the same time get a stream
 * each. One that starts after another has ended continues that stream, so a restart stays a reset.
 */

/** The label that numbers the streams of a series that has several. */
export const STREAM = 'otel.stream';
export const MAX_STREAMS = 1000;
/** A process that is still running has exported again by the time that a new one has this many points. */
const POINTS_TO_DECIDE = 3;
/** Bounds the points that wait in a file, for exporters that give each point a start time of its own. */
const MAX_WAITING = 20_000;
/** The intervals of one process may overlap by this share, since their ends are separate readings of a clock. */
const OVERLAP_SHARE = 0.1;
/** Fewer falls of a total are the resets of an exporter that keeps its start time. */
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

export class Streams {
  readonly #writers: StreamWriter[] = [];
  /** The points of processes that have no stream yet, by start time, in the order of their first points. */
  readonly #waiting = new Map<number, StreamPoint[]>();

  #points = 0;
  /** How often a total fell while its start time stayed. */
  #falls = 0;

  /** Whether processes share a start time, as workers do that were forked after the first measurement. */
  get areMixed(): boolean {
    return this.#falls >= Math.max(MIXED.falls, MIXED.share * this.#points);
  }

  /** Continues the stream that ends where the point starts, or else the first that it does not overlap. */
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

  /** Gives streams to the waiting processes, up to the one with a start time. */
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

/** The points of one export that have no start time, such as Python's gauges. They follow its first cumulative point. */
export class ExportGauges {
  readonly #backlog: Backlog;
  readonly #waiting: StreamPoint['write'][] = [];
  #hasLeader = false;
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

  /** The function that stores a cumulative point, and with the first one also the points that follow it. */
  ledBy(write: StreamPoint['write']): StreamPoint['write'] {
    if (this.#hasLeader) return write;
    this.#hasLeader = true;
    return (stream) => {
      write(stream);
      this.#release(stream);
    };
  }

  end(): void {
    if (!this.#hasLeader) this.#release(0);
  }

  #release(stream: number): void {
    this.#stream = stream;
    this.#backlog.points -= this.#waiting.length;
    for (const write of this.#waiting.splice(0)) write(stream);
  }
}
