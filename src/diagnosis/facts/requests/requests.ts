/** The `requests` fact: which requests failed or were slow, where and for whom, from spans and from request lines. */

import { firstOfEach } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { AgentReport } from '../../../traces/agents/survey-agents.ts';
import { Clock } from '../../run/clock.ts';
import type { Question } from '../../run/question.ts';
import type { Run } from '../../run/run.ts';
import type { Observations, Phase } from '../../run/statement.ts';
import { describeAgents, surveyAgents } from './agents.ts';
import { observeEmptyResults } from './empty-results.ts';
import type { RequestFault } from './fault.ts';
import type { RequestContext } from './found.ts';
import { observeLines } from './observe-lines.ts';
import { observeSpans } from './observe-spans.ts';
import type { Spans } from './read-spans.ts';

export interface RequestFacts extends Observations {
  readonly faults: readonly RequestFault[];
  readonly agents: AgentReport | undefined;
  /** The services that have spans, which show better than any other source how they are doing. */
  readonly traced: ReadonlySet<string>;
}

/** The time past the budget in which what was read is still tested. */
const GRACE_MS = 3_000;

/** @param phaseOf tells the rows of a start-up, a teardown or a planned restart, in which bad requests are no failure */
export async function observeRequests(
  run: Run,
  question: Question,
  spans: Spans,
  phaseOf: (row: number) => Phase | undefined,
): Promise<RequestFacts> {
  const { signal, deadlineMs = Infinity } = run.context;
  const { baselineRequests } = question;
  const gaps = new Set(spans.gaps);
  const hasTime = (): boolean => {
    signal?.throwIfAborted();
    const isLate = performance.now() > deadlineMs + GRACE_MS;
    if (isLate) gaps.add('the time budget ran out before all tests of requests were made');
    return !isLate;
  };
  const traced = new Set<string>();
  for (const { requests, isBaseline } of spans.traces)
    for (const { operation } of isBaseline ? [] : requests) traced.add(operation.service);
  const clock = new Clock(run.period ?? spans.store.period()[0]);
  const context: RequestContext = { run, clock, baselineRequests, traced, gaps, hasTime, phaseOf };
  const ofSpans = await observeSpans(context, spans);
  // The lines of reduced logs favor failed and slow requests, so their shares say nothing.
  const found =
    run.omitted.records > 0
      ? [ofSpans]
      : [ofSpans, await observeLines(context, ofSpans.faults), observeEmptyResults(context)];
  const failedSpans = sumBy(spans.traces, ({ requests, isBaseline }) =>
    isBaseline ? 0 : sumBy(requests, ({ outcome }) => Number(outcome === 'failed')),
  );
  const agents = surveyAgents(spans.store, question.period);
  const statements = found
    .flatMap((own) => own.statements)
    .sort((a, b) => (b.failure?.harm ?? 0) - (a.failure?.harm ?? 0));
  return {
    statements: [...firstOfEach(statements, ({ text }) => text), ...(agents ? describeAgents(agents) : [])],
    differences: found.flatMap(({ differences }) => differences),
    gaps: [...gaps],
    warnings: spans.warnings,
    counts: { spans: spans.count, failedSpans },
    faults: found.flatMap(({ faults }) => faults),
    agents,
    traced,
  };
}
