import { describe, expect, it } from 'vitest';
import { json, logsOf, range } from '../synthetic/coordination-logs.ts';
import { analyzeFiles } from './analyze-files.ts';

async function warningsOf(count: number, fieldsOf: (n: number) => object): Promise<string> {
  const logs = logsOf(range(count).map((n) => [n / 100, 'worker-1', json(fieldsOf(n))]));
  return String((await analyzeFiles(logs)).warnings);
}

const claim = (n: number) => ({ msg: 'task claimed', taskId: `t-${n}` });

describe('the warning that tasks were not followed', () => {
  it('is given if there are too many claims', async () => {
    expect(await warningsOf(45_000, claim)).toMatch(/double claims.* can be missed/);
  });

  it.each([
    ['all claims were followed', 5_000, claim],
    ['the records are about something else', 45_000, (n) => ({ msg: 'page rendered', bytes: n % 97 })],
  ])('is absent if %s', async (_, count, fieldsOf) => {
    expect(await warningsOf(count, fieldsOf)).not.toContain('double claims');
  });
});
