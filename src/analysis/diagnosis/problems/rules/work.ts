/**
 * The rule for anomalies in the flow of work. `facts/work` follows ids, such as those of jobs and messages,
 * through the logs, and finds work that stopped, was repeated or came out of order, and replicas that differ.
 * This rule gives each anomaly its catalog pattern, harm and culprits, for `judge.ts`.
 */

import type { PatternId } from '#catalog/patterns/names';
import type { Anomaly } from '../../facts/work/anomaly.ts';
import type { WorkItem } from '../../facts/work/items.ts';
import type { Action } from '../../facts/work/vocabulary.ts';
import { WORK_HARM } from '../../facts/work/work.ts';
import type { Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import { ERROR } from '../../run/error-score.ts';
import { type Run, writersOf } from '../../run/run.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';

/** The evidence is at most 6 rows: 3 cases, if each case has two records. */
const CASES_CITED = 3;

export function workProblems(observed: Observed): Problem[] {
  return factsOf(observed, 'work').map((fact) => {
    const { anomaly } = fact;
    const rows = rowsOf(anomaly);
    const [pattern, alternative] = patternsOf(observed.run, anomaly);
    const isFailure = anomaly.type === 'diverged' || anomaly.isFailure;
    return problemOf(fact, {
      pattern,
      alternative,
      harm: isFailure ? WORK_HARM[anomaly.type] : 0,
      confidence: isFailure ? CONFIDENCE.stated : CONFIDENCE.lead,
      culprits: culpritsOf(observed.run, anomaly),
      evidence: rows.slice(0, 2 * CASES_CITED),
      evidenceCount: rows.length,
    });
  });
}

/** The pattern of an anomaly, and optionally a second pattern that would look the same. */
function patternsOf(run: Run, anomaly: Anomaly): [PatternId, PatternId?] {
  switch (anomaly.type) {
    case 'stopped':
      return anomaly.cases.some(({ item }) => wasTaken(item))
        ? ['orphaned-task', 'message-loss']
        : ['message-loss'];
    case 'repeated':
      return ['message-duplication'];
    case 'looping':
      return anomaly.cases.some(({ item }) => item.rows.some((row) => run.kindOf(row).errorScore >= ERROR))
        ? ['poison-message', 'livelock']
        : ['livelock'];
    case 'absent':
      return ['byzantine-silent-failure'];
    case 'late':
      return ['message-delay'];
    case 'reordered':
      return anomaly.cases.some(({ row, earlier }) => run.nodeOf(row) !== run.nodeOf(earlier))
        ? ['causal-order-violation', 'clock-skew']
        : ['message-reordering'];
    case 'two-owners':
      return ['task-double-claim'];
    case 'went-back':
      return anomaly.counter === 'progress' ? ['progress-regression'] : ['stale-read', 'lost-update'];
    case 'same-version':
      return ['lost-update', 'concurrent-update-conflict'];
    case 'diverged':
      return ['state-divergence'];
  }
}

/**
 * Whether a worker took an item and never finished it. Such an item is orphaned, and any other stopped item
 * was lost.
 */
function wasTaken({ steps }: WorkItem): boolean {
  const did = (...wanted: Action[]): boolean =>
    steps.some(({ actions }) => wanted.some((action) => actions.has(action)));
  return did('claim', 'take') && !did('finish', 'emit');
}

/**
 * The nodes at fault: an absent member, a replica that differs from all others, or the only node that repeats
 * work.
 */
function culpritsOf(run: Run, anomaly: Anomaly): string[] {
  switch (anomaly.type) {
    case 'absent':
      return [anomaly.actor];
    case 'diverged':
      return anomaly.odd === undefined ? [] : writersOf(run, [anomaly.odd]);
    case 'repeated':
    case 'same-version': {
      const writers = writersOf(run, rowsOf(anomaly));
      return writers.length === 1 ? writers : [];
    }
    default:
      return [];
  }
}

function rowsOf(anomaly: Anomaly): readonly number[] {
  if (anomaly.type === 'diverged') return anomaly.reports;
  return anomaly.cases.flatMap((one) => ('earlier' in one ? [one.row, one.earlier] : [one.row]));
}
