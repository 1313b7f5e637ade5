/**
 * Finds a node that logs a far higher duration or gauge than its peers do in the same kind of line, such as
 * `flush took 900ms` where the others take 30 ms. Peers are nodes whose services have the same family name
 * (`requests/peers/names.ts`), such as replicas. A gauge is an amount that rises and falls, such as a queue
 * length. `observe.ts` turns the resulting differences into facts.
 */

import { firstOfEach, memoize, numbersFrom } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { limitFor } from '#common/statistics/change-test';
import { describeApart, findApart, finiteOf, oddName, type Scale } from '#common/statistics/peers';
import { quoteReason } from '#telemetry/table/quote-record';
import { serviceOfNode } from '#telemetry/table/requests/request-column';
import type { Difference } from '../../requests/difference.ts';
import { familyOfName, groupOfName } from '../../requests/peers/names.ts';
import { MIN_GAP } from '../../requests/peers/peer-rows.ts';
import type { Run } from '../run/run.ts';
import { quotedEvent } from '../run/run.ts';
import { examinedIn } from './examined.ts';
import type { LoggedNumbers } from './shifts.ts';
import { isCounter, isGauge, seriesOf, valueWithUnit } from './shifts.ts';

const QUOTE_CHARS = 120;
/**
 * Small counts differ severalfold by chance, so medians must be at least 10 apart: 6 against 1 does not
 * count.
 */
const MIN_COUNT_GAP = 10;
/** Labels of the amounts that pile up on a node that cannot keep up. */
const BACKLOG = /lag|behind|backlog|queue|pending|waiting|in.?flight/i;

/** Words before a duration that do not name the duration, as in `took 30ms`. */
const FILLER_LABEL = /^(?:in|after|for|of|took)$/i;

/**
 * The durations and gauges that one node logs far higher than its peers do. A difference that the healthy run
 * has too is left out.
 * @param isRequest whether a row is a request line, whose duration is compared elsewhere, route by route
 */
export function loggedPeerRows(
  run: Run,
  healthy: Run | undefined,
  isRequest: (row: number) => boolean,
): Difference[] {
  const found = findOutliers(run, isRequest);
  const keyOf = ({ component, operation }: Difference): string => `${component}\n${operation}`;
  const usual = new Set(healthy && found.length > 0 ? findOutliers(healthy, () => false).map(keyOf) : []);
  const fresh = found.filter((row) => !usual.has(keyOf(row))).sort((a, b) => b.harm - a.harm);
  return firstOfEach(fresh, ({ component, measure }) => `${measure} ${component}`);
}

function findOutliers(run: Run, isRequest: (row: number) => boolean): Difference[] {
  const familyOf = memoize((name: string) => familyOfName(serviceOfNode(run.loaded, name)));
  const names = run.nodes.flatMap(({ name }) => name ?? []);
  // Stop if no node has a peer, or if the logs are reduced: those keep mostly unusual lines, which skews
  // medians.
  if (new Set(names.map(familyOf)).size === names.length || run.omitted.records > 0) return [];
  const isGaugeOrBacklog = memoize((label: string) => isGauge(label) || BACKLOG.test(label));
  const examined = examinedIn(run);
  const numbers = [...examined.forms]
    .filter(([{ rows }]) => rows.some((row) => run.nodeOf(row) !== run.nodeOf(rows[0] ?? 0)))
    .flatMap(([log, forms]) =>
      seriesOf(run, log, forms, ({ label, unit }) => unit === 'ms' || isGaugeOrBacklog(label)),
    )
    .filter(({ unit, rows }) => unit !== 'ms' || !isRequest(rows[0] ?? 0));
  const tried = (numbers.length * examined.candidates) / examined.forms.size;
  const [{ stream }, { byStream }] = [run.table, run.loaded.nodes];
  return numbers.flatMap((series) => {
    const logs = [...Map.groupBy(series.rows, (row) => byStream[stream[row] ?? 0])].flatMap(([name, rows]) =>
      name === undefined ? [] : { name, rows },
    );
    return [...Map.groupBy(logs, ({ name }) => familyOf(name)).values()].flatMap(
      (family) => compare(run, series, family, tried) ?? [],
    );
  });
}

function compare(
  run: Run,
  series: LoggedNumbers,
  family: readonly { name: string; rows: readonly number[] }[],
  tried: number,
): Difference | undefined {
  const { label, unit, numberAt } = series;
  const peers = family.map(({ name, rows }) => ({
    name,
    rows,
    groups: [groupOfName(name)],
    values: finiteOf(numbersFrom(rows, numberAt)),
  }));
  const scale: Scale = {
    statistic: 'median',
    minGap: unit === 'ms' ? MIN_GAP.time : MIN_COUNT_GAP,
    minEvidence: limitFor(tried, peers.length),
  };
  const apart = findApart(peers, scale);
  if (apart === undefined) return undefined;
  const [[odd], [nearest]] = [apart.odd, apart.others];
  // A total, such as an uptime, only shows which node has run the longest.
  if (nearest.members.some(({ values }) => isCounter(values, []))) return undefined;
  const row =
    odd.members.flatMap(({ rows }) => rows).find((candidate) => numberAt(candidate) === odd.level) ?? 0;
  const component = oddName(apart);
  const levels = describeApart(
    `median ${unit === 'ms' && FILLER_LABEL.test(label) ? 'duration' : quoteLine(label)}`,
    apart,
    (level) => valueWithUnit(level, series),
  );
  return {
    measure: unit === 'ms' ? 'time' : 'resource',
    component,
    service: serviceOfNode(run.loaded, component),
    harm: 1 - nearest.level / odd.level,
    // A log line does not say whether anyone waited for the slow step, so the difference alone is no harm.
    scope: 'contributing',
    period: undefined,
    isOfPeers: true,
    operation: label,
    why: `${levels}, in lines like "${quoteReason(quotedEvent(run, row), QUOTE_CHARS)}"`,
    ...run.placeOf(row),
  };
}
