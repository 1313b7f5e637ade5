import { placeOf } from '../diagnosis/case.ts';
import type { Analysis, Finding, TemplateRow } from './finding.ts';
import type { LineKind } from './line-kinds.ts';

const MAX_ROWS = 12;
/** A kind is rare up to so many records; a complaint, which is repeated while its cause lasts, up to more where no cause is sure. */
const FEW = 2;
const FEW_COMPLAINTS = 50;
const SURE = 0.8;

/**
 * The kinds of records that are rare, that surged, or that the baseline did not have
 * (`fresh`), the most telling first. Where there are root causes, a rare kind counts only if it first came about their
 * time and is not quoted for them. What is written only as nodes start and stop is rare too, and left out unless it complains.
 */
export function templateReport(
  kinds: readonly LineKind[],
  fresh: readonly TemplateRow[],
  findings: readonly Finding[],
): Analysis['templates'] {
  const isNear = nearCauses(findings);
  const isSure = findings.some(({ role, confidence }) => role === 'root-cause' && confidence >= SURE);
  const quoted = new Set(findings.flatMap(({ evidence }) => evidence.slice(0, 1).map(placeOf)));
  const rare = kinds
    .filter(hasWords)
    .filter(
      ({ row, complains, surge }) =>
        row.count <= (complains && surge === 0 && !isSure ? FEW_COMPLAINTS : FEW),
    )
    .filter(({ firstMs, row }) => isNear(firstMs) && !quoted.has(placeOf(row.first)))
    .filter(({ complains, unplanned }) => complains || unplanned === 'first')
    .sort((a, b) => weightOf(b) - weightOf(a) || (a.firstMs ?? 0) - (b.firstMs ?? 0));
  const surging = kinds
    .filter(hasWords)
    .filter(({ surge }) => surge > 0)
    .sort((a, b) => Number(b.complains) - Number(a.complains) || b.surge - a.surge);
  return {
    total: kinds.length,
    ...(rare.length > 0 && { rare: rowsOf(rare) }),
    ...(surging.length > 0 && { surging: rowsOf(surging) }),
    ...(fresh.length > 0 && { new_since_baseline: [...fresh] }),
  };
}

function rowsOf(kinds: readonly LineKind[]): TemplateRow[] {
  const rows: TemplateRow[] = [];
  for (const { row } of kinds) {
    if (rows.length < MAX_ROWS && !rows.some((other) => isSameReport(row, other))) rows.push(row);
  }
  return rows;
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

/** A new complaint says most, then one that outlasts a start; one of a start alone says less than any news. */
function weightOf({ complains, unplanned }: LineKind): number {
  return complains ? OF_COMPLAINTS[unplanned] : OF_NEWS;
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
