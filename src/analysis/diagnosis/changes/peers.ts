/** Compares the numbers that nodes of one kind log in the same line. */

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
/** Small counts differ severalfold by chance. */
const MIN_COUNT_GAP = 10;
/** What piles up on a node that cannot keep up. */
const BACKLOG = /lag|behind|backlog|queue|pending|waiting|in.?flight/i;

/** Words before a duration that do not name it. */
const NO_NAME = /^(?:in|after|for|of|took)$/i;

/**
 * The durations and gauges that one node logs far higher than its peers do in the same kind of line, unless it does so
 * in the baseline too.
 * @param isRequest whether a row is a request line, whose duration is compared route by route
 */
export function loggedPeerRows(
  run: Run,
  healthy: Run | undefined,
  isRequest: (row: number) => boolean,
): Difference[] {
  const found = loggedApart(run, isRequest);
  const keyOf = ({ component, operation }: Difference): string => `${component}\n${operation}`;
  const usual = new Set(healthy && found.length > 0 ? loggedApart(healthy, () => false).map(keyOf) : []);
  const fresh = found.filter((row) => !usual.has(keyOf(row))).sort((a, b) => b.harm - a.harm);
  return firstOfEach(fresh, ({ component, measure }) => `${measure} ${component}`);
}

function loggedApart(run: Run, isRequest: (row: number) => boolean): Difference[] {
  const familyOf = memoize((name: string) => familyOfName(serviceOfNode(run.loaded, name)));
  const names = run.nodes.flatMap(({ name }) => name ?? []);
  // Reduced logs favor the unusual lines.
  if (new Set(names.map(familyOf)).size === names.length || run.omitted.records > 0) return [];
  const isLevel = memoize((label: string) => isGauge(label) || BACKLOG.test(label));
  const examined = examinedIn(run);
  const numbers = [...examined.forms]
    .filter(([{ rows }]) => rows.some((row) => run.nodeOf(row) !== run.nodeOf(rows[0] ?? 0)))
    .flatMap(([log, forms]) =>
      seriesOf(run, log, forms, ({ label, unit }) => unit === 'ms' || isLevel(label)),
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
    `median ${unit === 'ms' && NO_NAME.test(label) ? 'duration' : quoteLine(label)}`,
    apart,
    (level) => valueWithUnit(level, series),
  );
  return {
    measure: unit === 'ms' ? 'time' : 'resource',
    component,
    service: serviceOfNode(run.loaded, component),
    harm: 1 - nearest.level / odd.level,
    // A line does not say whether anyone waited for it.
    scope: 'contributing',
    period: undefined,
    isOfPeers: true,
    operation: label,
    why: `${levels}, in lines like "${quoteReason(quotedEvent(run, row), QUOTE_CHARS)}"`,
    ...run.placeOf(row),
  };
}
