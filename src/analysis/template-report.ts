import { placeOf } from '../evidence/evidence.ts';
import type { TimeBins } from '../facts/time-bins.ts';
import { groupBy } from '../statistics/collections.ts';
import { hasSureCause, withoutHeader } from './findings.ts';
import { iso } from './iso.ts';
import type { LineKind } from './template-stats.ts';
import type { Analysis, Finding, Spell, TemplateRow } from './types.ts';

const MAX_ROWS = 12;
/** The times of so many kinds are worked out at the most. */
const MAX_WEIGHED = 100;
/** What only starts and planned stops complain of fills no more than the first rows. */
const OF_STARTS = 4;
/** A kind is rare up to so many records; where no cause is sure up to more, as it is repeated while its cause lasts. */
const FEW = 2;
const FEW_IF_UNSURE = 50;

/**
 * The kinds of records that are rare, that surged, or that the baseline did not have (`fresh`), the most telling first. What
 * is written only as nodes start and stop is rare too, and left out unless it complains.
 */
export function templateReport(
  kinds: readonly LineKind[],
  fresh: readonly TemplateRow[],
  findings: readonly Finding[],
): Analysis['templates'] {
  const worded = kinds.filter(hasWords);
  const { rare, surging } = hasSureCause(findings)
    ? besideCause(worded, findings)
    : toJudgeBy(worded, findings);
  return {
    total: kinds.length,
    ...(rare.length > 0 && { rare }),
    ...(surging.length > 0 && { surging }),
    ...(fresh.length > 0 && { new_since_baseline: [...fresh] }),
  };
}

type Rows = Record<'rare' | 'surging', TemplateRow[]>;

/** Beside a sure cause: what surged, and what is rare, first came about its time and is not quoted for it. */
function besideCause(kinds: readonly LineKind[], findings: readonly Finding[]): Rows {
  const isNear = nearCauses(findings);
  const quoted = quotedIn(findings);
  const rare = kinds.filter(
    ({ row, firstMs }) => row.count <= FEW && isNear(firstMs) && !quoted.has(placeOf(row.first)),
  );
  return {
    rare: headOf(mostTelling(rare).map(({ row }) => row)),
    surging: headOf(mostSurging(kinds.filter(({ surge }) => surge > 0)).map(({ row }) => row)),
  };
}

/** Where no cause is sure: all that is new, each kind with its first line and its times. */
function toJudgeBy(kinds: readonly LineKind[], findings: readonly Finding[]): Rows {
  const isNear = nearCauses(findings);
  const quoted = quotedIn(findings);
  const isMany = ({ row, surge }: LineKind): boolean => row.count > (surge > 0 ? FEW : FEW_IF_UNSURE);
  const rare = kinds.filter(
    (kind) =>
      !isMany(kind) &&
      (kind.isNew || isNear(kind.firstMs)) &&
      !(kind.row.count === 1 && quoted.has(placeOf(kind.row.first))),
  );
  const many = kinds.filter(
    (kind) =>
      isMany(kind) && (kind.surge > 0 || (kind.isNew && (kind.complains || kind.unplanned === 'first'))),
  );
  const telling = mostTelling(rare).filter((kind, i) => weightOf(kind) > 0 || i < OF_STARTS);
  return { rare: headOf(inFull(telling)), surging: headOf(inFull(mostSurging(many))) };
}

function quotedIn(findings: readonly Finding[]): Set<string> {
  return new Set(findings.flatMap(({ evidence }) => evidence.slice(0, 1).map(placeOf)));
}

function mostTelling(kinds: readonly LineKind[]): LineKind[] {
  return kinds
    .filter(({ complains, unplanned }) => complains || unplanned === 'first')
    .sort((a, b) => weightOf(b) - weightOf(a) || (a.firstMs ?? 0) - (b.firstMs ?? 0));
}

function mostSurging(kinds: readonly LineKind[]): LineKind[] {
  return kinds.toSorted((a, b) => Number(b.complains) - Number(a.complains) || b.surge - a.surge);
}

/** Of the ordinary lines that the same nodes often write at the same times, the steps of one piece of work, the first will do. */
function inFull(kinds: readonly LineKind[]): TemplateRow[] {
  const told = new Set<string>();
  return kinds.slice(0, MAX_WEIGHED).flatMap(({ row, origin: { text, thrown, rates }, complains }) => {
    const spells = row.count > 1 ? whenWritten(rates) : [];
    const together = [...row.nodes, ...spells.flatMap(({ start, end }) => [start, end])].join();
    if (!complains && row.count > FEW && told.has(together)) return [];
    told.add(together);
    const first = {
      ...row.first,
      text: withoutHeader(text).trimStart(),
      ...(thrown && { error: thrown.trimStart() }),
    };
    return { ...row, first, ...(spells.length > 0 && { spells }) };
  });
}

function headOf(rows: readonly TemplateRow[]): TemplateRow[] {
  const head: TemplateRow[] = [];
  for (const row of rows) {
    if (head.length < MAX_ROWS && !head.some((other) => isSameReport(row, other))) head.push(row);
  }
  return head;
}

/** A report of many lines, each under a header of its own, is as many kinds: the first stands for all. */
function isSameReport(row: TemplateRow, { start, first, count }: TemplateRow): boolean {
  return (
    start !== undefined &&
    !start.endsWith('.000Z') &&
    row.start === start &&
    row.first.file === first.file &&
    row.count >= count
  );
}

/** A rule of asterisks, or a header with nothing after it, tells nothing. */
function hasWords({ row }: LineKind): boolean {
  return /\p{L}{2}/u.test(row.template.replace(/\[\w{1,9}\]/, ''));
}

const OF_COMPLAINTS = { first: 3, later: 2, never: 0 };
const OF_NEWS = 1;
/** More for what nobody wrote in the calm at the beginning, and more again where that is a warning or an error. */
const OF_NEW = { words: 0.5, level: 1.75 };

/** A new complaint says most, then one that outlasts a start; one of a start alone says less than any news. */
function weightOf({ complains, unplanned, isNew, origin }: LineKind): number {
  if (!complains) return OF_NEWS;
  // What a restart is refused for, it was not at the first start.
  if (isNew && origin.isProblem) return Math.max(OF_COMPLAINTS[unplanned], OF_NEWS) + OF_NEW.level;
  return OF_COMPLAINTS[unplanned] + (isNew && unplanned !== 'never' ? OF_NEW.words : 0);
}

const NEAR_MS = 10_000;

/** Whether a time is about that of a root cause; all are where no root cause bears a time. */
function nearCauses(findings: readonly Finding[]): (timeMs: number | undefined) => boolean {
  const spans = findings.flatMap(({ role, start, end }) =>
    role === 'root-cause' && start !== undefined
      ? [{ fromMs: Date.parse(start), toMs: end ? Date.parse(end) : Number.POSITIVE_INFINITY }]
      : [],
  );
  if (spans.length === 0) return () => true;
  return (timeMs) =>
    timeMs !== undefined &&
    spans.some(({ fromMs, toMs }) => timeMs >= fromMs - NEAR_MS && timeMs <= toMs + NEAR_MS);
}

/** A pause parts two spells where it is so long, and so many times the usual one. */
const PAUSE = { leastMs: 7_000, times: 3 };
const MOST_SPELLS = 5;

/**
 * When a kind of record was written, by all nodes together and to the precision of their histograms: one long trouble
 * and one that comes and goes have the same count. Of more spells than are told, the nearest are joined.
 */
export function whenWritten(rates: readonly TimeBins[]): Spell[] {
  const bins = rates.flatMap((rate) =>
    Array.from({ length: rate.length }, (_, i) => ({ timeMs: rate.startOf(i), count: rate.count(i) })),
  );
  const moments = [
    ...groupBy(
      bins.filter(({ count }) => count > 0),
      ({ timeMs }) => timeMs,
    ),
  ].sort(([a], [b]) => a - b);
  const gaps = moments
    .slice(1)
    .map(([timeMs], i) => timeMs - (moments[i]?.[0] ?? timeMs))
    .sort((a, b) => b - a);
  const usualMs = gaps.length > 2 ? (gaps[gaps.length >> 1] ?? 0) : 0;
  const partsMs = Math.max(PAUSE.leastMs, usualMs * PAUSE.times, (gaps[MOST_SPELLS - 1] ?? 0) + 1);
  const spells: Spell[] = [];
  for (const [i, [timeMs, own]] of moments.entries()) {
    const count = own.reduce((sum, bin) => sum + bin.count, 0);
    const last = spells.at(-1);
    if (last && timeMs - (moments[i - 1]?.[0] ?? timeMs) < partsMs) {
      last.end = iso(timeMs);
      last.count += count;
    } else spells.push({ start: iso(timeMs), end: iso(timeMs), count });
  }
  return spells;
}
