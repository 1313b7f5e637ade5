/**
 * Groups the input files into origins by their names, for `readMetricsFiles`. An origin is a group of files whose
 * names differ only by a time or a sequence number, such as `web-2026-11-02.csv` and `web-2026-11-03.csv`. The
 * files of an origin continue each other. Different origins may be different nodes, which assemble.ts decides.
 */

import type { LogFile } from '#formats/logs/event';
import { epochTextToMs } from '#formats/logs/times/epoch';
import { localClock } from '#formats/logs/times/zones';
import { isNodeName } from './labels.ts';

/** A group of files that continue each other. */
export interface Origin {
  /** The name of the node, if the origin turns out to be one of several nodes. */
  readonly name: string;
  /** The file name without times and filler words, used as the name of a metric that has no other name. */
  readonly title: string;
  readonly files: readonly LogFile[];
  /**
   * The wider group of files whose names are equal but for a last number: `run-1.csv`, `run-2.csv`. assemble.ts
   * uses the wider group as the origin if the files follow each other in time.
   */
  readonly whole?: Origin | undefined;
}

const EXTENSIONS = /(?:\.(?:csv|tsv|txt|prom|om|metrics|json|jsonl|ndjson|out|log|gz|zst|bz2|xz)){1,3}$/i;
const DATE_TIME =
  /(?<!\d)(20\d\d)[-_.]?(0[1-9]|1[0-2])[-_.]?([0-3]\d)(?:[T_ -]?([0-2]\d)[-_:.h]?([0-5]\d)(?:[-_:.m]?([0-5]\d))?(Z)?)?(?!\d)/;
const EPOCH = /(?<!\d)1\d{9}(?:\d{3}){0,3}(?!\d)/;
const SEQUENCE = /(?<![a-z])(?:scrape|snapshot|snap|sample|dump|part|chunk|page|day|hour|t)[-_ ]?\d+/gi;
/**
 * Prometheus scrapes often have no timestamps, so a bare number in the file name (`metrics-3`) is taken for a
 * sequence number.
 */
const SCRAPE_SEQUENCE = /(?:^|(?<=\/)|(?<![a-z])(?:metrics?|prom|m|s)[-_.]?|[-_.](?=0\d\d))\d+$/i;
const ROTATION = /(\.[a-z]{2,7})\.\d{1,4}(?=(?:\.[a-z\d]{2,3})?$)/i;
const LAST_NUMBER = /[-_. ]\(?\d{1,6}\)?$/;
const SCRAPE_FILE = /\.(?:prom|om|metrics|txt)(?:\.|$)|^[^.]*$/i;
/** Words that say nothing about the node or the metric. Grafana appends `data` and the name of a transformation. */
const FILLER =
  /(?<![a-z\d])(?:grafana(?=_data_export)|metrics?|stats|export|scrapes?|data(?:-as-[a-z]{1,24})?)(?![a-z\d])/gi;

/** Groups files by origin, each group in the natural order of its names. */
export function findOrigins(files: readonly LogFile[]): Origin[] {
  const { compare } = new Intl.Collator('en', { numeric: true });
  const sorted = files.toSorted((a, b) => compare(a.name, b.name));
  const wholes = originsBy(sorted, withoutLastNumber);
  const wholeOf = new Map(wholes.flatMap((whole) => whole.files.map((file) => [file, whole])));
  return originsBy(sorted, withoutSequence).map((origin) => ({
    ...origin,
    whole: origin.files[0] && wholeOf.get(origin.files[0]),
  }));
}

/**
 * Groups files by `pathOf` their names. A group is named after its file if that name is unique, else after its
 * folder, else after its whole path.
 */
function originsBy(files: readonly LogFile[], pathOf: (name: string) => string): Origin[] {
  const groups = [...Map.groupBy(files, ({ name }) => pathOf(name))].map(([path, members]) => {
    const parts = path.split('/').map((part) => tidy(part.replace(FILLER, '')));
    const meaningful = parts.filter((part) => part !== '');
    return {
      path,
      members,
      title: parts.at(-1) || 'value',
      short: meaningful.at(-1) ?? tidy(path),
      meaningful,
    };
  });
  const byShort = Map.groupBy(groups, ({ short }) => short);
  const byFolder = Map.groupBy(groups, ({ short, meaningful }) => `${meaningful.at(-2)}/${short}`);
  return groups.map(({ path, members, title, short, meaningful }) => {
    const folder = meaningful.at(-2);
    const isShortUnique = short !== '' && byShort.get(short)?.length === 1;
    const isFolderUnique = byFolder.get(`${folder}/${short}`)?.length === 1;
    const name = isShortUnique ? short : (isFolderUnique && folder) || tidy(path) || (members[0]?.name ?? '');
    return { name, title, files: members };
  });
}

function withoutSequence(name: string): string {
  const stem = name
    .replace(EXTENSIONS, '')
    .split('/')
    .map((part) => part.replace(DATE_TIME, '').replace(EPOCH, '').replace(SEQUENCE, ''))
    .join('/');
  return SCRAPE_FILE.test(name) ? stem.replace(SCRAPE_SEQUENCE, '') : stem;
}

/**
 * Removes the number of a rotated file (`a.csv.1`), a part (`a-2.csv`) or a repeated download (`a (1).csv`). The
 * number of a node (`node-2.csv`) stays.
 */
function withoutLastNumber(name: string): string {
  const unrotated = name.replace(ROTATION, '$1');
  const stem = withoutSequence(unrotated);
  return unrotated !== name || isNodeName(stem.slice(stem.lastIndexOf('/') + 1))
    ? stem
    : stem.replace(LAST_NUMBER, '');
}

function tidy(part: string): string {
  return part.replace(/([-_. ])[-_. ]+/g, '$1').replace(/^[-_. /]|[-_. /]$/g, '');
}

/** The time in a file name or a comment: a date with a time of day, or an epoch number. */
export function timeInName(name: string, timezone: string): number | undefined {
  const [, year, month, day, hour, minute, second = '0', utc] = DATE_TIME.exec(name) ?? [];
  if (hour === undefined) return epochTextToMs(EPOCH.exec(name)?.[0] ?? '');
  const ms = Date.UTC(
    Number(year),
    Number(month) - 1,
    Number(day),
    Number(hour),
    Number(minute),
    Number(second),
  );
  return utc === undefined ? localClock(timezone).toUtc(ms, 0) : ms;
}
