/** Slow requests, failed calls, alarming metrics, and retries that multiply the load. */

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

const MAX_NAMED = 5;
const MIN_RETRIES = 100;
/** What a difference that is no bad request keeps of its harm, so that it stays below requests that fail. */
const BELOW_ERRORS = 0.4;
/** Requests and objects say more about a failure than a metric does. */
const MAX_METRIC_HARM = 0.5;
/** That of a logged error which is new, and of a few failed requests that were always there. */
const SPAN_HARM = { new: 0.3, steady: 0.1 };
/** Bad requests that cover this share of the logs were always there. */
const THROUGHOUT = 0.9;

/** Failed requests that went to no other service have no name of their own: their errors tell what happened. */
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
          (!before || lengthOf(period) >= THROUGHOUT * (run.period ? lengthOf(run.period) : Infinity)),
        evidence: [evidenceAt(run, fact.problem.place, fact.problem.routes[0] ?? '')],
        evidenceCount: Math.round(during.bad),
      });
    }),
    ...factsOf(observed, 'request-change').map((fact) =>
      problemOf(fact, { harm: BELOW_ERRORS * fact.difference.harm }),
    ),
    ...factsOf(observed, 'peers')
      .filter(({ difference }) => difference.scope !== 'contributing')
      .map((fact) => {
        const { measure, harm, file, line, operation = '' } = fact.difference;
        return problemOf(fact, {
          pattern: measure === 'errors' ? undefined : 'latency-spike',
          harm: BELOW_ERRORS * harm,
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
  // The verdict tells a stray error in any case, so it must not move the incident away from a problem of many requests.
  const most = (maxBy(measured, ({ harm }) => harm)?.harm ?? Infinity) / 2;
  const errors = factsOf(observed, 'failed-spans').flatMap((fact) => spanProblem(fact, most) ?? []);
  return [...measured, ...errors.slice(0, MAX_NAMED)];
}

/** Like a logged error, one that spans the input does harm only if requests fail with it. */
function spanProblem(fact: FactOf<'failed-spans'>, maxHarm: number): Problem | undefined {
  const { behavior, phase, isCounted, isOrigin, spans } = fact;
  if (behavior === 'usual' || phase !== undefined || isCounted || !isOrigin) return undefined;
  const isSteady = behavior === 'steady';
  if (isSteady && spans.every((span) => entryOf(span).outcome !== 'failed')) return undefined;
  return problemOf(fact, { harm: Math.min(SPAN_HARM[behavior], maxHarm), isSteady });
}

/** A span is no row of the table, and is cited by its operation. */
function evidenceAt({ table }: Run, place: Place, operation: string): Problem['evidence'][number] {
  const file = table.files.find(({ log }) => log.name === place.file);
  const offset = file ? table.line.subarray(file.firstRow, file.endRow).indexOf(place.line) : -1;
  return file && offset >= 0 ? file.firstRow + offset : { ...place, text: quoteLine(operation) };
}

/** Retries are a storm if they alone come several times as fast as all that their writers logged before. */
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
