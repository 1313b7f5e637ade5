/**
 * Two rules for `judge.ts` about numbers in log lines. `risenNumbers` gives a pattern to a number that rose
 * for a time (a shift, from `changes/shifts.ts`). `memoryLeaks` decides whether growing memory (from
 * `changes/growth.ts`) is a leak.
 */

import type { PatternId } from '#catalog/patterns/names';
import { firstOfEach } from '#common/collections';
import { wordsOfName } from '#formats/logs/fields/names';
import { countsObjects } from '../../changes/growth.ts';
import type { Shift } from '../../changes/shifts.ts';
import type { Observed } from '../../observed.ts';
import { factsOf } from '../../observed.ts';
import { writersOf } from '../../run/run.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';
import { aboutRows, fromRows, severityAt } from './from-rows.ts';

/** Users do not notice a smaller rise of a duration: 5 ms to 50 ms is ignored, and 50 ms to 150 ms counts. */
const MIN_DELAY_MS = 100;
/** The harm of a leak is low, because nothing may have failed yet. */
const GROWTH_HARM = 0.2;
/** What a rise means, by a word in the name of the number. */
const PATTERN_BY_WORD: Readonly<Record<string, PatternId>> = {
  lag: 'replication-lag',
  behind: 'replication-lag',
  backlog: 'message-delay',
  queue: 'message-delay',
  queued: 'message-delay',
};

/** The largest rise for each pattern. The name of a number says little, so the confidence is only `lead`. */
export function risenNumbers(observed: Observed, failures: readonly Problem[]): Problem[] {
  const { run } = observed;
  const rises = observed.shifts.flatMap((shift) => {
    const pattern = patternOf(shift);
    return pattern ? { shift, pattern } : [];
  });
  return firstOfEach(rises, ({ pattern }) => pattern).map(({ shift, pattern }) =>
    problemOf(
      { type: 'shift', shift, ...aboutRows(run, shift.rows) },
      {
        ...fromRows(run, shift.rows),
        pattern,
        severity: severityAt(failures, shift.period, 'medium'),
        confidence: CONFIDENCE.lead,
        evidence: [shift.typicalRow],
      },
    ),
  );
}

function patternOf({ label, unit, before, during: risen }: Shift): PatternId | undefined {
  if (risen - before < (unit === 'ms' ? MIN_DELAY_MS : 1)) return undefined;
  const word = wordsOfName(label).find((one) => Object.hasOwn(PATTERN_BY_WORD, one));
  if (word !== undefined) return PATTERN_BY_WORD[word];
  return unit === 'ms' ? 'latency-spike' : undefined;
}

/** Any heap grows between two collections, so a leak needs a further sign on the same node. */
export function memoryLeaks(observed: Observed, failures: readonly Problem[]): Problem[] {
  const { run } = observed;
  const grown = factsOf(observed, 'growth');
  if (grown.length === 0) return [];
  const signs = new Set([
    ...writersOf(run, run.signals.rowsWith('out-of-memory', 'oom-killed', 'memory-pressure', 'gc-pause')),
    ...failures.flatMap(({ pattern, culprits }) => (pattern === 'memory-exhaustion' ? culprits : [])),
    ...factsOf(observed, 'metric').flatMap(({ anomaly, nodes }) => {
      const isGrowing = anomaly?.change === 'trend' && (anomaly.during ?? 0) > anomaly.before;
      return isGrowing && countsObjects(anomaly.signal.series.metric) ? nodes : [];
    }),
  ]);
  return grown
    .filter(({ isRetained, nodes }) => isRetained || nodes.some((node) => signs.has(node)))
    .map((fact) =>
      problemOf(fact, {
        ...fromRows(observed.run, fact.rows),
        pattern: 'memory-leak',
        harm: GROWTH_HARM,
        culprits: fact.nodes,
      }),
    );
}
