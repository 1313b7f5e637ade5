/**
 * Summarizes a healthy run as a baseline that a memory can store: the count of each kind of log line, and
 * quantiles of logged durations. It also compares a later run with that summary, when the healthy logs
 * themselves are not at hand.
 */

import { maxBy, memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import { MIN_FACTOR } from '#common/statistics/change-test';
import { median } from '#common/statistics/quantile';
import {
  constantWords,
  MAX_BASELINE_DURATIONS,
  MAX_BASELINE_LINES,
  MAX_DURATION_VALUES,
  type StoredBaseline,
  templateFinder,
  templateTest,
} from '#formats/logs/templates/fingerprint';
import type { FindingRow } from '../answer-schema.ts';
import type { BaselineFact } from '../changes/baseline.ts';
import { type Baseline, scaleToRun } from '../changes/baseline.ts';
import { isComplaint } from '../changes/change.ts';
import { regularForms } from '../changes/examined.ts';
import { type LoggedNumbers, seriesOf } from '../changes/shifts.ts';
import type { Observed } from '../observed.ts';
import { isPhase, UNPLACED } from '../run/observations.ts';
import { recordsOf } from '../run/omitted.ts';
import type { KindLog, Run } from '../run/run.ts';
import { allTemplates, detailOf, errorOf } from './templates.ts';

type StoredLine = StoredBaseline['lines'][number];

/** Every analysis may become a baseline, so only the durations in its most frequent forms are read. */
const TIMED_FORMS = 100;
/** The quantiles are computed from up to 1,000 evenly spaced records. */
const SAMPLED_RECORDS = 1_000;
/** A line is reported as missing only if the healthy run logged it this often. */
const MIN_MISSED = 15;
/** A duration must grow by at least 10 ms, since shorter durations double by chance. */
const MIN_DELAY_MS = 10;
/** Stored errors may be cut, so only their first words are compared. */
const ERROR_WORDS = 6;

/** If there are too many kinds, the complaints and the most frequent are kept. */
export function asBaseline({ run, changes }: Observed, findings: readonly FindingRow[]): StoredBaseline {
  const lines = changes
    .toSorted(
      (a, b) => Number(isComplaint(b)) - Number(isComplaint(a)) || b.log.rows.length - a.log.rows.length,
    )
    .slice(0, MAX_BASELINE_LINES)
    .map(({ behavior, log: { kind, rows: all }, rows }): StoredLine => {
      const isOnce = behavior === 'early' || isPhase(behavior);
      const change = behavior === 'new' || behavior === 'surge' ? behavior : isOnce && 'startup';
      return {
        template: kind.template,
        level: kind.level,
        detail: detailOf(kind) || undefined,
        count: recordsOf(run, all),
        ...run.placeOf(all[0] ?? 0),
        changes: change ? [{ change, count: recordsOf(run, rows) }] : undefined,
      };
    });
  const durations = durationsOf(run, TIMED_FORMS)
    .slice(0, MAX_BASELINE_DURATIONS)
    .map((series) => ({
      template: series.log.kind.template,
      field: series.label,
      values: quantilesOf(series),
    }));
  const faults = findings.flatMap(({ pattern, culprits }) => culprits.map((node) => ({ pattern, node })));
  return { lines, durations, faults: faults.slice(0, MAX_BASELINE_DURATIONS) };
}

function durationsOf(run: Run, maxForms?: number): (LoggedNumbers & { log: KindLog })[] {
  return [...regularForms(run, maxForms)].flatMap(([log, forms]) =>
    seriesOf(run, log, forms).flatMap((series) => (series.unit === 'ms' ? { ...series, log } : [])),
  );
}

function quantilesOf({ rows, numberAt }: LoggedNumbers): number[] {
  const values = Float64Array.from(evenly(rows, SAMPLED_RECORDS), numberAt).filter(Number.isFinite);
  return evenly(values.sort(), MAX_DURATION_VALUES);
}

function evenly(values: ArrayLike<number>, most: number): number[] {
  const length = Math.min(values.length, most);
  return Array.from({ length }, (_, i) => values[Math.floor(((i + 0.5) * values.length) / length)] ?? 0);
}

/** A stored baseline in the place of `baseline_paths`. */
export function rememberedBaseline(run: Run, stored: StoredBaseline): Baseline {
  const { lines } = stored;
  const find = templateFinder(lines, ({ template }) => template);
  const records = sumBy(lines, ({ count }) => count);
  const wordsOf = memoize((text: string) => constantWords(text).slice(0, ERROR_WORDS).join(' '));
  const expected = ({ kind }: KindLog): number | undefined => {
    const alike = find(kind.template).filter(({ level }) => level === kind.level);
    const isComparable = lines.length < MAX_BASELINE_LINES && wordsOf(kind.template) !== '';
    if (alike.length === 0) return isComparable ? 0 : undefined;
    const error = errorOf(kind);
    const same = alike.filter(({ detail = '' }) => {
      const [text = '', codes = ''] = detail.split('code=');
      const code = kind.status ?? kind.outcome;
      const hasStatus = code === undefined || codes.split(',').includes(String(code));
      return hasStatus && (error === undefined || wordsOf(text) === wordsOf(error));
    });
    // A baseline may lack the status or word the error otherwise, so the line is not known to be new.
    if (same.length === 0) return undefined;
    return scaleToRun(
      sumBy(same, ({ count }) => count),
      records,
      run,
    );
  };
  return { expected, facts: [...longerDuration(run, stored), ...missedLine(run, stored)] };
}

/** The duration that grew most, if it grew severalfold. */
function longerDuration(run: Run, { durations }: StoredBaseline): BaselineFact[] {
  const find = templateFinder(durations, ({ template }) => template);
  const longer = (durations.length > 0 ? durationsOf(run) : []).flatMap(({ log, label, rows, numberAt }) => {
    const former = find(log.kind.template).find(({ field }) => field === label);
    if (former === undefined) return [];
    const [before, now] = [median(former.values), median(Float64Array.from(rows, numberAt))];
    return now >= MIN_FACTOR * before && now - before >= MIN_DELAY_MS
      ? { log, label, rows, before, now }
      : [];
  });
  const worst = maxBy(longer, ({ before, now }) => now - before);
  if (worst === undefined) return [];
  const { log, label, rows, before: beforeMs, now: nowMs } = worst;
  const place = run.placeOf(rows[0] ?? 0);
  return [
    { ...UNPLACED, type: 'longer-duration', template: log.kind.template, label, beforeMs, nowMs, place },
  ];
}

/** The most frequent of the healthy run's regular lines that the run does not have. */
function missedLine(run: Run, { lines }: StoredBaseline): BaselineFact[] {
  const templates = allTemplates(run);
  if (!run.isWhole || new Set(run.kinds.map(({ kind }) => kind.template)).size > templates.length) return [];
  const has = templateTest(templates);
  const missed = lines.filter(
    ({ template, count, changes }) =>
      count >= MIN_MISSED && changes === undefined && constantWords(template).length > 1 && !has(template),
  );
  const first = maxBy(missed, ({ count }) => count);
  return first ? [{ ...UNPLACED, type: 'missing-line', template: first.template, count: first.count }] : [];
}
