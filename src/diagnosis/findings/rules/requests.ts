/** Names slow requests, failed calls, and retries that multiply the load. */

import type { PatternId } from '../../../catalog/patterns/names.ts';
import { distinct } from '../../../common/collections.ts';
import { lengthOf } from '../../../common/interval.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import { countBefore, mergeRows, periodOf } from '../../../common/time-order.ts';
import type { Measure } from '../../../requests/difference.ts';
import { firstRow, isBackground } from '../../changes/change.ts';
import { describeFault } from '../../facts/requests/describe-fault.ts';
import { harmOf, type RequestFault } from '../../facts/requests/fault.ts';
import type { Observed } from '../../observed.ts';
import { Clock } from '../../run/clock.ts';
import { nodesOf, type Run } from '../../run/run.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';
import { during, fromRows, nameAll, severityAt, severityOfHarm } from './from-rows.ts';

const MAX_FAULTS = 5;
const MIN_RETRIES = 100;
/** Slowness has a name of its own where spans show what the first suspect waits for. */
const BY_WAIT: Partial<Record<Measure, PatternId>> = {
  pool: 'connection-exhaustion',
  queue: 'message-delay',
};

/** Failed requests that went to no other service have no name of their own: their errors tell what happened. */
export function requestFaults({ run, requestFaults: faults, suspects }: Observed): Finding[] {
  const [first] = suspects;
  const named = faults.filter(
    (fault) =>
      harmOf(fault) > 0 && (fault.problem === 'slow' || (fault.problem === 'failed' && fault.called)),
  );
  return named
    .sort((a, b) => harmOf(b) - harmOf(a))
    .slice(0, MAX_FAULTS)
    .map((fault): Finding => {
      const { problem, writer, called, period, after } = fault;
      const { sentence, row } = describeFault(fault, run.period ? run.clock : new Clock(period));
      const nodes = distinct([writer, called ?? ''].filter(Boolean).map((name) => quoteLine(name)));
      const ofWait = first?.reasons.map(({ measure }) => BY_WAIT[measure]).find(Boolean);
      return {
        pattern: problem === 'slow' ? (ofWait ?? 'latency-spike') : 'cascading-failure',
        title: sentence,
        summary: `${row}.`,
        severity: severityOfHarm(harmOf(fault)),
        confidence: CONFIDENCE.stated,
        // A service may be slow or fail because of one that it calls, which the suspects take into account.
        culprits: first ? [first.component] : nodes.slice(-1),
        nodes,
        period,
        isLasting: run.isWhole && !after?.all,
        evidence: evidenceOf(run, fault),
        evidenceCount: Math.round(fault.during.bad),
      };
    });
}

/** A span is no row of the table, and is cited by its operation. */
function evidenceOf({ table }: Run, { place, routes }: RequestFault): Finding['evidence'] {
  const file = table.files.find(({ log }) => log.name === place.file);
  const offset = file ? table.line.subarray(file.firstRow, file.endRow).indexOf(place.line) : -1;
  return [file && offset >= 0 ? file.firstRow + offset : { ...place, text: quoteLine(routes[0] ?? '') }];
}

/** Retries are a storm if they alone come several times as fast as all that their writers logged before. */
export function retryStorms(observed: Observed): Finding[] {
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
  const facts = fromRows(run, rows);
  return [
    {
      ...facts,
      pattern: 'retry-storm',
      title: `${nameAll(facts.nodes, 'a process')} logged ${rows.length} retries${during(run, period)}`,
      severity: severityAt(observed, period, 'high'),
      confidence: CONFIDENCE.stated,
      culprits: facts.nodes,
    },
  ];
}
