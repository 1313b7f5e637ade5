/**
 * Recognizes units in cells (`12 ms`), headers (`latency (ms)`) and metric names (`sent_bytes_total`), and converts
 * between them. The readers use this to keep each series in one unit, and the metrics analysis to find the unit of
 * a series.
 */

import { SIZE_UNITS, TIME_UNITS } from '#common/units';

/** A unit, with its size in the base unit of its dimension. */
export interface Unit {
  readonly name: string;
  /** The name of the base unit. Units with the same base can be converted. */
  readonly base: string;
  readonly factor: number;
}

const UNITS = new Map<string, Unit>();

/** Registers a unit under each of its space-separated spellings. The first spelling is the name. */
function define(base: string, factor: number, spellings: string): void {
  const names = spellings.split(' ');
  for (const spelling of names) UNITS.set(spelling, { name: names[0] ?? '', base, factor });
}

function alias(name: string, spellings: string): void {
  const unit = UNITS.get(name);
  if (unit) for (const spelling of spellings.split(' ')) UNITS.set(spelling, unit);
}

for (const [factor, spellings] of TIME_UNITS) define('ms', factor, spellings);
for (const [factor, spellings] of SIZE_UNITS) define('bytes', factor, spellings);
define('%', 1, '% percent pct');
define('bytes', 1 / 8, 'bits b bit');
for (const [i, prefix] of ['k', 'M', 'G', 'T', 'P'].entries()) {
  const [upper, lower] = [prefix.toUpperCase(), prefix.toLowerCase()];
  // OpenTelemetry writes `By` for a byte.
  alias(`${prefix}B`, `${prefix}By ${lower}b`);
  alias(`${upper}iB`, `${upper}iBy ${lower}ib`);
  define('bytes', 1000 ** (i + 1) / 8, `${prefix}bit ${lower}bit`);
  define('bytes/s', 1000 ** (i + 1) / 8, `${prefix}bit/s ${prefix}b/s ${prefix}bps ${lower}bps`);
}
alias('bytes', 'By');

/** The abbreviations that dashboards use for large counts. */
const MULTIPLIERS = new Map([
  ['k', 1e3],
  ['K', 1e3],
  ['M', 1e6],
  ['Mil', 1e6],
  ['G', 1e9],
  ['Bil', 1e9],
]);
const OTHER_UNIT = /^(?:[\p{L}°$€£]{1,12}(?:\/\p{L}{1,7})?|\/\p{L}{1,7})$/u;

/** A unit of time, size, throughput or percent. */
export function knownUnit(text: string): Unit | undefined {
  const unit = UNITS.get(text) ?? UNITS.get(text.toLowerCase());
  if (unit !== undefined || !/\/(?:s|Second)$/.test(text)) return unit;
  const amount = text.slice(0, text.lastIndexOf('/'));
  const size = UNITS.get(amount) ?? UNITS.get(amount.toLowerCase());
  return size?.base === 'bytes'
    ? { name: `${size.name}/s`, base: 'bytes/s', factor: size.factor }
    : undefined;
}

/** Any word that can be a unit, such as `req/s` or `K req/s`. A multiplier alone has the base ''. */
export function parseUnit(text: string): Unit | undefined {
  const known = knownUnit(text);
  if (known !== undefined || text === 'None' || text === 'Count') return known;
  const [first = '', rest = '', more] = text.split(' ', 3);
  const factor = MULTIPLIERS.get(first);
  if (factor !== undefined && more === undefined && (rest === '' || OTHER_UNIT.test(rest)))
    return { name: text, base: rest, factor };
  return OTHER_UNIT.test(text) ? { name: text, base: text, factor: 1 } : undefined;
}

export function baseUnit({ base }: Unit): Unit {
  return { name: base, base, factor: 1 };
}

const NAME_SUFFIX =
  /(?<!per)[_. ](ns|us|ms|millis|milliseconds|microseconds|seconds|bytes|[kmg]i?b|percent|pct)(?:_total)?$/i;

/** The unit that a name ends in: `latency_ms`, `sent_bytes_total`. */
export function unitOfName(name: string): Unit | undefined {
  const suffix = NAME_SUFFIX.exec(name)?.[1];
  return suffix === undefined ? undefined : knownUnit(suffix.toLowerCase());
}

/** Splits `latency (ms)` or `rate [req/s]`. Other text in brackets, as in `avg(load)`, is part of the name. */
export function splitUnit(header: string): { name: string; unit: Unit | undefined } {
  const match = /( ?)[([](?:in )?([^()[\]]{1,16})[)\]]$/.exec(header);
  const [, space, text = ''] = match ?? [];
  const unit = knownUnit(text) ?? (space && text.includes('/') ? parseUnit(text) : undefined);
  if (match === null || match.index === 0 || unit === undefined) return { name: header, unit: undefined };
  return { name: header.slice(0, match.index), unit };
}

/** Converts between units with the same base, without the rounding noise of the multiplication. */
export function convert(value: number, from: Unit, to: Unit): number {
  return from.factor === to.factor ? value : Number(((value * from.factor) / to.factor).toPrecision(15));
}
