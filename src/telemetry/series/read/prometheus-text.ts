/**
 * Reads the Prometheus and OpenMetrics text formats into the series store, for read-metrics.ts.
 *
 * A scrape is one dump of a `/metrics` endpoint. A file may hold one scrape or several. A sample without a
 * timestamp gets the time of its scrape, which comes from a comment, the file name, the file's modification time or
 * an earlier sample. If there is no such time, the scrapes are numbered.
 */

import { BACKSLASH, CLOSE_BRACE, HASH, OPEN_BRACE, QUOTE, SPACE, skipSpaces } from '#common/chars';
import { fileTail } from '#formats/logs/parsers/probe/file-ends';
import { epochToMs } from '#formats/logs/times/epoch';
import { TimestampParser } from '#formats/logs/times/timestamp-parser';
import type { Series } from '../series.ts';
import type { SeriesIdentity } from './identity.ts';
import { parseSelector } from './labels.ts';
import { type MetricsFile, NameCache } from './metrics-file.ts';
import { plainNumber } from './numbers.ts';
import { type Origin, timeInName } from './origins.ts';
import type { Track } from './series-store.ts';
import { parseUnit, unitOfName } from './units.ts';

const METADATA = /^#\s*(TYPE|UNIT|HELP)\s+("[^"]*"|\S+)\s*(\S*)/;
const METRIC_NAME = /^[a-zA-Z_:][\w:.]*$/;
const SUFFIX = /_(?:total|bucket|sum|count|created)$/;
const SPECIAL_VALUE = /^[+-]?(?:nan|inf(?:inity)?)$/i;
/**
 * Modification times serve as scrape times only if each file is at least this much newer than the previous file.
 * Files written 1 s apart were scraped, and files written 10 ms apart were copied.
 */
const MIN_SCRAPE_INTERVAL_MS = 900;
const MAX_FAMILIES = 100_000;

/** What is known about one `name{labels}` text, so that the text is parsed only once. */
interface ScrapedName {
  clock: Series['clock'];
  track: Track | undefined;
  /** The number of the last scrape in which the series occurred without a timestamp. */
  scrape: number;
}

/** What the files of one origin (files that continue each other) share. */
interface Scrapes {
  count: number;
  hasModificationTimes: boolean;
  readonly entries: NameCache<ScrapedName>;
  readonly types: Map<string, string>;
  readonly units: Map<string, string>;
}

const scrapesByOrigin = new WeakMap<Origin, Scrapes>();

/** Reads one file. */
export async function readPrometheusText(input: MetricsFile): Promise<void> {
  const reader = new ExpositionReader(input);
  await input.readLines((text, line, isUnterminated) => reader.read(text.trim(), line, isUnterminated));
}

/** What the naming conventions say about a metric without a declared type. */
export function kindOfName(metric: string): Series['kind'] {
  return /_(?:total|bucket)$/.test(metric) ? 'counter' : 'unknown';
}

function scrapesOf(origin: Origin): Scrapes {
  const { files } = origin;
  const scrapes = scrapesByOrigin.getOrInsertComputed(origin, () => ({
    count: 0,
    hasModificationTimes:
      files.length > 1 &&
      files.every(
        (file, i) => file.modifiedMs - (files[i - 1]?.modifiedMs ?? -Infinity) >= MIN_SCRAPE_INTERVAL_MS,
      ),
    entries: new NameCache<ScrapedName>(),
    types: new Map(),
    units: new Map(),
  }));
  return scrapes;
}

class ExpositionReader {
  readonly #input: MetricsFile;
  readonly #scrapes: Scrapes;
  readonly #timestamps: TimestampParser;
  /** The time of the current scrape, for samples without a timestamp, and the source of that time. */
  #scrapeMs: number | undefined;
  #timeSource: 'name' | 'modification' | 'comment' | 'sample' | undefined;
  #isOpenMetrics: boolean | undefined;

  #hadTimestamp = false;
  #isTimeExplained = false;

  constructor(input: MetricsFile) {
    const { file, origin, load } = input;
    this.#input = input;
    this.#scrapes = scrapesOf(origin);
    this.#scrapes.count++;
    this.#timestamps = new TimestampParser({ timezone: load.timezone, latestMs: file.modifiedMs });
    this.#scrapeMs = timeInName(file.name, load.timezone);
    if (this.#scrapeMs !== undefined) this.#timeSource = 'name';
    else if (this.#scrapes.hasModificationTimes)
      [this.#scrapeMs, this.#timeSource] = [file.modifiedMs, 'modification'];
  }

  read(text: string, line: number, isUnterminated: boolean): void {
    if (text === '') return;
    if (text.charCodeAt(0) === HASH) this.#readComment(text);
    else if (!this.#readSample(text, isUnterminated) && !this.#readTime(text, 0))
      this.#input.tally('line', 'skipped: expected name{labels} value [timestamp]', line, text);
  }

  #readComment(text: string): void {
    const [, keyword, name = '', value = ''] = METADATA.exec(text) ?? [];
    const { types, units } = this.#scrapes;
    if (keyword === undefined) {
      // `# 2026-11-02T10:00:00Z`, `# scraped at 1793613600`
      for (const { index } of text.slice(0, 48).matchAll(/(?<=[\s#=])\w/g))
        if (this.#readTime(text, index)) break;
    } else if (keyword !== 'HELP' && types.size + units.size < MAX_FAMILIES)
      (keyword === 'TYPE' ? types : units).set(name.replaceAll('"', ''), value.toLowerCase());
  }

  /** If the line from `at` to its end is a time, starts a new scrape at that time and returns true. */
  #readTime(text: string, at: number): boolean {
    if (!this.#timestamps.readAt(text, at) || /\w/.test(text.slice(this.#timestamps.end))) return false;
    [this.#scrapeMs, this.#timeSource] = [this.#timestamps.ms, 'comment'];
    this.#scrapes.count++;
    return true;
  }

  /** Stores the sample on a line. Returns false if the line is not a sample. */
  #readSample(text: string, isUnterminated: boolean): boolean {
    const nameEnd = endOfName(text);
    const valueStart = skipSpaces(text, nameEnd);
    const valueEnd = endOfWord(text, valueStart);
    const value = plainNumber(text.slice(valueStart, valueEnd));
    if (Number.isNaN(value) && !SPECIAL_VALUE.test(text.slice(valueStart, valueEnd))) return false;
    const stampStart = skipSpaces(text, valueEnd);
    // An exemplar follows a hash.
    const hasStamp = stampStart < text.length && text.charCodeAt(stampStart) !== HASH;
    const stamp = hasStamp ? plainNumber(text.slice(stampStart, endOfWord(text, stampStart))) : 0;
    if (!Number.isFinite(stamp)) return false;
    const epochMs = hasStamp ? epochToMs(stamp) : this.#scrapeMs;
    const isCut = isUnterminated && this.#hadTimestamp && (!hasStamp || epochMs === undefined);
    if (isCut) return false;
    const clock = epochMs !== undefined ? 'epoch' : hasStamp ? 'elapsed' : 'rows';
    const entry = this.#entryOf(text.slice(0, nameEnd), clock);
    if (entry === undefined) return false;
    this.#hadTimestamp = hasStamp && clock === 'epoch';
    if (!hasStamp) this.#countScrape(entry);
    else if (epochMs !== undefined && (this.#timeSource ?? 'sample') === 'sample') {
      this.#scrapeMs = epochMs;
      this.#timeSource = 'sample';
    }
    const { store } = this.#input.load;
    this.#input.hasSeries = true;
    if (entry.track === undefined) return true;
    store.add(entry.track, epochMs ?? (hasStamp ? this.#elapsedMs(stamp) : this.#scrapes.count), value);
    store.enforceBudget();
    return true;
  }

  /** A series that occurs again starts the next scrape. */
  #countScrape(entry: ScrapedName): void {
    if (entry.scrape === this.#scrapes.count) this.#scrapes.count++;
    entry.scrape = this.#scrapes.count;
    if (this.#isTimeExplained) return;
    this.#isTimeExplained = true;
    if (this.#timeSource === 'modification')
      this.#input.warn('no timestamps; the modification time of each file was used');
    else if (this.#timeSource === undefined)
      this.#input.warn(
        'no timestamps, so scrapes are numbered in order. For times and rates, put the time in the file name or in a comment before each scrape (# 2026-11-02T10:00:00Z)',
      );
  }

  /** A timestamp too small for a date is in seconds in OpenMetrics, and in milliseconds otherwise. */
  #elapsedMs(stamp: number): number {
    this.#isOpenMetrics ??= /^# EOF\s*$/m.test(fileTail(this.#input.file).slice(-64));
    return this.#isOpenMetrics ? stamp * 1000 : stamp;
  }

  /** Looks up or opens the series of a `name{labels}` text. Returns undefined if the name is malformed. */
  #entryOf(text: string, clock: Series['clock']): ScrapedName | undefined {
    const { entries } = this.#scrapes;
    const known = entries.get(text);
    if (known?.clock === clock) return known;
    const { name, labels } = parseSelector(text);
    if (!METRIC_NAME.test(name) && !(text.startsWith('{') && name !== '' && name !== text)) return undefined;
    const identity = this.#describe(name, labels, clock);
    const track = identity && this.#input.open(identity);
    return entries.set(text, { clock, track, scrape: 0 });
  }

  /**
   * The identity of a series. Undefined for the creation time of a counter (`_created`), which measures nothing.
   */
  #describe(
    metric: string,
    labels: SeriesIdentity['labels'],
    clock: Series['clock'],
  ): SeriesIdentity | undefined {
    const { types, units } = this.#scrapes;
    const family = types.has(metric) ? metric : metric.replace(SUFFIX, '');
    const type = types.get(family);
    if (metric.endsWith('_created') && (family === metric ? types.has(`${metric.slice(0, -8)}_total`) : type))
      return undefined;
    const isCumulative =
      type === 'counter' || type === 'histogram' || (type === 'summary' && !labels.has('quantile'));
    const isUntyped = type === undefined || type === 'untyped' || type === 'unknown';
    const kind = isCumulative ? 'counter' : isUntyped ? kindOfName(metric) : 'gauge';
    const unit = metric.endsWith('_count')
      ? undefined
      : (parseUnit(units.get(family) ?? '') ?? unitOfName(metric));
    return { metric, labels, prefix: '', shown: labels, kind, unit, clock };
  }
}

/** The end of the metric name and its labels. */
function endOfName(text: string): number {
  let at = 0;
  for (let code = text.charCodeAt(0); code > SPACE && code !== OPEN_BRACE;) code = text.charCodeAt(++at);
  const brace = skipSpaces(text, at);
  if (text.charCodeAt(brace) !== OPEN_BRACE) return at;
  let isQuoted = false;
  for (at = brace + 1; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) isQuoted = !isQuoted;
    else if (code === BACKSLASH) at++;
    else if (code === CLOSE_BRACE && !isQuoted) return at + 1;
  }
  return text.length;
}

function endOfWord(text: string, from: number): number {
  let at = from;
  while (at < text.length && text.charCodeAt(at) > SPACE) at++;
  return at;
}
