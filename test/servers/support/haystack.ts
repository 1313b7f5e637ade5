// Hides a recorded incident in hours of healthy logs, of its own nodes and of an unrelated shop.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventsOfText } from '#formats/logs/text-events';
import type { LogRow } from './clickhouse.ts';

const ARCHIVE = fileURLToPath(new URL('../../../eval/recordings/subset.tar.gz', import.meta.url));
/** This much time before the fault is repeated. */
const PERIOD_MS = 10_000;
const MARGIN_MS = 1_000;
/** A template is routine if it occurs this often, and also after the fault. */
const MIN_ROUTINE = 4;
/** Trace ids, and the last part of a UUID. */
const ID = /\b[0-9a-f]{32}\b|(?<=-[0-9a-f]{4}-)[0-9a-f]{12}\b/g;

interface LogRecord {
  timeMs: number;
  lines: string[];
}

export interface Recording {
  folder: string;
  faultMs: number;
  modifiedMs: number;
  /** By node. */
  logs: Map<string, LogRecord[]>;
}

/** Unpacks the recordings into a folder and returns their names in order. */
export function unpackRecordings(folder: string): string[] {
  execFileSync('tar', ['xzf', ARCHIVE, '-C', folder]);
  return readdirSync(folder).sort();
}

/** Undefined unless it has one fault, and one timed log for each node. */
export function readRecording(root: string): Recording | undefined {
  const truth = JSON.parse(readFileSync(join(root, 'truth.json'), 'utf8'));
  const folder = join(root, 'logs');
  const files = readdirSync(folder);
  if (truth.pattern === 'none' || !truth.start || !files.every((file) => file.endsWith('.log')))
    return undefined;
  const logs = new Map<string, LogRecord[]>();
  const modifiedMs = statSync(join(folder, files[0])).mtimeMs;
  for (const file of files) {
    const text = readFileSync(join(folder, file), 'utf8');
    const lines = text.replace(/\n$/, '').split('\n');
    const timed = eventsOfText(text, { nowMs: modifiedMs }).events.filter(
      ({ timeMs }) => timeMs !== undefined,
    );
    if (timed.length === 0) return undefined;
    const records = timed.map(({ line, timeMs }, i) => ({
      timeMs: timeMs as number,
      lines: lines.slice(i === 0 ? 0 : line - 1, (timed[i + 1]?.line ?? lines.length + 1) - 1),
    }));
    logs.set(file.slice(0, -'.log'.length), records);
  }
  return { folder, faultMs: Date.parse(truth.start), modifiedMs, logs };
}

const clockOf = (timeMs: number): string => new Date(timeMs).toISOString().slice(11, 19);
const templateOf = ({ lines }: LogRecord): string => lines.join('\n').replace(/[\w.-]*\d[\w.-]*/g, '0');

/**
 * Moves the start of a recording back, and fills the time with its routine records from just before the fault.
 * Undefined if that would cross midnight, or if a record does not state its time of day in UTC.
 */
export function lengthen(recording: Recording, byMs: number): Recording | undefined {
  const cutMs = recording.faultMs - MARGIN_MS;
  const logs = new Map<string, LogRecord[]>();
  for (const [node, records] of recording.logs) {
    const split = records.findLastIndex(({ timeMs }) => timeMs < cutMs) + 1;
    const [early, late] = [records.slice(0, split), records.slice(split)];
    const canMove = ({ timeMs, lines }: LogRecord) =>
      timeMs % 86_400_000 >= byMs && lines.some((line) => line.includes(clockOf(timeMs)));
    if (!early.every(canMove)) return undefined;
    const all = records.map(templateOf);
    const isRoutine = (template: string) =>
      all.includes(template, split) && all.filter((other) => other === template).length >= MIN_ROUTINE;
    const routine = early.filter((record, i) => record.timeMs >= cutMs - PERIOD_MS && isRoutine(all[i]));
    const longer = early.map((record) => moveBack(record, byMs, 0));
    for (let backMs = byMs - PERIOD_MS, round = 1; backMs >= 0; backMs -= PERIOD_MS, round++)
      for (const record of routine) longer.push(moveBack(record, backMs, round));
    logs.set(node, [...longer, ...late]);
  }
  return { ...recording, logs };
}

/** Each round has its own hexadecimal ids, the same on all nodes. */
function moveBack({ timeMs, lines }: LogRecord, byMs: number, round: number): LogRecord {
  const move = (line: string) => line.replaceAll(clockOf(timeMs), clockOf(timeMs - byMs));
  const rename = (id: string) =>
    `${id.slice(0, -4)}${((Number.parseInt(id.slice(-4), 16) + round) % 65536).toString(16).padStart(4, '0')}`;
  return {
    timeMs: timeMs - byMs,
    lines: lines.map((line) => move(line).replace(ID, rename)),
  };
}

/** The part of a recording before its fault. */
export function healthyPart(recording: Recording): Recording {
  const before = (records: LogRecord[]) =>
    records.filter(({ timeMs }) => timeMs < recording.faultMs - MARGIN_MS);
  return {
    ...recording,
    logs: new Map([...recording.logs].map(([node, records]) => [node, before(records)])),
  };
}

/** Writes one file for each node, and returns the folder. */
export function writeRecording({ logs, modifiedMs }: Recording, folder: string): string {
  mkdirSync(folder, { recursive: true });
  for (const [node, records] of logs) {
    const path = join(folder, `${node}.log`);
    writeFileSync(path, records.map(({ lines }) => `${lines.join('\n')}\n`).join(''));
    utimesSync(path, modifiedMs / 1000, modifiedMs / 1000);
  }
  return folder;
}

/** One row for each line, as a collector stores them, and the times of the first and the last. */
export function rowsOf({ logs }: Recording): { rows: LogRow[]; sinceMs: number; untilMs: number } {
  const rows: LogRow[] = [];
  for (const [node, records] of logs) {
    let timeNs = 0n;
    for (const { timeMs, lines } of records) {
      for (const text of lines) {
        const own = BigInt(Math.floor(timeMs)) * 1_000_000n;
        timeNs = own > timeNs ? own : timeNs + 1n;
        rows.push({ node, timeNs, text });
      }
    }
  }
  rows.sort((a, b) => Number(a.timeNs - b.timeNs));
  const ms = (row: LogRow | undefined) => Number((row?.timeNs ?? 0n) / 1_000_000n);
  return { rows, sinceMs: ms(rows[0]), untilMs: ms(rows.at(-1)) + 1 };
}

/** Just under the mean length of a message of `shopRows`. @public for the benchmark */
export const SHOP_ROW_BYTES = 183;

/**
 * SQL for the rows of a healthy shop of 16 nodes, with the columns `timestamp`, `node`, `level` and `message`. Its 13
 * templates range from a third of all rows to a few an hour, and include a steady warning and some failed requests.
 * @param shard 0 or 1, for every other row; by default all rows
 */
export function shopRows(sinceMs: number, untilMs: number, count: number, shard?: number): string {
  const n = shard === undefined ? 'number' : `(number * 2 + ${shard})`;
  const random = (salt: number, below: number) => `intHash64(${n} * 8 + ${salt}) % ${below}`;
  const text = (salt: number, below: number, from = 0) => `toString(${from} + ${random(salt, below)})`;
  const id = (salt: number) => `lower(hex(bitOr(intHash64(${n} * 8 + ${salt}), 0x1000000000000000)))`;
  const templates: [number, string][] = [
    [33_000, `'request served method=GET path=/api/v2/products/' || a || ' status=200'`],
    [50_000, `'request served method=POST path=/api/v2/carts/' || a || '/items status=201'`],
    [50_400, `'request served method=GET path=/api/v2/products/' || a || ' status=404'`],
    [65_000, `'cache hit key=product:' || a || ' store=local'`],
    [72_000, `'cache miss key=product:' || a || ' store=local, loading from the catalog'`],
    [84_000, `'query finished table=inventory statement=select_stock sku=' || a`],
    [91_000, `'price calculated currency=EUR rules=standard basket=' || a`],
    [96_000, `'session refreshed scope=storefront account=' || a`],
    [99_000, `'recommendations ranked model=popular candidates=' || a`],
    [99_800, `'search index segment merged documents=' || a`],
    [99_990, `'deprecated parameter sort_by used by client=' || a`],
    [99_999, `'feature flags reloaded count=' || a`],
  ];
  const cases = templates.map(([below, sql]) => `kind < ${below}, ${sql}`).join(', ');
  const stepNs = Math.floor(((untilMs - sinceMs) * 1e6) / count);
  return `SELECT timestamp, node, level, message FROM (SELECT
    toUInt64(${BigInt(sinceMs) * 1_000_000n} + ${n} * ${stepNs}) AS timestamp,
    ['storefront', 'basket', 'pricing', 'search'][1 + ${random(0, 4)}] || '-' || ${text(1, 4, 1)} AS node,
    ${random(2, 100_000)} AS kind, ${text(3, 90_000, 10_000)} AS a,
    if(kind >= 99800 AND kind < 99990, 'WARN', 'INFO') AS level,
    multiIf(${cases}, 'report exported rows=' || a) || ' duration_ms=' || ${text(4, 30, 5)} || ' trace_id=' || ${id(5)} ||
      ${id(6)} || ' span_id=' || ${id(7)} || ' region=eu-central tenant=retail channel=web' AS message
    FROM numbers(${shard === undefined ? count : Math.ceil(count / 2)}))`;
}
