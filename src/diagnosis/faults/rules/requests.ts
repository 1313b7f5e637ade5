/** Slow requests, failed calls, alarming metrics, and retries that multiply the load. */

import { distinct } from '../../../common/collections.ts';
import { lengthOf } from '../../../common/interval.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import { countBefore, mergeRows, periodOf } from '../../../common/time-order.ts';
import type { RequestFault } from '../../../requests/faults/fault.ts';
import { harmOf } from '../../../requests/faults/fault.ts';
import { firstRow, isBackground } from '../../changes/change.ts';
import type { Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import { nodesOf, type Run } from '../../run/run.ts';
import type { Fault } from '../fault.ts';
import { faultOf } from '../fault.ts';
import { aboutRows, fromRows, severityAt } from './from-rows.ts';

const MAX_NAMED = 5;
const MIN_RETRIES = 100;
/** What a difference that is no bad request keeps of its harm, so that it stays below requests that fail. */
const BELOW_ERRORS = 0.4;
/** Requests and objects say more about a failure than a metric does. */
const MAX_METRIC_HARM = 0.5;
const FEW_FAILED_HARM = 0.1;
/** Bad requests that cover this share of the logs were always there. */
const THROUGHOUT = 0.9;

/** Failed requests that went to no other service have no name of their own: their errors tell what happened. */
export function requestFaults(observed: Observed): Fault[] {
  const { run, metrics } = observed;
  const bad = factsOf(observed, 'requests')
    .filter(({ fault, isExpected }) => !isExpected && harmOf(fault) > 0)
    .sort((a, b) => harmOf(b.fault) - harmOf(a.fault));
  const named = bad
    .filter(({ fault: { problem, called } }) => problem === 'slow' || (problem === 'failed' && called))
    .slice(0, MAX_NAMED);
  return [
    ...bad.map((fact) => {
      const { problem, period, before, during, after, baseline } = fact.fault;
      const nodes = distinct(fact.nodes.map((name) => quoteLine(name)));
      return faultOf(fact, {
        pattern: named.includes(fact)
          ? problem === 'slow'
            ? 'latency-spike'
            : 'cascading-failure'
          : undefined,
        harm: harmOf(fact.fault),
        culprits: nodes.slice(-1),
        nodes,
        isLasting: run.isWhole && !after?.all,
        isSteady:
          !baseline?.all &&
          (!before || lengthOf(period) >= THROUGHOUT * (run.period ? lengthOf(run.period) : Infinity)),
        evidence: evidenceOf(run, fact.fault),
        evidenceCount: Math.round(during.bad),
      });
    }),
    ...factsOf(observed, 'request-change').map((fact) =>
      faultOf(fact, { harm: BELOW_ERRORS * fact.difference.harm }),
    ),
    ...factsOf(observed, 'failed-traces').map((fact) =>
      faultOf(fact, { harm: FEW_FAILED_HARM, isSteady: true }),
    ),
    ...factsOf(observed, 'metric')
      .filter((fact) => fact === metrics.failing)
      .map((fact) => faultOf(fact, { harm: Math.min(fact.row.harm, MAX_METRIC_HARM) })),
  ];
}

/** A span is no row of the table, and is cited by its operation. */
function evidenceOf({ table }: Run, { place, routes }: RequestFault): Fault['evidence'] {
  const file = table.files.find(({ log }) => log.name === place.file);
  const offset = file ? table.line.subarray(file.firstRow, file.endRow).indexOf(place.line) : -1;
  return [file && offset >= 0 ? file.firstRow + offset : { ...place, text: quoteLine(routes[0] ?? '') }];
}

/** Retries are a storm if they alone come several times as fast as all that their writers logged before. */
export function retryStorms(observed: Observed, failures: readonly Fault[]): Fault[] {
  const { run } = observed;
  const retries = observed.changes.filter(
    (change) => !isBackground(change) && run.signals.of(firstRow(change)).includes('retry'),
  );
  const rows = mergeRows(
    run.table,
    retries.map((change) => change.rows),
  );
  const period = periodOf(run.table, rows);
  if (rows.length < MIN_RETRIES || period === undefined || run.period === undefined) return [];
  const earlier = nodesOf(run, rows).reduce(
    (count, node) => count + countBefore(run.table, node.rows, period.startMs),
    0,
  );
  const usualRate = earlier / (period.startMs - run.period.startMs);
  if (!(rows.length / lengthOf(period) >= MIN_FACTOR * usualRate)) return [];
  const fact = { type: 'retries', rows, ...aboutRows(run, rows) } as const;
  const severity = severityAt(failures, period, 'high');
  return [faultOf(fact, { ...fromRows(run, rows), pattern: 'retry-storm', severity, culprits: fact.nodes })];
}
