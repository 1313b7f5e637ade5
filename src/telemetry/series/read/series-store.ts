/**
 * Collects the points of all series while files are read, within limits on series and points. The reader of each
 * format opens a track (a series that is being read) and adds points to it. assemble.ts turns the tracks into
 * finished series. Over the limit on points, the store thins the longest series: it merges neighboring points
 * (points.ts).
 */

import type { Part, Series } from '../series.ts';
import { histogramPart, STATISTICS } from './histograms.ts';
import type { SeriesIdentity } from './identity.ts';
import { formatLabels, type Owner, ownerOf } from './labels.ts';
import type { Origin } from './origins.ts';
import { PointBuffer, type SortedPoints } from './points.ts';
import type { Selection } from './selection.ts';

export interface Limits {
  /** Series beyond this number are left out. Each bucket of a histogram counts. */
  readonly series: number;
  /** Input with more points is thinned. */
  readonly points: number;
}

export const DEFAULT_LIMITS: Limits = { series: 20_000, points: 2_000_000 };
/**
 * Thinning aims at this share of the limit on points, so that it does not run again at once: 1.4 million of the
 * default 2 million.
 */
const FILL_AFTER_THINNING = 0.7;

/** A series while it is read. */
export interface Track {
  readonly identity: SeriesIdentity;
  /** Equal for the same series in different origins. */
  readonly key: string;
  readonly owner: Owner;
  readonly origin: Origin;
  readonly file: string;
  /** The files that hold the points. The last entry is the file that is being read. */
  readonly parts: Part[];
  readonly points: PointBuffer;
  /** Starts as the unit of the identity. The cells of a table may supply a unit later. */
  unit: SeriesIdentity['unit'];
}

/** A series that was read to its end. */
export interface FinishedTrack extends Omit<Track, 'points'> {
  readonly column: SortedPoints;
  /** The number of values that the series had before thinning. */
  readonly present: number;
}

export function keyOf({ metric, labels, clock }: SeriesIdentity): string {
  return `${clock} ${metric}${formatLabels(labels)}`;
}

/** Holds the series of one call under a shared budget of points. */
export class SeriesStore {
  readonly selection: Selection;
  readonly limits: Limits;
  /** Whether a wanted series was refused because of the limit. */
  isFull = false;
  /** The number of points added. */
  added = 0;
  readonly #tracks = new Map<string, Track>();
  readonly #removed = new Set<Track>();
  #held = 0;
  #isThinned = false;

  constructor(selection: Selection, limits: Limits) {
    this.selection = selection;
    this.limits = limits;
  }

  /** The track of a series, created on first use. Undefined if the series is not selected or beyond the limit. */
  open(identity: SeriesIdentity, origin: Origin, file: string): Track | undefined {
    const key = keyOf(identity);
    const ownKey = `${origin.files[0]?.name}\n${key}`;
    const known = this.#tracks.get(key) ?? this.#tracks.get(ownKey);
    const part = { file, start: Infinity };
    if (known !== undefined && known.parts.at(-1)?.file !== file) known.parts.push(part);
    if (known !== undefined) return known;
    if (!this.selection.selectsAll && !this.#isSelected(identity, origin)) return undefined;
    if (this.#tracks.size >= this.limits.series) {
      this.isFull = true;
      return undefined;
    }
    // A copy, since a slice of the input would keep its whole chunk in memory.
    const copy = structuredClone(identity);
    const owner = ownerOf(copy.labels);
    const track = {
      identity: copy,
      key,
      owner,
      origin,
      file,
      parts: [part],
      points: new PointBuffer(),
      unit: copy.unit,
    };
    this.#tracks.set(isShared(owner, identity.clock) ? key : ownKey, track);
    return track;
  }

  add(track: Track, time: number, value: number): void {
    track.points.add(time, value);
    const part = track.parts.at(-1);
    if (part !== undefined && time < part.start) part.start = time;
    this.added++;
    this.#held++;
  }

  /** Leaves a series out of the result. */
  remove(track: Track): void {
    this.#removed.add(track);
  }

  /** Thins if the budget is used up. Call it between rows, so that the columns of a table are thinned alike. */
  enforceBudget(): void {
    if (this.#held > this.limits.points) this.#thin();
  }

  /** Ends the reading. */
  finish(): Track[] {
    if (this.#isThinned) this.#thin();
    return [...this.#tracks.values()].filter((track) => !this.#removed.has(track));
  }

  #isSelected(identity: SeriesIdentity, origin: Origin): boolean {
    const { metric, prefix, shown, labels, header } = identity;
    const family = histogramPart(identity)?.family;
    const metrics =
      family === undefined
        ? [metric]
        : [family, ...[...STATISTICS, 'bucket', 'sum', 'count'].map((part) => `${family}_${part}`)];
    const group = ownerOf(labels).group;
    const prefixes = new Set([
      '',
      prefix,
      `${origin.name}:${prefix}`,
      group === undefined ? '' : `${group}:`,
    ]);
    const names = [...prefixes].flatMap((start) => metrics.map((name) => start + name));
    return this.selection.accepts(
      header === undefined ? names : [...names, header],
      formatLabels(shown),
      labels,
    );
  }

  /** Keeps short series whole, and gives the other series equal shares of the remaining budget. */
  #thin(): void {
    const tracks = [...this.#tracks.values()];
    const sizes = Float64Array.from(tracks, ({ points }) => points.added).sort();
    let room = this.limits.points * FILL_AFTER_THINNING;
    let whole = 0;
    while (whole < sizes.length - 1 && (sizes[whole] ?? 0) * (sizes.length - whole) <= room)
      room -= sizes[whole++] ?? 0;
    const limit = Math.max(2, room / (sizes.length - whole));
    this.#held = 0;
    for (const { points, identity } of tracks) {
      points.thin(limit, identity.kind === 'counter', identity.clock === 'rows');
      this.#held += points.length;
    }
    // Unsorted input leaves runs that are not full, and so more entries than planned. The excess must not trigger
    // the next thinning early.
    this.#held = Math.min(this.#held, this.limits.points * FILL_AFTER_THINNING);
    this.#isThinned = true;
  }
}

/** A series that names its instance and has real times is the same series in whatever file it occurs. */
function isShared({ instance }: Owner, clock: Series['clock']): boolean {
  return instance !== undefined && clock === 'epoch';
}
