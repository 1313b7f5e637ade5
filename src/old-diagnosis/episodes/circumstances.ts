/** Finds what surrounds an episode: deployments, its services' metrics, lines in its traces, and what stayed flat. */

import { distinct, groupBy } from '../../common/collections.ts';
import type { Interval } from '../../common/interval.ts';
import { contains, overlap } from '../../common/interval.ts';
import { median } from '../../common/statistics/quantile.ts';
import type { Series } from '../../metrics/series.ts';
import { serviceOf } from '../../metrics/series.ts';
import { usualInterval } from '../../metrics/signal.ts';
import type { Difference } from '../../requests/difference.ts';
import { flatDependencies } from '../../requests/status.ts';
import { ALARMING, rankSuspects } from '../../requests/suspects.ts';
import { type Change, isComplaint, isError } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { quantityOf } from '../changes/metric-changes.ts';
import type { Circumstances, Episode } from './episode.ts';
import { originsOf } from './request-groups.ts';
import type { Symptom } from './symptom.ts';

export const NO_CIRCUMSTANCES: Circumstances = {
  rows: [],
  suspects: [],
  deployments: [],
  metrics: [],
  lines: [],
  dependencies: [],
  flatMetrics: [],
};

/** A release is rarely noticed later than this. */
const MAX_DELAY_MS = 3_600_000;
const MAX_LINES = 2;

export function circumstancesOf(episode: Episode, list: ChangeList, symptom: Symptom): Circumstances {
  const { changes, first, startMs, endMs } = episode;
  const faults = changes.filter(({ requests, untested }) => requests && !untested);
  const subjects = faults.length > 0 ? faults : [first, episode.suspect ?? first];
  const rows = rowsOf(episode, list);
  const focus = { endMs: list.span.endMs, episode: startMs === undefined ? undefined : { startMs, endMs } };
  const suspects = rankSuspects(rows, list.map, focus);
  const names = new Set([
    ...subjects.flatMap((one) => [...originsOf(one), ...one.nodes, ...(one.requests?.instances ?? [])]),
    ...suspects.slice(0, 1).flatMap(({ component, service }) => [component, service]),
  ]);
  const hosts = new Set([...names].flatMap((name) => list.map.hostsOf(name)));
  const isOwn = ({ service = '', nodes }: Change): boolean =>
    names.has(service) || nodes.some((node) => names.has(node));
  const metrics = list.changes.filter(
    (one) =>
      one.metric &&
      (isOwn(one) || one.nodes.some((node) => hosts.has(node))) &&
      !changes.includes(one) &&
      movesWith(one, episode, list.gapMs),
  );
  const hasLines = changes.some((one) => !one.requests && isComplaint(one) && list.tracesOf(one).length > 0);
  const traces = new Set(faults.flatMap(({ requests }) => [...(requests?.traces ?? [])]));

  const tested = faults.flatMap(({ requests }) => requests?.fault ?? []);
  return {
    rows,
    suspects,
    deployments: episode.background ? [] : deploymentsOf(episode, list, isOwn),
    metrics: metrics.sort((a, b) => worthOfMetric(b, faults) - worthOfMetric(a, faults)),
    lines:
      hasLines || traces.size === 0
        ? []
        : list
            .linesOf(traces, { startMs: startMs ?? 0, endMs })
            .filter((one) => isError(one) || list.steady.every(({ family }) => family !== one.family))
            .slice(0, MAX_LINES),
    dependencies: tested.length > 0 && list.requests ? flatDependencies(tested, list.requests.requests) : [],
    flatMetrics: flatMetrics(list, names, symptom, { startMs: startMs ?? 0, endMs }),
  };
}

/** The rows of an episode's own requests, and the other rows of its time. An episode of lines alone has none. */
function rowsOf({ changes, startMs, endMs }: Episode, { table }: ChangeList): Difference[] {
  const faults = new Set(
    changes.flatMap(({ requests, requestLines }) => (requests ?? requestLines)?.fault ?? []),
  );
  const isOfMetrics = changes.some(({ metric }) => metric);
  const rows = table.filter(({ fault, period, scope, measure }) => {
    if (fault) return faults.has(fault);
    const isMeanwhile = !period || startMs === undefined || overlap(period, { startMs, endMs });
    return isMeanwhile && (scope === 'circumstance' || isOfMetrics || measure === 'steps');
  });
  return isOfMetrics || rows.some(({ fault }) => fault) ? rows : [];
}

/** Whether a metric began to move at the onset of an episode. What builds up may begin long before. */
function movesWith(
  { metric, startMs: atMs, endMs: untilMs }: Change,
  { startMs }: Episode,
  gapMs: number,
): boolean {
  const { change, signal, row } = metric?.anomaly ?? {};
  if (!signal || !row || row.measure === 'traffic' || row.harm < ALARMING) return false;
  if (startMs === undefined || atMs === undefined) return true;
  const slackMs = gapMs + 2 * usualInterval(signal.times);
  const buildsUp = change === 'trend' || change === 'saturation' || row?.measure === 'saturation';
  return atMs <= startMs + slackMs && (buildsUp ? (untilMs ?? Infinity) : atMs) >= startMs - slackMs;
}

/** Errors, latency and saturation come before any other metric. Beside spans, saturation adds most. */
function worthOfMetric({ metric }: Change, faults: readonly Change[]): number {
  const { measure, scope, harm = 0 } = metric?.anomaly.row ?? {};
  const isShownBySpans = scope === 'inclusive' && faults.length > 0;
  return (
    harm + (measure === 'resource' ? 0 : isShownBySpans ? 1 : 2) + Number(metric?.anomaly.change === 'trend')
  );
}

/** The release that the bad requests have, the last one before the onset, and the first after it. */
function deploymentsOf(
  { first, startMs, endMs = 0 }: Episode,
  list: ChangeList,
  concerns: (change: Change) => boolean,
): Change[] {
  if (startMs === undefined) return [];
  const period = { startMs: startMs - MAX_DELAY_MS, endMs: endMs + list.gapMs };
  const all = list.changes.filter(
    (one) => one.isDeployment && contains(period, one.startMs ?? 0) && concerns(one),
  );
  const versions = first.selectors?.flatMap(({ role, values }) => (role === 'version' ? values : [])) ?? [];
  const isBefore = (one: Change): boolean => (one.startMs ?? 0) <= startMs;
  return distinct(
    all.filter(({ value }) => value && versions.includes(value.during)),
    all.filter(isBefore).slice(-1),
    all.filter((one) => !isBefore(one)).slice(0, 1),
  );
}

/** A metric is flat if its medians before and during an episode differ by at most this share. */
const MAX_DRIFT = 0.25;

/** Not passing the test is not enough to be called unchanged. */
function isFlat({ times, values }: Series, period: Interval): boolean {
  const medianIn = (test: (ms: number) => boolean): number | undefined => {
    const some = Array.from(values).filter((_, i) => test(times[i] ?? 0));
    return some.length > 0 ? median(some) : undefined;
  };
  const [before, during] = [medianIn((ms) => ms < period.startMs), medianIn((ms) => contains(period, ms))];
  return (
    before !== undefined && during !== undefined && Math.abs(during - before) <= MAX_DRIFT * Math.abs(before)
  );
}

function flatMetrics(
  { metrics }: ChangeList,
  names: ReadonlySet<string>,
  symptom: Symptom,
  period: Interval,
): Series[] {
  const keyOf = (series: Series): string => `${serviceOf(series)} ${quantityOf(series)}`;
  const moved = new Set(metrics?.anomalies.map(({ signal }) => keyOf(signal.series)));
  const isOwn = (series: Series): boolean => names.has(serviceOf(series) ?? '');
  // OpenTelemetry abbreviates the word.
  const isAsked = (series: Series): boolean =>
    symptom.names(quantityOf(series).replace(/^db\./, 'database.'));
  const flat = [...groupBy(metrics?.series ?? [], keyOf)].flatMap(([key, all]) =>
    all[0] && !moved.has(key) && (isOwn(all[0]) || isAsked(all[0])) && all.every((one) => isFlat(one, period))
      ? all[0]
      : [],
  );
  return distinct(flat.filter(isAsked), flat);
}
