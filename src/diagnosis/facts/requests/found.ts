/** What each source of requests gets and returns, and how a fault becomes a statement and a row for the ranking. */

import type { Difference } from '../../../requests/difference.ts';
import type { RequestCounts } from '../../../table/requests/request-counts.ts';
import type { Clock } from '../../run/clock.ts';
import type { Run } from '../../run/run.ts';
import type { Phase, Statement } from '../../run/statement.ts';
import { shortSentence } from '../short-sentence.ts';
import { describeFault } from './describe-fault.ts';
import { harmOf, type RequestFault } from './fault.ts';

export interface RequestContext {
  readonly run: Run;
  readonly clock: Clock;
  readonly baselineRequests: RequestCounts | undefined;
  /** The services that have spans. */
  readonly traced: ReadonlySet<string>;
  /** It gets what was not read or tested. */
  readonly gaps: Set<string>;
  /** Whether to begin another family of tests. */
  hasTime(): boolean;
  phaseOf(row: number): Phase | undefined;
}

export interface Found {
  readonly faults: readonly RequestFault[];
  readonly statements: readonly Statement[];
  readonly differences: readonly Difference[];
}

export const NOTHING: Found = { faults: [], statements: [], differences: [] };
export const MEASURES = { failed: 'errors', rejected: 'rejections', slow: 'time' } as const;

/** A difference that is no `RequestFault`, such as a missing call, is stated from this harm on. */
const NOTABLE = 0.2;
/** What it keeps of its harm as a failure, so that it stays below requests that fail. */
const BELOW_ERRORS = 0.4;

/** @param isExpected whether it belongs to a start-up, a teardown or a planned restart */
export function statementOf(fault: RequestFault, clock: Clock, isExpected = false): Statement {
  const { sentence, row } = describeFault(fault, clock);
  const { place, period, writer, called = '' } = fault;
  const harm = isExpected ? 0 : harmOf(fault);
  const nodes = [writer, called].filter((name) => name !== '');
  return {
    topic: 'requests',
    text: row,
    place,
    period,
    nodes,
    failure: harm > 0 ? { sentence, harm } : undefined,
  };
}

export function differenceOf(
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

/**
 * The differences that do harm by themselves, in their own words.
 * @param endMs the time of the last request
 */
export function statementsOfRows(rows: readonly Difference[], endMs: number): Statement[] {
  return rows
    .filter(({ harm, scope }) => harm >= NOTABLE && scope !== 'circumstance' && scope !== 'other-end')
    .map(({ why, harm, component, period, file, line }) => ({
      topic: 'requests',
      text: why,
      place: { file, line },
      period: period && { startMs: period.startMs, endMs: period.endMs ?? endMs },
      nodes: component === '' ? [] : [component],
      failure: {
        sentence: shortSentence(why.charAt(0).toUpperCase() + why.slice(1)),
        harm: harm * BELOW_ERRORS,
      },
    }));
}
