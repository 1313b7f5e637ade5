/**
 * Two rules for `judge.ts`. `requestProblems` makes problems of the facts about requests: slow or failed
 * requests, differences from the baseline or between peers, failed spans and alarming metrics. `retryStorms`
 * finds logged retries that multiply the load.
 */

import { distinct, maxBy } from '#common/collections';
import { lengthOf } from '#common/interval';
import { quoteLine } from '#common/safety/quote-line';
import { MIN_FACTOR } from '#common/statistics/change-test';
import { countBefore, mergeRows, periodOf } from '#common/time-order';
import { entryOf } from '#telemetry/requests/request';
import { SILENT_HARM } from '../../../requests/peers/silence-rows.ts';
import { harmOf } from '../../../requests/problems/problem.ts';
import { firstRow, isBackground } from '../../changes/change.ts';
import type { FactOf, Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import { nodesOf, type Place, type Run } from '../../run/run.ts';
import type { Problem } from '../problem.ts';
import { problemOf } from '../problem.ts';
import { aboutRows, fromRows, severityAt } from './from-rows.ts';

/** At most 5 problems of requests get a pattern, and at most 5 problems of failed spans are kept. */
const MAX_NAMED = 5;
/** 99 logged retries or fewer are never a storm. */
const MIN_RETRIES = 100;
/**
 * A difference from the baseline or from peers keeps this share of its harm, so that it ranks below requests
 * that fail: 0.6 becomes 0.24.
 */
const DIFFERENCE_HARM_SHARE = 0.4;
/**
 * The harm of a metric is capped, because requests and objects say more about a failure than a metric does.
 */
const MAX_METRIC_HARM = 0.5;
/** The harm of failed spans: like a logged error if they are new, and less if they were always there. */
const SPAN_HARM = { new: 0.3, steady: 0.1 };
/** Bad requests that cover this share of the run, such as 9 of 10 minutes, were always there. */
const THROUGHOUT_SHARE = 0.9;

/**
 * Slow requests become a `latency-spike`, and failed calls to another service a `cascading-failure`. Other
 * failed requests get no pattern, because their logged errors tell what happened.
 */
export function requestProblems(observed: Observed): Problem[] {
  const { run, metrics } = observed;
  const bad = factsOf(observed, 'requests')
    .filter(({ problem, isExpected }) => !isExpected && harmOf(problem) > 0)
    .sort((a, b) => harmOf(b.problem) - harmOf(a.problem));
  const named = bad
    .filter(
      ({ problem: { failureMode, called } }) =>
        failureMode === 'slow' || (failureMode === 'failed' && called),
    )
    .slice(0, MAX_NAMED);
  const measured = [
    ...bad.map((fact) => {
      const { failureMode, period, before, during, after, baseline } = fact.problem;
      const nodes = distinct(fact.nodes.map((name) => quoteLine(name)));
      return problemOf(fact, {
        pattern: named.includes(fact)
          ? failureMode === 'slow'
            ? 'latency-spike'
            : 'cascading-failure'
          : undefined,
        harm: harmOf(fact.problem),
        culprits: nodes.slice(-1),
        nodes,
        isLasting: run.isWhole && !after?.all,
        isSteady:
          !baseline?.all &&
          (!before || lengthOf(period) >= THROUGHOUT_SHARE * (run.period ? lengthOf(run.period) : Infinity)),
        evidence: [evidenceAt(run, fact.problem.place, fact.problem.routes[0] ?? '')],
        evidenceCount: Math.round(during.bad),
      });
    }),
    ...factsOf(observed, 'request-change').map((fact) =>
      problemOf(fact, { harm: DIFFERENCE_HARM_SHARE * fact.difference.harm }),
    ),
    ...factsOf(observed, 'peers')
      .filter(({ difference }) => difference.scope !== 'contributing')
      .map((fact) => {
        const { measure, harm, file, line, operation = '' } = fact.difference;
        return problemOf(fact, {
          pattern: measure === 'errors' ? undefined : 'latency-spike',
          harm: DIFFERENCE_HARM_SHARE * harm,
          culprits: fact.nodes,
          isSteady: true,
          evidence: [evidenceAt(run, { file, line }, operation)],
        });
      }),
    ...factsOf(observed, 'silent-node')
      .filter(({ isFailing }) => isFailing)
      .map((fact) => problemOf(fact, { harm: SILENT_HARM, culprits: fact.nodes })),
    ...factsOf(observed, 'metric')
      .filter((fact) => fact === metrics.failing)
      .map((fact) => problemOf(fact, { harm: Math.min(fact.row.harm, MAX_METRIC_HARM) })),
  ];
  // Failed spans get at most half of the greatest harm above. The verdict mentions a stray error in any case,
  // so that error must not move the incident away from a problem of many requests.
  const maxSpanHarm = (maxBy(measured, ({ harm }) => harm)?.harm ?? Infinity) / 2;
  const errors = factsOf(observed, 'failed-spans').flatMap((fact) => spanProblem(fact, maxSpanHarm) ?? []);
  return [...measured, ...errors.slice(0, MAX_NAMED)];
}

/**
 * Like a logged error, a span error that occurs throughout the input does harm only if requests fail with it.
 */
function spanProblem(fact: FactOf<'failed-spans'>, maxHarm: number): Problem | undefined {
  const { behavior, phase, isCounted, isOrigin, spans } = fact;
  if (behavior === 'usual' || phase !== undefined || isCounted || !isOrigin) return undefined;
  const isSteady = behavior === 'steady';
  if (isSteady && spans.every((span) => entryOf(span).outcome !== 'failed')) return undefined;
  return problemOf(fact, { harm: Math.min(SPAN_HARM[behavior], maxHarm), isSteady });
}

/** The row of the table at a place. A span has no row, and is cited by its operation. */
function evidenceAt({ table }: Run, place: Place, operation: string): Problem['evidence'][number] {
  const file = table.files.find(({ log }) => log.name === place.file);
  const offset = file ? table.line.subarray(file.firstRow, file.endRow).indexOf(place.line) : -1;
  return file && offset >= 0 ? file.firstRow + offset : { ...place, text: quoteLine(operation) };
}

/**
 * Retries are a storm if they come at least 3 times as fast as all earlier lines of the same nodes: 30
 * retries a second on nodes that used to log 10 lines a second.
 */
export function retryStorms(observed: Observed, failures: readonly Problem[]): Problem[] {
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
  return [
    problemOf(fact, { ...fromRows(run, rows), pattern: 'retry-storm', severity, culprits: fact.nodes }),
  ];
}
