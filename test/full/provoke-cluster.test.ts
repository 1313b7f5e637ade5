// The search for a partition, on replicas that need only Node.js.
import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { CLI } from '../e2e/built-program.ts';
import { clusterFiles, replicas } from '../e2e/small-cluster.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

function provoke(files, ...args) {
  const words = [CLI, 'provoke', '--system', 'system.yaml', '--out', 'out', '--json', ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd: temporaryFolder(files),
    encoding: 'utf8',
  });
  return { status, stderr, ...JSON.parse(stdout || '{}') };
}

const NAMED = ['--fails-with', 'stale read'];

describe.runIf(process.platform === 'linux')('dsdebug provoke on a cluster', { timeout: 300_000 }, () => {
  it('gives the smallest partition, with what the scenario wrote and read', () => {
    const { status, failures } = provoke(clusterFiles(), ...NAMED);
    const fault = { action: 'partition', target: 'db.leader', others: 'db.follower', on: 'PUT /value/2' };
    expect([status, failures]).toMatchObject([1, [{ faults: [fault], failed: '4 of 4', without: '0 of 4' }]]);
    expect(failures[0].order).toMatch(
      /^cut db1 off from db2 for (up to )?\d{4} ms, at scenario's PUT \/value\/2/,
    );
    expect(failures[0].sequence.join('\n')).toMatch(
      /cut db1 off.*PUT \/value\/2 = 200 2.*db2 #\d+: GET \/value = 200 1/s,
    );
    expect(failures[0].sequence.join()).not.toContain('/copy');
  });

  it('counts the time-outs of a safe cluster as unavailability', () => {
    const { status, verdict, unconfirmed } = provoke(
      clusterFiles(replicas({ env: { SAFE: 1 } })),
      ...NAMED,
      '--max-runs',
      '6',
    );
    expect([status, unconfirmed]).toEqual([3, []]);
    expect(verdict).toMatch(
      /^Inconclusive: the search did not finish.*That failure was not found.*4 of the 4 runs with a partition failed in other ways/,
    );
  });

  it('gives no all-clear if links go around the taps', () => {
    const { status, verdict } = provoke(
      clusterFiles(replicas({}, '{{http.listen}}')),
      ...NAMED,
      '--max-runs',
      '4',
    );
    expect([status, verdict]).toEqual([
      2,
      expect.stringMatching(/^No all-clear.*db1 to db2.http.*announce \{\{http\}\}/),
    ]);
  });

  it('says at the start that partitions need the text of the failure', () => {
    expect(provoke(clusterFiles(), '--max-runs', '2').stderr).toMatch(
      /^dsdebug: partitions need --fails-with/,
    );
    expect(provoke(clusterFiles(), '--actions', 'partition')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('need --fails-with'),
    });
  });
});
