/**
 * Parses the rules of the `thresholds` argument, such as `p99(latency_ms)<250`, and checks them against
 * series. A signal holds a series' points as `recorded`. If a long series was sampled, `thinned` has the
 * extremes of the dropped points, so that no breach is missed.
 */

import { countedOf } from '#common/plural';
import { findUnit } from '#common/quantity';
import { quantile } from '#common/statistics/quantile';
import { UserError } from '#common/user-error';
import { fullScaleOf, unitWordOf } from '#telemetry/series/metric-names';
import {
  extremesOf,
  type MetricSignal,
  type Points,
  pointsWithin,
  ratesOf,
  type TimeWindow,
} from '#telemetry/series/signal';
import type { ThresholdRow } from './answer-schema.ts';
import { formatTime, rounded, shortName } from './describe.ts';
import { matcherOf, suggestNames } from './find-series.ts';

type LimitTest = (value: number, limit: number) => boolean;
type Statistic = (points: Points) => number;

export interface ThresholdRule {
  readonly text: string;
  /** The name or glob of the series. */
  readonly name: string;
  /** Undefined if every point must comply. */
  readonly statistic: Statistic | undefined;
  /** The name of the statistic, in lower case. */
  readonly functionName: string;
  readonly isRate: boolean;
  readonly complies: LimitTest;
  readonly limit: number;
  readonly unit: string;
}

const COMPARISONS = new Map<string, LimitTest>([
  ['<', (value, limit) => value < limit],
  ['<=', (value, limit) => value <= limit],
  ['>', (value, limit) => value > limit],
  ['>=', (value, limit) => value >= limit],
  ['==', (value, limit) => value === limit],
  ['=', (value, limit) => value === limit],
  ['!=', (value, limit) => value !== limit],
]);

const percentile =
  (share: number): Statistic =>
  ({ values }) =>
    quantile(values, share);
const mean: Statistic = ({ values }) => values.reduce((sum, value) => sum + value, 0) / values.length;
const STATISTICS = new Map<string, Statistic>([
  ['min', (points) => extremesOf(points).min],
  ['max', (points) => extremesOf(points).max],
  ['mean', mean],
  ['avg', mean],
  ['median', percentile(0.5)],
  ['last', ({ values }) => values.at(-1) ?? Number.NaN],
]);

const MAX_RULE_CHARS = 300;
const CONDITION = /(<=|>=|==|!=|<|>|=) ?([-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?) ?([a-zµ%]*)$/i;
const CALL = /^([a-z][\w.]*)\((.*)\)$/i;
const EXPECTED = 'expected a rule such as p99(latency_ms)<250, max(cpu)<=90 or error_rate<0.01';

/** @throws UserError if the rule is malformed. */
export function parseRule(given: string): ThresholdRule {
  const text = given.trim().replace(/\s+/g, ' ');
  const invalid = (problem: string): UserError =>
    new UserError(`"thresholds": '${text.slice(0, 80)}' ${problem}; ${EXPECTED}`);
  if (text.length > MAX_RULE_CHARS) throw invalid(`is longer than ${MAX_RULE_CHARS} characters`);
  const condition = CONDITION.exec(text);
  const [, operator = '', limit, unit = ''] = condition ?? [];
  const complies = COMPARISONS.get(operator);
  if (condition === null || complies === undefined)
    throw invalid('does not end in a comparison (<, <=, >, >=, ==, !=) with a number');
  if (findUnit(unit) === undefined) throw invalid(`has the unknown unit '${unit}'`);

  let name = text.slice(0, condition.index).trim();
  let statistic: Statistic | undefined;
  const [, outer = 'rate', inner = ''] = CALL.exec(name) ?? [];
  // `latency(ms)` is the name of a column.
  if (
    outer.toLowerCase() !== 'rate' &&
    (inner === '' || findUnit(inner) === undefined || statisticNamed(outer))
  ) {
    statistic = statisticNamed(outer);
    if (statistic === undefined)
      throw invalid(
        `has the unknown function '${outer}' (known: p0 to p100, ${[...STATISTICS.keys()].join(', ')}, rate)`,
      );
    name = inner.trim();
  }
  const isRate = /^rate\(.*\)$/i.test(name);
  if (isRate) name = name.slice('rate('.length, -1).trim();
  if (name === '') throw invalid('names no series');
  if (name.split('(').length !== name.split(')').length) throw invalid('has an unmatched parenthesis');
  if (/[<>=!]$/.test(name) || /[<>]/.test(name.replace(/\{.*/, '')))
    throw invalid('has more than one comparison');
  return {
    text,
    name,
    statistic,
    functionName: outer.toLowerCase(),
    isRate,
    complies,
    limit: Number(limit),
    unit,
  };
}

function statisticNamed(given: string): Statistic | undefined {
  const name = given.toLowerCase();
  if (name === 'p999') return percentile(0.999);
  return /^p(?:100|\d\d?(?:\.\d+)?)$/.test(name)
    ? percentile(Number(name.slice(1)) / 100)
    : STATISTICS.get(name);
}

/**
 * Checks a rule against each series that it names. It holds only if there is data and every series complies.
 * @param isPartial whether input was left unread, so that a missing series is no mistake and nothing can be confirmed
 * @returns its row, and the result for each series: the breaches, the earliest first, then the others, the closest first
 * @throws UserError if no series has that name, or the unit of the limit does not suit it.
 */
export function checkRule(
  rule: ThresholdRule,
  signals: readonly MetricSignal[],
  time: TimeWindow,
  isPartial: boolean,
): { row: ThresholdRow; checks: Check[] } {
  const isNamed = matcherOf([rule.name]);
  const direct = signals.filter(({ series }) => isNamed(series));
  const named = direct.length > 0 ? direct : histogramStatistics(rule, signals);
  const perSeries = direct.length > 0 ? rule : { ...rule, statistic: undefined };
  if (named.length === 0 && !isPartial) {
    const names = signals.map(({ series }) => series.metric);
    throw new UserError(`"thresholds": no series is named '${rule.name}'${suggestNames(rule.name, names)}`);
  }
  const results = named.flatMap((signal) => checkSeries(perSeries, signal, time) ?? []);
  const breaches = results.filter(({ holds }) => !holds).sort((a, b) => a.breach - b.breach);
  const checks = [...breaches, ...results.filter(({ holds }) => holds).sort((a, b) => a.margin - b.margin)];
  const [shown] = checks;
  if (shown === undefined)
    return {
      row: { rule: rule.text, holds: false, note: 'not checked: no data in the time in question' },
      checks,
    };
  const { series, isRate } = shown.signal;
  const notes = [
    breaches.length > 0 &&
      named.length > 1 &&
      `breached by ${countedOf(breaches.length, named.length, 'series', 'series')}`,
    results.length < named.length && `${named.length - results.length} of the series had no data`,
    breaches.length === 0 && isPartial && 'not confirmed: no breach in the part that was read',
    direct.length === 0 && 'a histogram, checked in each interval',
    (isRate || series.kind === 'counter') &&
      series.kind !== 'delta' &&
      !rule.isRate &&
      'a counter, checked as recorded; rate(NAME) checks its rate',
  ];
  const row = {
    rule: rule.text,
    holds: breaches.length === 0 && !isPartial,
    first_breach: shown.holds ? undefined : formatTime(shown.breach, series),
    series: shortName(series.id),
    value: rounded(shown.value),
    note: notes.filter((note) => note !== false).join('; '),
  };
  return { row, checks };
}

/** A histogram is read as one series for each statistic, so `p99(NAME)` refers to the series of its p99. */
function histogramStatistics(
  { name, functionName }: ThresholdRule,
  signals: readonly MetricSignal[],
): MetricSignal[] {
  const wanted = functionName === 'avg' ? 'mean' : functionName === 'median' ? 'p50' : functionName;
  const isNamed = matcherOf([name], ({ derived }) => [derived?.from ?? '']);
  return signals.filter(({ series }) => series.derived?.statistic === wanted && isNamed(series));
}

/** A rule applied to one series. */
export interface Check {
  readonly rule: ThresholdRule;
  /** In the unit of the series. */
  readonly limit: number;
  readonly signal: MetricSignal;
  readonly holds: boolean;
  /** The statistic, or the worst point. */
  readonly value: number;
  readonly margin: number;
  /** The time of the first point beyond the limit. */
  readonly breach: number;
}

function checkSeries(rule: ThresholdRule, signal: MetricSignal, time: TimeWindow): Check | undefined {
  const all = rule.isRate ? ratesOf(signal.recorded, signal.series) : signal.recorded;
  const points = pointsWithin(all, signal.series.clock === 'epoch' ? time : {});
  const limit = limitFor(rule, signal);
  const { times, values, thinned } = points;
  if (values.length === 0) return undefined;
  const fails = (value: number | undefined): boolean => value !== undefined && !rule.complies(value, limit);
  const first = values.findIndex(
    (value, i) => fails(value) || fails(thinned?.min[i]) || fails(thinned?.max[i]),
  );
  const { min, max } = extremesOf(points);
  const isUpperLimit = rule.complies(-Infinity, limit) && !rule.complies(Infinity, limit);
  const isLowerLimit = rule.complies(Infinity, limit) && !rule.complies(-Infinity, limit);
  const worst = isUpperLimit ? max : isLowerLimit ? min : (values[Math.max(0, first)] ?? max);
  const value = rule.statistic?.(points) ?? worst;
  const holds = rule.statistic ? !fails(value) : first < 0;
  return {
    rule,
    limit,
    signal,
    holds,
    value,
    margin: Math.abs(value - limit),
    breach: times[Math.max(0, first)] ?? 0,
  };
}

/** The limit in the unit of the series. */
function limitFor({ text, limit, unit }: ThresholdRule, { series, recorded }: MetricSignal): number {
  if (unit === '') return limit;
  const [given, seriesUnit] = [findUnit(unit), findUnit(unitWordOf(series))];
  if (given !== undefined && given.unit === seriesUnit?.unit)
    return (limit * given.factor) / seriesUnit.factor;
  const full = unit === '%' ? fullScaleOf(series, extremesOf(recorded).max) : undefined;
  if (full !== undefined) return (limit * full) / 100;
  throw new UserError(
    `"thresholds": '${text}' has a limit in ${unit}, but the unit of '${shortName(series.id)}' is ${series.unit ?? 'unknown'}; give the limit as a plain number in the unit of the series`,
  );
}
