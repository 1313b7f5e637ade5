/** The `requests` fact: which requests failed or were slow, where and for whom, from spans and from request lines. */

import { firstOfEach } from '../../../common/collections.ts';
import { overlap } from '../../../common/interval.ts';
import type { Difference } from '../../../requests/difference.ts';
import { surveyRequests } from '../../../requests/survey.ts';
import { requestTable } from '../../../requests/table/request-table.ts';
import { countOf } from '../../../requests/weights.ts';
import type { AgentReport } from '../../../traces/agents/survey-agents.ts';
import { Clock } from '../../run/clock.ts';
import type { Question } from '../../run/question.ts';
import type { Run } from '../../run/run.ts';
import type { Observations, Phase, Statement } from '../../run/statement.ts';
import { describeAgents, surveyAgents } from './agents.ts';
import { describeFault } from './describe-fault.ts';
import { harmOf, type RequestFault } from './fault.ts';
import { findLeads } from './leads.ts';
import { countLines, type LineFault } from './line-faults.ts';
import { evenly, sampleLines } from './line-sample.ts';
import { readSpans, type Spans } from './read-spans.ts';
import { readRequestLines, serviceOfNode } from './request-lines.ts';
import { countSpans } from './span-faults.ts';
import { tracedLines } from './traced-lines.ts';

export interface RequestFacts extends Observations {
  readonly faults: readonly RequestFault[];
  readonly agents: AgentReport | undefined;
  /** The services that have spans, which show better than any other source how they are doing. */
  readonly traced: ReadonlySet<string>;
}

/** What one source of requests shows. */
interface Found {
  readonly faults: readonly RequestFault[];
  readonly statements: readonly Statement[];
  readonly differences: readonly Difference[];
}

interface Setting {
  readonly run: Run;
  readonly clock: Clock;
  /** It gets what was not read or tested. */
  readonly gaps: Set<string>;
  /** Whether to begin another family of tests. */
  hasTime(): boolean;
}

const NOTHING: Found = { faults: [], statements: [], differences: [] };
/** The time past the budget in which what was read is still tested. */
const GRACE_MS = 3_000;
const MEASURES = { failed: 'errors', rejected: 'rejections', slow: 'time' } as const;
/** Each is counted over all lines of its routes, and no page has room for more. */
const MAX_LEADS = 12;
/** The phases of this many bad requests decide whether they were to be expected. */
const PHASES_CHECKED = 50;
/** A difference of spans is stated from the first harm on, and is a failure from the second. */
const [NOTABLE, HARMFUL] = [0.15, 0.3];
/** What such a difference keeps of its harm as a failure, so that it stays below requests that fail. */
const BELOW_ERRORS = 0.4;

/** @param phaseOf tells the rows of a start-up, a teardown or a planned restart, in which bad requests are no failure */
export async function observeRequests(
  run: Run,
  question: Question,
  phaseOf: (row: number) => Phase | undefined,
): Promise<RequestFacts> {
  const { signal, deadlineMs = Infinity } = run.context;
  const spans = await readSpans(run, question);
  const gaps = new Set(spans.gaps);
  const hasTime = (): boolean => {
    signal?.throwIfAborted();
    const isLate = performance.now() > deadlineMs + GRACE_MS;
    if (isLate) gaps.add('the time budget ran out before all tests of requests were made');
    return !isLate;
  };
  const setting: Setting = { run, clock: new Clock(run.period ?? spans.store.period()[0]), gaps, hasTime };
  const traced = new Set(
    spans.traces.flatMap(({ requests, isBaseline }) =>
      isBaseline ? [] : requests.map(({ operation }) => operation.service),
    ),
  );
  const ofSpans = traced.size > 0 ? await observeSpans(setting, spans) : NOTHING;
  const ofLines = await observeLines(setting, phaseOf, ofSpans.faults, traced);
  const agents = surveyAgents(spans.store, question.period);
  const statements = [...ofSpans.statements, ...ofLines.statements].sort(
    (a, b) => (b.failure?.harm ?? 0) - (a.failure?.harm ?? 0),
  );
  return {
    statements: [...firstOfEach(statements, ({ text }) => text), ...(agents ? describeAgents(agents) : [])],
    differences: [...ofSpans.differences, ...ofLines.differences],
    gaps: [...gaps],
    warnings: spans.warnings,
    counts: { spans: spans.store.added },
    faults: [...ofSpans.faults, ...ofLines.faults],
    agents,
    traced,
  };
}

async function observeSpans({ run, clock, hasTime }: Setting, { traces, store }: Spans): Promise<Found> {
  const survey = surveyRequests(traces, hasTime);
  const table = requestTable(survey, await tracedLines(run));
  const found = findLeads(survey).flatMap((lead) => {
    const fault = countSpans(survey, lead, store.sampling > 1);
    return fault ? { fault, tested: lead.tested } : [];
  });
  const isTold = ({ fault, measure, service }: Difference): boolean =>
    found.some((own) =>
      fault ? own.tested === fault : MEASURES[own.fault.problem] === measure && own.fault.writer === service,
    );
  const others = table
    .filter(
      (row) =>
        row.harm >= NOTABLE && row.scope !== 'circumstance' && row.scope !== 'other-end' && !isTold(row),
    )
    .sort((a, b) => b.harm - a.harm)
    .map(
      ({ why, harm, component, period, file, line }): Statement => ({
        topic: 'requests',
        text: why,
        place: { file, line },
        period: period && { startMs: period.startMs, endMs: period.endMs ?? survey.span.endMs },
        nodes: [component],
        failure:
          harm >= HARMFUL
            ? { sentence: why.replace(/^since|^from/, capitalize), harm: harm * BELOW_ERRORS }
            : undefined,
      }),
    );
  const faults = found.map(({ fault }) => fault);
  // The table has no row for steady errors that hit only a part of an operation's work.
  const steady = found.filter(
    ({ fault, tested }) =>
      tested === undefined &&
      !table.some(({ measure, service }) => measure === MEASURES[fault.problem] && service === fault.writer),
  );
  return {
    faults,
    statements: [...faults.map((fault) => statementOf(fault, clock, harmOf(fault))), ...others],
    differences: [
      ...table,
      ...steady.map(
        ({ fault }): Difference => ({
          ...differenceOf(fault, clock),
          component: fault.writer,
          service: fault.writer,
          scope: 'own',
        }),
      ),
    ],
  };
}

/** @param known the faults that spans show. Lines that tell of the same are left out. */
async function observeLines(
  { run, clock, gaps, hasTime }: Setting,
  phaseOf: (row: number) => Phase | undefined,
  known: readonly RequestFault[],
  traced: ReadonlySet<string>,
): Promise<Found> {
  const lines = await readRequestLines(run);
  if (!lines.isComplete) gaps.add('the time budget ran out before all request lines were counted');
  const sample = sampleLines(run, lines);
  if (sample.length === 0) return NOTHING;
  const survey = surveyRequests(sample, hasTime);
  const leads = findLeads(survey).sort(
    (a, b) =>
      Number(a.problem !== 'failed') - Number(b.problem !== 'failed') || countOf(b.bad) - countOf(a.bad),
  );
  const counted = leads.slice(0, MAX_LEADS).flatMap((lead) => countLines(run, lines, survey, lead) ?? []);
  const faults = counted.filter(
    (fault) =>
      !known.some(
        ({ problem, writer, period }) =>
          problem === fault.problem && writer === fault.service && overlap(period, fault.period),
      ),
  );
  const isExpected = ({ rows }: LineFault): boolean => {
    const checked = evenly(rows, PHASES_CHECKED);
    return 2 * checked.filter((row) => phaseOf(row) !== undefined).length > checked.length;
  };
  const harmful = faults.filter((fault) => harmOf(fault) > 0 && !isExpected(fault));
  return {
    faults,
    statements: faults.map((fault) => statementOf(fault, clock, harmful.includes(fault) ? harmOf(fault) : 0)),
    // A line does not tell whether the fault arose in its service or in one that the service calls.
    differences: harmful
      .filter(
        ({ component, service, apart }) =>
          component !== '' && (!traced.has(service) || apart?.role === 'instance'),
      )
      .map((fault) => ({
        ...differenceOf(fault, clock),
        component: fault.component,
        service: fault.service,
        scope: 'inclusive',
        suffering: fault.writer === '' ? [] : [serviceOfNode(run, fault.writer)],
      })),
  };
}

function statementOf(fault: RequestFault, clock: Clock, harm: number): Statement {
  const { sentence, row } = describeFault(fault, clock);
  const { place, period, writer, called } = fault;
  const nodes = [writer, called ?? ''].filter((name) => name !== '');
  return {
    topic: 'requests',
    text: row,
    place,
    period,
    nodes,
    failure: harm > 0 ? { sentence, harm } : undefined,
  };
}

function differenceOf(
  fault: RequestFault,
  clock: Clock,
): Omit<Difference, 'component' | 'service' | 'scope'> {
  const { problem, period, before, times, place } = fault;
  return {
    measure: MEASURES[problem],
    harm: harmOf(fault),
    period: before && period,
    times,
    why: describeFault(fault, clock).row,
    ...place,
  };
}

function capitalize(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}
