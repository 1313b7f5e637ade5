import { describe, expect, it } from 'vitest';
import { every, log4j } from '../../synthetic/write-log.ts';
import { pageFor } from '../changes/answer-for.ts';

const work = every(1, 0, 1_200, 'INFO order # stored');
const failing = every(1, 900.5, 1_200, 'ERROR ledger rejects posting #');
const justBefore = async (logs: Record<string, string>) =>
  /^Just before.*\n((?:-.*\n)*)/m.exec(await pageFor(logs))?.[1] ?? '';

describe('what came just before', () => {
  it('is any rare line on any node, with its values', async () => {
    const rows = await justBefore({
      'api.log': log4j(work, failing),
      'db.log': log4j(
        every(2, 0, 1_200, 'INFO wrote page #'),
        '895.5 INFO statement: DROP INDEX postings_by_day',
      ),
    });
    expect(rows).toMatch(/^-5s db: statement: DROP INDEX postings_by_day/);
  });

  it('names the replicas that did not log it', async () => {
    const rows = await justBefore({
      'api-1.log': log4j(work, '897.5 INFO the plumbing was rearranged revision=42', failing),
      'api-2.log': log4j(every(1, 0.3, 1_200, 'INFO order # stored')),
    });
    expect(rows).toMatch(/api-1: the plumbing was rearranged revision=42 \[not logged by api-2\]/);
  });

  it('has the values of the last occurrence of a line that came before', async () => {
    const rows = await justBefore({
      'api.log': log4j(work, '200.5 INFO flag 17 was turned on', '898.5 INFO flag 23 was turned on', failing),
    });
    expect(rows).toContain('flag 23');
    expect(rows).not.toContain('flag 17');
  });

  it('leaves out what is periodic, and what is far if something is near', async () => {
    const [timer, far] = [every(100, 99.5, 1_200, 'INFO swept the cache'), '700.5 INFO tuned the piano'];
    const rows = await justBefore({
      'api.log': log4j(work, timer, far, '890.5 INFO opened the hatch', failing),
    });
    expect(rows).toContain('hatch');
    expect(rows).not.toMatch(/swept|piano/);
    expect(await justBefore({ 'api.log': log4j(work, timer, far, failing) })).toContain('piano');
  });

  it('includes a job that has not finished, and not one that has', async () => {
    const logs = (end: string) => ({
      'api.log': log4j(
        work,
        '600.5 INFO started the yearly export',
        end,
        '890.5 INFO opened the hatch',
        failing,
      ),
    });
    expect(await justBefore(logs(''))).toMatch(/started the yearly export \[no end was found\]/);
    expect(await justBefore(logs('650.5 INFO the yearly export is done'))).not.toContain('export');
  });

  it('includes a value that grew until then', async () => {
    const lag = every(10, 300, 890, (n) => `INFO loaded a batch lag=${n * 1_000}`);
    const rows = await justBefore({
      'api.log': log4j(work, every(10, 0, 300, 'INFO loaded a batch lag=5'), lag, failing),
    });
    expect(rows).toContain('lag');
  });
});
