/**
 * Knows the columns of common tools (sar, top, vmstat, docker stats, JMeter and others) whose cells alone would
 * mislead. For example, vmstat's `id` is idle time, and docker's `NET I/O` holds two counters. layout.ts applies
 * these rules to printed text, CSV and JSON before columns.ts infers the remaining roles.
 *
 * A field is a column after the rules are applied. A column of pairs, such as `320MiB / 2GiB`, gives two fields.
 */

import { isNodeName, isOwnerKey, normalKey } from '../labels.ts';
import { isMissing, splitPair } from '../numbers.ts';

type Rows = readonly (readonly string[])[];

/**
 * Columns to ignore, as neither measurements nor labels. An entry applies to a table that has all the columns in
 * `beside`.
 */
const BOOKKEEPING: readonly { beside: readonly string[]; columns: RegExp }[] = [
  // sadf
  { beside: ['hostname', 'timestamp'], columns: /^interval$/ },
  // InfluxDB's annotated CSV
  { beside: ['_time', 'result'], columns: /^table$/ },
  // JMeter; `success` carries the outcome.
  {
    beside: ['elapsed', 'success', 'responsecode'],
    columns: /^(?:threadname|datatype|response(?:code|message)|failuremessage)$/,
  },
  // pidstat, ps and top; `CPU` is the number of the last processor.
  { beside: ['%cpu', 'command'], columns: /^(?:cpu|pr|ni|s|stat|tty|start|time\+)$/ },
  { beside: ['command'], columns: /^(?:uid|ppid)$/ },
];
const SIZE_NAME =
  /^[rwd]?x?kb|^txkb|^mb|req_sz$|^(?:size|used|avail(?:able)?|free|total|shared|buff\/cache|virt|res|shr|rss|vsz|vsize)$/;
const SHORT_SIZE = /^([\d.,]{1,20})([kmgtp]?)$/i;

/**
 * How to read one field: the index of its source column (`from`), its role if a convention fixes that, and any
 * rewriting of its cells.
 */
export interface ColumnRule {
  readonly name: string;
  readonly from: number;
  readonly role?: 'label' | 'value' | 'counter' | 'ignored' | 'instance' | undefined;
  readonly rewrite?: (cell: string) => string;
}

/** A field for each column, followed by the second parts of pairs. */
export function findFields(
  names: readonly string[],
  sample: Rows,
  isNeeded: (name: string) => boolean,
): ColumnRule[] {
  const keys = names.map(normalKey);
  const has = new Set(keys);
  const bookkeeping = BOOKKEEPING.filter(({ beside }) => beside.every((key) => has.has(key)));
  const seconds: ColumnRule[] = [];
  const fields = names.map((name, from): ColumnRule => {
    const key = keys[from] ?? '';
    const cells = sample
      .slice(0, 100)
      .map((row) => row[from] ?? '')
      .filter((cell) => !isMissing(cell));
    const all = (pattern: RegExp): boolean => cells.length > 0 && cells.every((cell) => pattern.test(cell));
    const isCpuTime = key === 'time' && has.has('command') && from > keys.indexOf('pid') && has.has('pid');
    const isContainerId =
      has.has('name') && /^(?:container|id|container_id)$/.test(key) && all(/^[\da-f]{12,64}$/);
    if (
      !isNeeded(name) &&
      (isCpuTime || isContainerId || bookkeeping.some(({ columns }) => columns.test(key)))
    )
      return { name, from, role: 'ignored', rewrite: () => '' };
    if (cells.filter(splitPair).length * 2 > cells.length) {
      const [first, second] = pairFields(name, from);
      seconds.push(second);
      return first;
    }
    if (key === 'name' && namesInstances(keys, cells)) return { name, from, role: 'instance' };
    if (key === 'row' && all(/:$/))
      return { name, from, role: 'label', rewrite: (cell) => cell.replace(/:$/, '') };
    if (
      key === 'cpu' &&
      all(/^(?:-1|all|\d+)$/) &&
      /^%use?r$|_usr$|load_user$|^total\/s$|^mhz$/.test(keys[from + 1] ?? '')
    )
      return { name, from, role: 'label', rewrite: (cell) => (cell === '-1' ? 'all' : cell) };
    if (has.has('command') && /^(?:pid|tid|tgid|command)$/.test(key)) return { name, from, role: 'label' };
    if (/^(?:row|dev|device|iface|filesystem|mounted_on|namespace)$/.test(key) && all(/^\D/))
      return { name, from, role: 'label' };
    // A column that starts with `all` or `sum` lists numbered things, such as interrupts, below their total.
    if (/^(?:all|sum)$/.test(cells[0] ?? '')) return { name, from, role: 'label' };
    // vmstat's idle time.
    if (key === 'id' && has.has('sy')) return { name, from, role: 'value' };
    if (key === 'success' && has.has('responsecode') && all(/^(?:true|false)$/i))
      return { name, from, rewrite: (cell) => cell.replace(/^true$/i, '1').replace(/^false$/i, '0') };
    return { name, from };
  });
  return [...fields, ...seconds];
}

/** Whether a column `name` lists pods or containers, as opposed to metrics, requests or the containers of one pod. */
function namesInstances(keys: readonly string[], cells: readonly string[]): boolean {
  if (keys.some((key) => /value$/.test(key) || (isOwnerKey(key) && key !== 'container'))) return false;
  return keys.some((key) => /(?:^|_)(?:cpu|mem)/.test(key)) || (cells.length > 0 && cells.every(isNodeName));
}

/**
 * The two fields of a column of pairs. `NET I/O` holds two running totals, and `MEM USAGE / LIMIT` an amount and
 * its limit.
 */
function pairFields(name: string, from: number): [ColumnRule, ColumnRule] {
  const isTraffic = /I\/?O$|(?:^|[_ ]|net|block)i\/?o$/.test(name);
  const [left = name, right] = name.split(' / ');
  const second =
    right === undefined
      ? `${name} ${/mem|us(?:age|ed)/i.test(name) ? 'limit' : '#2'}`
      : left.slice(0, left.lastIndexOf(' ') + 1) + right;
  const part = (side: 0 | 1, title: string): ColumnRule => ({
    name: title,
    from,
    role: isTraffic ? 'counter' : undefined,
    rewrite: (cell) => splitPair(cell)?.[side] ?? (side === 0 ? cell : ''),
  });
  return isTraffic ? [part(0, `${name} in`), part(1, `${name} out`)] : [part(0, left), part(1, second)];
}

/** The cells of a row by field. */
export function applyFields(fields: readonly ColumnRule[], cells: readonly string[]): string[] {
  return fields.map(({ from, rewrite }) =>
    rewrite ? rewrite(cells[from]?.trim() ?? '') : (cells[from] ?? ''),
  );
}

/** Returns a function that spells out sizes as system tools shorten them: `23G` is 23 GiB, and `top` counts in KiB. */
export function sizeSpeller(names: readonly string[]): (cells: string[]) => void {
  const sizes = [...names.map(normalKey).entries()].filter(([, key]) => SIZE_NAME.test(key));
  const plain = names.includes('VIRT') ? 'K' : '';
  return (cells) => {
    for (const [column, key] of sizes) {
      const [, number, letter = ''] = SHORT_SIZE.exec(cells[column] ?? '') ?? [];
      if (number !== undefined && (letter || plain))
        cells[column] = `${number}${letter.toUpperCase() || plain}iB${key.endsWith('/s') ? '/s' : ''}`;
    }
  };
}

/** Whether the first report in a table averages the time since boot, as those of vmstat and iostat do. */
export function startsSinceBoot(names: readonly string[]): boolean {
  const has = (name: string): boolean => names.includes(name);
  const isDisk = has('Device') && names.some((name) => /^(?:tps|[rwdf]\/s)$/.test(name));
  return (
    has('swpd') ||
    isDisk ||
    has('disk_device') ||
    has('avg-cpu.user') ||
    (names[0] === '%user' && has('%iowait'))
  );
}
