import { describe, expect, it } from 'vitest';
import { hasContinuationRules } from '../../../src/logs/formats/records/open-record.ts';
import { FORMATS } from '../../../src/logs/formats/registry.ts';
import { withVariants } from '../formats/variants.ts';
import { compareReadings, logOf } from './compare-readings.ts';

const SAMPLES = FORMATS.flatMap(({ name, samples }) => samples.map(({ text }) => ({ name, text })));

describe('the sample of a format', () => {
  it.each(SAMPLES)('is read alike with any of its numbers changed: $name $text', async ({ text }) => {
    await compareReadings(withVariants(text));
  });

  it('is read alike among the samples of all other formats, and mostly skips the parsers', async () => {
    const indexable: string[] = [];
    let matched = 0;
    for (const { text } of SAMPLES) {
      const { blocks, matchedShare, records } = await compareReadings(logOf(30, () => text));
      // An unfinished record of a format with rules of its own would take all that follows.
      if (blocks > 0 && !records.some(({ format }) => hasContinuationRules(format))) indexable.push(text);
      if (matchedShare > 0.8) matched++;
    }
    expect(indexable.length / SAMPLES.length).toBeGreaterThan(0.7);
    expect(matched / SAMPLES.length).toBeGreaterThan(0.5);
    const { blocks } = await compareReadings(
      logOf(20, (i) => indexable.flatMap((text) => Array(1 + (i % 3)).fill(text))),
    );
    expect(blocks).toBeGreaterThan(1);
  });
});
