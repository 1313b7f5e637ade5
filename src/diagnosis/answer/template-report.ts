import { increment } from '../../common/counting.ts';
import { iso } from '../../common/iso.ts';
import { median } from '../../common/statistics/quantile.ts';
import type { TemplateProfile } from '../baseline/template-stats.ts';
import { placeOf } from '../evidence/evidence.ts';
import { hasConfidentCause, stripJsonHeader } from '../explain/findings.ts';
import type { TimeBins } from '../facts/time-bins.ts';
import type { Analysis, Finding, TemplateBurst, TemplateRow } from '../types.ts';

const MAX_ROWS = 12;
/** Bursts are computed for at most this many templates. */
const MAX_DETAILED = 100;
/** Errors that occur only during startup or maintenance may fill only this many leading rows. */
const MAX_STARTUP_ROWS = 4;
/**
 * A template is rare up to this count. Without a confident cause the limit is higher, since a symptom repeats while
 * its cause lasts.
 */
const RARE_COUNT = 2;
const RARE_COUNT_WITHOUT_CAUSE = 50;

/**
 * The templates that are rare, surged or are absent from the baseline, the most relevant first. Startup and
 * shutdown lines are rare too, but are listed only if they report errors.
 */
export function templateReport(
  profiles: readonly TemplateProfile[],
  newSinceBaseline: readonly TemplateRow[],
  findings: readonly Finding[],
): Analysis['templates'] {
  const withWords = profiles.filter(hasWords);
  const { rare, surging } = hasConfidentCause(findings)
    ? rowsNearCause(withWords, findings)
    : rowsWithoutCause(withWords, findings);
  return {
    total: profiles.length,
    ...(rare.length > 0 && { rare }),
    ...(surging.length > 0 && { surging }),
    ...(newSinceBaseline.length > 0 && { new_since_baseline: [...newSinceBaseline] }),
  };
}

type Rows = Record<'rare' | 'surging', TemplateRow[]>;

/** With a confident cause: the surges, and the rare templates that first occur near it and are not its key line. */
function rowsNearCause(profiles: readonly TemplateProfile[], findings: readonly Finding[]): Rows {
  const isNear = nearCauses(findings);
  const quoted = keyLines(findings);
  const rare = profiles.filter(
    ({ row, firstMs }) =>
      row.count <= RARE_COUNT && isNear(firstMs) && !quoted.has(placeOf({ ...row.first, time: row.start })),
  );
  return {
    rare: topRows(byRelevance(rare).map(({ row }) => row)),
    surging: topRows(bySurge(profiles.filter(({ surge }) => surge > 0)).map(({ row }) => row)),
  };
}

/** Without a confident cause: all new templates, each with its first line and its bursts. */
function rowsWithoutCause(profiles: readonly TemplateProfile[], findings: readonly Finding[]): Rows {
  const isNear = nearCauses(findings);
  const quoted = keyLines(findings);
  const isFrequent = ({ row, surge }: TemplateProfile): boolean =>
    row.count > (surge > 0 ? RARE_COUNT : RARE_COUNT_WITHOUT_CAUSE);
  const rare = profiles.filter(
    (profile) =>
      !isFrequent(profile) &&
      (profile.isNew || isNear(profile.firstMs)) &&
      !(profile.row.count === 1 && quoted.has(placeOf({ ...profile.row.first, time: profile.row.start }))),
  );
  const frequent = profiles.filter(
    (profile) =>
      isFrequent(profile) &&
      (profile.surge > 0 || (profile.isNew && (profile.isErrorReport || profile.unplanned === 'first'))),
  );
  const relevant = byRelevance(rare).filter((profile, i) => relevance(profile) > 0 || i < MAX_STARTUP_ROWS);
  return { rare: topRows(detailedRows(relevant)), surging: topRows(detailedRows(bySurge(frequent))) };
}

function keyLines(findings: readonly Finding[]): Set<string> {
  return new Set(findings.flatMap(({ evidence }) => evidence.slice(0, 1).map(placeOf)));
}

function byRelevance(profiles: readonly TemplateProfile[]): TemplateProfile[] {
  return profiles
    .filter(({ isErrorReport, unplanned }) => isErrorReport || unplanned === 'first')
    .sort((a, b) => relevance(b) - relevance(a) || (a.firstMs ?? 0) - (b.firstMs ?? 0));
}

function bySurge(profiles: readonly TemplateProfile[]): TemplateProfile[] {
  return profiles.toSorted((a, b) => Number(b.isErrorReport) - Number(a.isErrorReport) || b.surge - a.surge);
}

/**
 * Adds the first line and the bursts. Frequent ordinary templates with the same nodes and bursts are steps of one
 * operation, so only the first is kept.
 */
function* detailedRows(profiles: readonly TemplateProfile[]): Generator<TemplateRow> {
  const listed = new Set<string>();
  for (const { row, origin, isErrorReport } of profiles.slice(0, MAX_DETAILED)) {
    const { text, thrown, rates } = origin;
    const spells = row.count > 1 ? findBursts(rates) : [];
    const signature = [...row.nodes, ...spells.flatMap(({ start, end }) => [start, end])].join();
    if (!isErrorReport && row.count > RARE_COUNT && listed.has(signature)) continue;
    listed.add(signature);
    const first = {
      ...row.first,
      text: stripJsonHeader(text).trimStart(),
      ...(thrown && { error: thrown.trimStart() }),
    };
    yield { ...row, first, ...(spells.length > 0 && { spells }) };
  }
}

function topRows(rows: Iterable<TemplateRow>): TemplateRow[] {
  const head: TemplateRow[] = [];
  for (const row of rows) {
    if (!head.some((other) => isSameReport(row, other))) head.push(row);
    if (head.length === MAX_ROWS) break;
  }
  return head;
}

/** A multi-line report with a header on each line yields many templates. The first represents them all. */
function isSameReport(row: TemplateRow, { start, first, count }: TemplateRow): boolean {
  return (
    start !== undefined &&
    !start.endsWith('.000Z') &&
    row.start === start &&
    row.first.file === first.file &&
    row.count >= count
  );
}

/** False for a separator line or a header without a message. */
function hasWords({ row }: TemplateProfile): boolean {
  return /\p{L}{2}/u.test(row.template.replace(/\[\w{1,9}\]/, ''));
}

const ERROR_WEIGHT = { first: 3, later: 2, never: 0 };
const PLAIN_WEIGHT = 1;
/** The bonus for an error report that is absent from the start of the logs, by what marks it as one. */
const NEW_BONUS = { words: 0.5, level: 1.75 };

/** New errors rank first, then errors that outlast startup, then other new lines, then errors of startup only. */
function relevance({ isErrorReport, unplanned, isNew, origin }: TemplateProfile): number {
  if (!isErrorReport) return PLAIN_WEIGHT;
  // An error that is new at a restart matters even during maintenance: the first start did not have it.
  if (isNew && origin.isProblem) return Math.max(ERROR_WEIGHT[unplanned], PLAIN_WEIGHT) + NEW_BONUS.level;
  return ERROR_WEIGHT[unplanned] + (isNew && unplanned !== 'never' ? NEW_BONUS.words : 0);
}

const NEAR_MS = 10_000;

/** Returns a test for whether a time is near a root cause. It always passes if no root cause has a time. */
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

/** A gap separates two bursts if it is at least this long, and this many times the median gap. */
const BURST_GAP = { minMs: 7_000, times: 3 };
const MAX_BURSTS = 5;

/**
 * The bursts of a template across all nodes, to the precision of their histograms. They distinguish one long fault
 * from an intermittent one with the same count. If there are too many, the closest are merged.
 */
function findBursts(rates: readonly TimeBins[]): TemplateBurst[] {
  const counts = new Map<number, number>();
  for (const rate of rates)
    for (let i = 0; i < rate.length; i++) {
      const count = rate.count(i);
      if (count > 0) increment(counts, rate.startOf(i), count);
    }
  const moments = [...counts].sort((a, b) => a[0] - b[0]);
  const gaps = moments
    .slice(1)
    .map(([timeMs], i) => timeMs - (moments[i]?.[0] ?? timeMs))
    .sort((a, b) => b - a);
  const usualMs = gaps.length > 2 ? median(gaps) : 0;
  const splitMs = Math.max(BURST_GAP.minMs, usualMs * BURST_GAP.times, (gaps[MAX_BURSTS - 1] ?? 0) + 1);
  const spells: { startMs: number; endMs: number; count: number }[] = [];
  for (const [timeMs, count] of moments) {
    const last = spells.at(-1);
    if (last && timeMs - last.endMs < splitMs) {
      last.endMs = timeMs;
      last.count += count;
    } else spells.push({ startMs: timeMs, endMs: timeMs, count });
  }
  return spells.map(({ startMs, endMs, count }) => ({ start: iso(startMs), end: iso(endMs), count }));
}
