/** Names what went wrong with ids and replicas. */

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

/** The pattern, and another that would look the same. */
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

/** A task that a worker took and never finished is orphaned. Anything else that stops was lost on its way. */
function wasTaken({ steps }: WorkItem): boolean {
  const did = (...wanted: Action[]): boolean =>
    steps.some(({ actions }) => wanted.some((action) => actions.has(action)));
  return did('claim', 'take') && !did('finish', 'emit');
}

/** A member that stays out, a replica that differs from all others, or the only node that does something twice. */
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
