import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findDifferences, queryLogs, reconstructTrace } from '#index';
import { clusterRecording, type Line } from '../../cluster-recording.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { diagnoseFiles, timeAt } from './diagnose-files.ts';

const diagnose = (...options: Parameters<typeof clusterRecording>) =>
  diagnoseFiles(clusterRecording(...options));
const refusals = (peer: string, ...seconds: number[]) =>
  seconds.map((second): Line => [second, `ERROR connect to ${peer}:7000 failed: connection refused`]);

describe('the page of a cluster', () => {
  it('is calm for a healthy run, in which followers reject writes', async () => {
    const { page } = await diagnose();
    expect(page).toMatch(/^No incident/);
    expect(page).toContain('"db1 -> db2 #1: PING 5": 112 like it between replicas, median gap 500 ms');
    expect(page).not.toContain('Injected');
  });

  it('leads with the rejections if the command failed without a partition', async () => {
    const { verdict } = await diagnose({ manifest: { exit_status: 1 } });
    expect(verdict).toContain('were rejected 26 of 26 times');
  });

  it('names a partition and its leaders, and takes nothing that it held for slow', async () => {
    const lines = { db2: refusals('db1', 9, 11, 13, 17), db3: refusals('db1', 9, 11, 13, 17) };
    const { page, findings = [] } = await diagnose({ partition: {}, lines });
    expect(page).toMatch(/^An injected partition from 08:00:08 to 08:00:14 cut db1 off from db2 and db3\. /);
    expect(page).toContain(
      'Injected\n08:00:08.000-08:00:14.000 cut db1 off from db2 and db3 for 6000 ms at test',
    );
    expect(page).toContain('as it logged; during the partition, db2 from 08:00:10.000');
    expect(page).toContain('48 records across the injected partition or at its end, held up to 5.8 s');
    expect(page).toContain('slowest answer 2 ms');
    expect(page).not.toContain('were slow');
    expect(findings.map(({ pattern }) => pattern)).not.toContain('network-partition');
  });

  it('gives the direction, and folds no message that goes the other way', async () => {
    const wire: Line[] = [[9, 'db1 -> db2 #1: SNAPSHOT']];
    const files = clusterRecording({ partition: { direction: 'in' }, lines: { wire } });
    expect((await diagnoseFiles(files)).verdict).toContain('cut the messages from db2 and db3 to db1');
    const { records } = await queryLogs({ paths: [temporaryFolder(files)], since: timeAt(9), limit: 20 });
    expect(records.find(({ text }) => text.includes('SNAPSHOT'))).not.toHaveProperty('folded');
  });

  it('does not put what the stop of the replicas broke down to a partition that lasted until then', async () => {
    const lines = { db2: refusals('db3', 29.1, 29.2) };
    const { page } = await diagnose({ partition: { ended_at: timeAt(29) }, lines });
    expect(page).toMatch(/\(teardown\) error[^\n]*connect to db3/);
    expect(page).not.toContain('(injected fault)');
  });

  it.each([
    'db2 -> db1 #1: ERR disk full (failed in 2 ms: PING)',
    'db1 -> test #7: no answer: test closed the connection (failed in 900 ms: PUT /jobs/9)',
  ])('shows a failure during a partition: %s', async (text) => {
    const wire = [9, 10, 11, 12, 13].map((second): Line => [second, text]);
    const { page } = await diagnose({ partition: {}, lines: { wire } });
    expect(page.split('Folded messages')[0]).toContain(text);
    expect(page).not.toContain('(injected fault)');
  });

  it('folds nothing between services that are no replicas', async () => {
    const services = ['db1', 'db2', 'db3'].map((name) => ({ name, command: 'db' }));
    expect((await diagnose({ manifest: { services } })).page).not.toContain('Folded messages');
  });

  it('skips what the command wrote into its own folder, unless that is passed', async () => {
    const files = { ...clusterRecording(), 'files/out.log': `${timeAt(9)} ERROR write lost\n` };
    expect((await diagnoseFiles(files)).page).toBe((await diagnose()).page);
    expect((await diagnoseFiles(files, { paths: ['files'] })).page).toContain('write lost');
  });
});

describe('the messages between replicas', () => {
  const wire = () => [join(temporaryFolder(clusterRecording({ partition: {} })), 'wire.log')];

  it('are folded in a query, unless it asks for them', async () => {
    const all = await queryLogs({ paths: wire(), limit: 10 });
    expect(all.records.filter(({ text }) => text.includes(': PING '))).toMatchObject([
      { folded: '88 like it between replicas, median gap 500 ms on a connection' },
    ]);
    const asked = await queryLogs({ paths: wire(), text: ': PING ', limit: 10 });
    expect(asked.records.map(({ folded }) => folded)).toEqual(new Array(10).fill(undefined));
  });

  it('are no traces, and one arrow of a sequence diagram', async () => {
    const { summary, visualization } = await reconstructTrace({ paths: wire(), visualize: 'sequence' });
    expect(summary.traces).toBe(78);
    expect(visualization.text.match(/PING.*/g)).toEqual([expect.stringContaining('[88 like it')]);
  });

  it('are counted, and not compared, in a comparison', async () => {
    const answer = await findDifferences({
      paths: wire(),
      baseline_paths: [temporaryFolder(clusterRecording())],
    });
    expect(JSON.stringify(answer.differences ?? [])).not.toContain('PING');
    expect(answer.warnings).toContainEqual(expect.stringContaining('not compared: 224 messages'));
  });
});
