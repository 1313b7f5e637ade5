/** Names numbers that rose for a time or keep growing. */

import type { PatternId } from '../../../catalog/patterns/names.ts';
import { firstOfEach } from '../../../common/collections.ts';
import { duration } from '../../../common/format-numbers.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { wordsOfName } from '../../../logs/fields/names.ts';
import type { Shift } from '../../changes/shifts.ts';
import type { Observed } from '../../observed.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';
import { during, fromRows, nameAll, severityAt } from './from-rows.ts';

/** Users do not notice a smaller rise of a duration. */
const MIN_DELAY_MS = 100;
/** What a rise means, by a word in the name of the number. */
const BY_WORD: Readonly<Record<string, PatternId>> = {
  lag: 'replication-lag',
  behind: 'replication-lag',
  backlog: 'message-delay',
  queue: 'message-delay',
  queued: 'message-delay',
};

/** The largest rise of each pattern. A name alone says little about a number, so these are leads. */
export function risenNumbers(observed: Observed): Finding[] {
  const { run } = observed;
  const rises = observed.shifts.flatMap((shift) => {
    const pattern = patternOf(shift);
    return pattern ? { shift, pattern } : [];
  });
  return firstOfEach(rises, ({ pattern }) => pattern).map(({ shift, pattern }): Finding => {
    const facts = fromRows(run, shift.rows);
    const [from, to] = [shift.before, shift.during].map((value) =>
      shift.unit === 'ms' ? duration(value) : value.toLocaleString('en-US'),
    );
    const name = `"${quoteLine(shift.label)}" on ${nameAll(facts.nodes, 'a process')}`;
    return {
      ...facts,
      pattern,
      title: `the median of ${name} rose from ${from} to ${to}${during(run, shift.period)}`,
      severity: severityAt(observed, shift.period, 'medium'),
      confidence: CONFIDENCE.lead,
      culprits: [],
      evidence: [shift.typicalRow],
    };
  });
}

function patternOf({ label, unit, before, during: risen }: Shift): PatternId | undefined {
  if (risen - before < (unit === 'ms' ? MIN_DELAY_MS : 1)) return undefined;
  const word = wordsOfName(label).find((one) => Object.hasOwn(BY_WORD, one));
  if (word !== undefined) return BY_WORD[word];
  return unit === 'ms' ? 'latency-spike' : undefined;
}

export function memoryLeaks({ run, growth }: Observed): Finding[] {
  return growth.growths.map(({ rows, statement }) => ({
    ...fromRows(run, rows),
    pattern: 'memory-leak',
    title: statement.text,
    severity: 'medium',
    confidence: CONFIDENCE.stated,
    culprits: statement.nodes,
  }));
}
