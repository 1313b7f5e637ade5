import { describe, expect, it } from 'vitest';
import { loadCatalog } from '../../../src/catalog/patterns/load-catalog.ts';
import { splitWords } from '../../../src/logs/fields/words.ts';
import { type KeptRecord, keptValues } from '../../../src/old-diagnosis/records/statements/kept-record.ts';
import { statementOf } from '../../../src/old-diagnosis/records/statements/statement.ts';
import { Vocabulary } from '../../../src/old-diagnosis/records/statements/vocabulary.ts';

/** Records that count how often their message is read. */
function countedRecords(length: number): { kept: KeptRecord[]; reads: () => number } {
  let reads = 0;
  const kept = Array.from({ length }, (_, i): KeptRecord => {
    const raw = `worker-1 claimed job-${i} at version ${i}`;
    const event = {
      line: i + 1,
      timeMs: i + 1,
      raw,
      fields: undefined,
      component: undefined,
      get message(): string {
        reads++;
        return raw;
      },
    };
    return { event, file: 'worker.log' };
  });
  return { kept, reads: () => reads };
}

describe('a kept record', () => {
  it('is read as a statement once, for probes, selections and several systems', () => {
    const { kept, reads } = countedRecords(50);
    for (let reader = 0; reader < 3; reader++) {
      const vocabulary = new Vocabulary(loadCatalog().coordination);
      expect(kept.filter((record) => statementOf(record, vocabulary).events.has('claim'))).toHaveLength(50);
    }
    // Once to find the header before it, and once to split it.
    expect(reads()).toBe(2 * 50);
  });

  it('is split into words once, for the changes and for the updates', () => {
    const { kept, reads } = countedRecords(50);
    for (const [i, record] of kept.entries()) {
      for (let reader = 0; reader < 3; reader++)
        expect(keptValues(record, [])).toContainEqual({ name: 'at version', value: { value: i, unit: '' } });
    }
    expect(reads()).toBe(50);
  });

  it('gives every reader the words that it holds', () => {
    const vocabulary = new Vocabulary(loadCatalog().coordination);
    const { kept } = countedRecords(50);
    const split = splitWords('worker-1 claimed job-99 at version 99');
    for (const record of kept) record.split = split;

    expect(
      kept.filter((record) => statementOf(record, vocabulary).values.get('job') === 'job-99'),
    ).toHaveLength(50);
  });
});
