/**
 * Reads OpenTelemetry (OTLP) metrics in their JSON encoding into the series store. json.ts feeds the file to
 * `OtlpExport`. Histograms and summaries are stored as Prometheus names them (`_bucket`, `_sum`, `_count`).
 *
 * A resource is the set of attributes that describes the exporting process. Several processes may have the same
 * resource; streams.ts separates their points into one stream for each process.
 */

import { distinct, memoize, memoizeWeakly } from '#common/collections';
import { sumBy } from '#common/counting';
import { elementsOf, type JsonObject, membersOf } from '#common/json';
import { listAndCount } from '#common/shorten';
import { UserError } from '#common/user-error';
import type { Series } from '../series.ts';
import { type JsonFormat, numberOf } from './json.ts';
import { formatLabels, isOwnerKey, type Labels, ownerOf } from './labels.ts';
import { type MetricsFile, type MetricsLoad, NameCache } from './metrics-file.ts';
import type { Track } from './series-store.ts';
import { ExportGauges, MAX_STREAMS, STREAM, Streams } from './streams.ts';
import { parseUnit } from './units.ts';

const TYPES = ['gauge', 'sum', 'histogram', 'exponentialHistogram', 'summary'] as const;
/** Resource attributes that describe the runtime. They neither tell series apart nor help to group them. */
const BOILERPLATE =
  /^(?:telemetry\.|os\.|host\.(?:arch|cpu|ip|mac)|process\.(?:runtime|command|executable\.path|owner))/;
const NO_RECORDED_VALUE = 1;
const NAMES_SHOWN = 3;
/**
 * Exponential buckets are merged down to this scale, since each bucket costs a series. At scale 2, each bound is
 * 19% above the previous bound.
 */
const MAX_SCALE = 2;
/**
 * Metrics that precede their resource wait for it. If more metrics than this wait, they are read without a
 * resource.
 */
const MAX_WAITING = 10_000;
const LISTS = new Map([
  ['resourceMetrics', 'resources'],
  ['scopeMetrics', 'scopes'],
  ['instrumentationLibraryMetrics', 'scopes'],
  ['metrics', 'metrics'],
]);

/** The series of one metric with one set of attributes, by stream, suffix and extra label. */
type Tracks = Map<string, Track | undefined>;

/**
 * The streams of each series are shared by all files of a call, since a process goes on from one file to the next.
 */
const streamsOf = memoizeWeakly((_load: MetricsLoad) => new NameCache<Streams>());

/** Reads one OTLP file. Keys may be in camel case or snake case. */
export class OtlpExport implements JsonFormat {
  readonly #input: MetricsFile;
  readonly #tracks = new NameCache<Tracks>();
  readonly #streams = new Map<Streams, ExportedSeries>();
  readonly #backlog = { points: 0 };
  #gauges = new ExportGauges(this.#backlog);
  #resource: Labels | undefined;
  #resourceKey = '';
  /**
   * Keeps the streams of different origins apart. Empty if the resource names its instance, and so is the same in
   * any file.
   */
  #originKey = '';
  /** Metrics that precede their resource, or have none. */
  #waiting: unknown[] = [];

  constructor(input: MetricsFile) {
    this.#input = input;
  }

  enter(place: string, key: string, isArray: boolean): string | undefined {
    if (place === 'metrics') return undefined;
    if (place === '' && isArray) return 'documents';
    if (isArray) return LISTS.get(key.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase()));
    if (place === '' || place === 'documents') return 'document';
    return place === 'resources' ? 'resource' : place === 'scopes' ? 'scope' : undefined;
  }

  value(place: string, key: string, value: unknown): void {
    if (place === 'resource' && key === 'resource') this.#setResource(value);
    else if (place !== 'metrics') return;
    else if (this.#resource !== undefined) this.#readMetric(membersOf(value));
    else if (this.#waiting.push(value) > MAX_WAITING) this.#setResource({});
  }

  leave(place: string): void {
    if (place !== 'resource') return;
    if (this.#resource === undefined) this.#setResource({});
    this.#resource = undefined;
    this.#gauges.end();
    this.#gauges = new ExportGauges(this.#backlog);
  }

  /** @throws UserError if the file held no data point. */
  end(): void {
    this.#gauges.end();
    const mixed: string[] = [];
    for (const [streams, { key, name }] of this.#streams) {
      streams.flush(this.#backlog);
      if (!streams.areMixed) continue;
      for (const track of this.#tracks.get(key)?.values() ?? [])
        if (track) this.#input.load.store.remove(track);
      mixed.push(name);
    }
    if (mixed.length > 0)
      this.#input.lack(
        `left out ${listAndCount(distinct(mixed), NAMES_SHOWN)}: processes with one resource and start time write different totals; give each a service.instance.id after the fork`,
      );

    if (!this.#input.hasSeries) throw new UserError('the OTLP export has no data points');
  }

  #setResource(resource: unknown): void {
    const attributes = [...attributesOf(membersOf(resource))];
    this.#resource = new Map(attributes.filter(([name]) => !BOILERPLATE.test(name)));
    this.#resourceKey = formatLabels(this.#resource);
    this.#originKey = ownerOf(this.#resource).instance ? '' : `${this.#input.origin.files[0]?.name}\n`;
    for (const metric of this.#waiting.splice(0)) this.#readMetric(membersOf(metric));
  }

  #readMetric(metric: JsonObject): void {
    const { name } = metric;
    const type = TYPES.find((key) => field(metric, key) !== undefined);
    if (typeof name !== 'string' || type === undefined) return;
    const data = membersOf(field(metric, type));
    const temporality = field(data, 'aggregationTemporality');
    const isDelta = temporality === 1 || (typeof temporality === 'string' && /DELTA$|^1$/.test(temporality));
    const isLevel = type === 'gauge' || (type === 'sum' && field(data, 'isMonotonic') !== true);
    const kind = isDelta ? 'delta' : isLevel ? 'gauge' : 'counter';
    for (const point of elementsOf(field(data, 'dataPoints')).map(membersOf)) {
      const timeMs = Math.round(numberOf(field(point, 'timeUnixNano')) / 1000) / 1000;
      if (!(timeMs > 0) || (numberOf(point.flags) & NO_RECORDED_VALUE) !== 0) continue;
      const startMs = Math.round(numberOf(field(point, 'startTimeUnixNano')) / 1000) / 1000;
      const attributes = attributesOf(point);
      const key = name + this.#resourceKey + JSON.stringify([...attributes]);
      const series = { key, name, unitText: metric.unit, resource: this.#resource ?? new Map(), attributes };
      const write = (stream: number): void => {
        const add = this.#adder(series, stream, timeMs, type);
        if (type === 'gauge' || type === 'sum')
          add('', kind, numberOf(field(point, 'asDouble') ?? field(point, 'asInt')));
        else readDistribution(point, kind, add);
        this.#input.load.store.enforceBudget();
      };
      const streams = startMs > 0 ? this.#streamsOf(series) : undefined;
      if (streams === undefined) this.#gauges.add(write);
      else if (isDelta) streams.addDelta({ startMs, timeMs, write });
      else {
        const total = isLevel
          ? undefined
          : numberOf(point.count ?? field(point, 'asDouble') ?? field(point, 'asInt'));
        streams.addCumulative(
          { startMs, timeMs, total, write: this.#gauges.wrapCumulative(write) },
          this.#backlog,
        );
      }
    }
  }

  #streamsOf(series: ExportedSeries): Streams | undefined {
    const key = this.#originKey + series.key;
    const known = streamsOf(this.#input.load);
    const streams = known.get(key) ?? (known.isFull ? undefined : known.set(key, new Streams()));
    if (streams !== undefined) this.#streams.set(streams, series);
    return streams;
  }

  /** Returns a function that stores the values of one data point, and opens their tracks on first use. */
  #adder(
    { key, name, unitText, resource, attributes }: ExportedSeries,
    stream: number,
    timeMs: number,
    type: (typeof TYPES)[number],
  ): Add {
    if (stream >= MAX_STREAMS) {
      this.#input.lack(
        `only ${MAX_STREAMS} processes of a series were read; give each a service.instance.id`,
      );

      return () => {};
    }
    const tracks = this.#tracks.get(key) ?? this.#tracks.set(key, new Map());
    return (suffix, kind, value, label) => {
      const part = `${stream}${suffix} ${label?.[1] ?? ''}`;
      if (!tracks.has(part)) {
        const labeled = label === undefined ? [...attributes] : [...attributes, label];
        if (stream > 0) labeled.push([STREAM, String(stream + 1)]);
        const labels = new Map([...resource, ...labeled]);
        const { instance, group } = ownerOf(labels);
        const owner = instance ?? group;
        const unit = typeof unitText === 'string' && suffix !== '_count' ? parseUnit(unitText) : undefined;
        const shown = new Map(labeled.filter(([attribute]) => !isOwnerKey(attribute)));
        const prefix = owner === undefined ? '' : `${owner}:`;
        // Quantiles do not add up, and each process has exponential buckets of its own.
        const isAdditive = type === 'histogram' || (type !== 'gauge' && label === undefined);
        const names = { metric: name + suffix, labels, prefix, shown };
        tracks.set(part, this.#input.open({ ...names, kind, unit, clock: 'epoch', isAdditive }));
      }
      const track = tracks.get(part);
      if (track !== undefined) this.#input.load.store.add(track, timeMs, value);
    };
  }
}

/** A series as the export names it. */
interface ExportedSeries {
  readonly key: string;
  readonly name: string;
  readonly unitText: unknown;
  readonly resource: Labels;
  readonly attributes: Labels;
}

type Add = (suffix: string, kind: Series['kind'], value: number, label?: readonly [string, string]) => void;

/** Adds a point of a histogram or summary as the series that Prometheus would have for it. */
function readDistribution(point: JsonObject, kind: Series['kind'], add: Add): void {
  // The encoding omits fields that are zero.
  const count = numberOf(point.count ?? 0);
  add('_count', kind, count);
  add('_sum', kind, numberOf(point.sum ?? (count === 0 ? 0 : undefined)));
  const bounds = elementsOf(field(point, 'explicitBounds'));
  let below = 0;
  for (const [i, inBucket] of elementsOf(bounds.length > 0 ? field(point, 'bucketCounts') : []).entries()) {
    below += numberOf(inBucket);
    add('_bucket', kind, below, ['le', i < bounds.length ? String(numberOf(bounds[i])) : '+Inf']);
  }
  if ('positive' in point || 'scale' in point)
    for (const [bound, upTo] of exponentialBuckets(point, count))
      add('_bucket', kind, upTo, ['le', String(bound)]);
  for (const { quantile = 0, value = 0 } of elementsOf(field(point, 'quantileValues')).map(membersOf))
    add('', 'gauge', numberOf(value), ['quantile', String(numberOf(quantile))]);
}

/**
 * Converts an exponential histogram to cumulative counts, at the lower and upper bound of each filled bucket.
 * Bucket `i` ends at `2 ** ((i + 1) / 2 ** scale)`. Fine buckets are merged, so that points of different scales
 * have the same bounds. Negative values count as zero.
 */
function exponentialBuckets(point: JsonObject, count: number): Map<number, number> {
  const positive = membersOf(point.positive);
  const counts = elementsOf(field(positive, 'bucketCounts')).map(numberOf);
  const [scale, offset] = [numberOf(point.scale ?? 0), numberOf(positive.offset ?? 0)];
  const merged = Math.min(scale, MAX_SCALE);
  let below = count - sumBy(counts, (inBucket) => inBucket);
  if (!(below >= 0) || Number.isNaN(scale + offset)) return new Map();
  const upTo = new Map([[0, below]]);
  for (const [i, inBucket] of counts.entries()) {
    if (inBucket === 0) continue;
    const index = Math.floor((offset + i) / 2 ** (scale - merged));
    const [lower, upper] = [2 ** (index / 2 ** merged), 2 ** ((index + 1) / 2 ** merged)];
    upTo.getOrInsert(lower, below);
    below += inBucket;
    upTo.set(upper, below);
  }
  return upTo.set(Infinity, count);
}

const snakeCase = memoize((name: string) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`));

/** A member by its name in camel case or snake case. */
function field(members: JsonObject, name: string): unknown {
  return members[name] ?? members[snakeCase(name)];
}

/** The attributes that have a string, number or boolean. */
function attributesOf({ attributes }: JsonObject): Labels {
  const labels = new Map<string, string>();
  for (const { key, value } of elementsOf(attributes).map(membersOf)) {
    const [content] = Object.values(membersOf(value));
    if (typeof key === 'string' && content !== undefined && content !== '' && typeof content !== 'object')
      labels.set(key, String(content));
  }
  return labels;
}
