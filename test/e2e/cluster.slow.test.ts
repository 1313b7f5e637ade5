import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { startSystem } from '#index';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { spawnCommand } from './built-program.ts';
import { NODE } from './counter-system.ts';
import { manifestIn, startRecording } from './recording.ts';
import { clusterFiles, replicas } from './small-cluster.ts';

async function record(files, ...args) {
  const { cwd, ended } = startRecording(['--system', 'system.yaml', ...args], files);
  return { cwd, ...(await ended), read: (name) => readFileSync(join(cwd, 'run', name), 'utf8') };
}

describe.runIf(process.platform === 'linux')('a cluster', () => {
  it('is partitioned in each shape, while the test reaches all replicas', async () => {
    await using system = await startSystem(join(temporaryFolder(clusterFiles()), 'system.yaml'), {
      out: temporaryFolder({}),
    });
    const ask = async (replica, path) =>
      (await fetch(`http://127.0.0.1:${system.address(`${replica}.http`).port}${path}`)).text();
    const CALLS = ['1>2', '2>1', '2>3', '3>1'];
    /** The calls between replicas that are reset. */
    async function resetBy(shape) {
      const fault = system.inject({ action: 'partition', on: 'GET /begin', reset: true, ...shape });
      await ask('db1', '/begin');
      const answers = await Promise.all(CALLS.map((call) => ask(`db${call[0]}`, `/call/${call[2]}`)));
      await fault.release();
      return CALLS.filter((_, i) => answers[i] === 'reset');
    }
    expect(await resetBy({ target: 'db.leader' })).toEqual(['1>2', '2>1', '3>1']);
    expect(await resetBy({ target: 'db.follower' })).toEqual(['1>2', '2>1', '2>3']);
    expect(await resetBy({ target: ['db1', 'db2'] })).toEqual(['2>3', '3>1']);
    expect(await resetBy({ target: 'db.leader', others: 'db3' })).toEqual(['3>1']);

    // In one direction, the request of the leader arrives, and only its answer waits.
    const deaf = system.inject({
      action: 'partition',
      on: 'GET /begin',
      target: 'db.leader',
      direction: 'in',
    });
    await ask('db1', '/begin');
    const earlier = system.messages.length;
    const routes = () =>
      system.messages.slice(earlier).flatMap((line) => / (db\d -> db\d) /.exec(line)?.[1] ?? []);
    const call = ask('db1', '/call/2');
    await expect.poll(routes, { timeout: 30_000 }).toEqual(['db1 -> db2']);
    expect(await ask('db2', '/call/3')).toBe('answered');
    expect(routes()).not.toContain('db2 -> db1');
    await deaf.release();
    expect([await call, routes().at(-1)]).toEqual(['answered', 'db2 -> db1']);
  });

  it('fails under a partition in runs that each have their own ports and folders', async () => {
    const more = {
      setup: 'echo prepared > note',
      check: 'cat {{shared}}/note > {{run}}/note; echo {{db1.http}} {{shared}} > {{run}}/place',
    };
    const fault = '{action: partition, target: db.follower, ms: 60000, on: PUT /value/2}';
    const db = replicas({ run: `[ -z "$(ls)" ] && touch used && ${replicas().run}` });
    const { cwd, status, stderr, read } = await record(
      clusterFiles(db, more),
      '--repeat',
      '2',
      '--fault',
      fault,
    );
    expect([status, stderr, readdirSync(join(cwd, 'run'))]).toEqual([
      1,
      expect.not.stringContaining('go around'),
      ['.gitignore', 'failed', 'services'],
    ]);
    const [first, second] = ['01', '02'].map((run) =>
      read(`failed/run-${run}/files/place`).trim().split(' '),
    );
    expect([first[0] === second[0], existsSync(first[1]), read('failed/run-02/files/note')]).toEqual([
      false,
      false,
      'prepared\n',
    ]);
    expect(read('failed/run-01/scenario.log').match(/Error: stale read/g)).toHaveLength(1);
    expect(manifestIn(cwd, 'failed/run-02')).toMatchObject({
      faults: [
        { hit: ['db2'], apart: ['db1', 'db3'], leaders: [{ group: 'db', name: 'db1', why: 'as it logged' }] },
      ],
      services: [{ name: 'db1', group: 'db' }, { name: 'db2' }, { name: 'db3' }],
    });
  });

  it('that does not start is tried once more, and that try leaves no log', async () => {
    const once = `if [ {{index}} = 2 ] && mkdir {{shared}}/tried; then echo FATAL unlucky; exit 1; fi 2>/dev/null; ${replicas().run}`;
    const { status, stderr, read } = await record(clusterFiles(replicas({ run: once })));
    expect([status, stderr]).toEqual([
      0,
      expect.stringMatching(/db2 ended.*unlucky.*Starting the cluster once more/),
    ]);
    expect(read('db2.log')).toMatch(/^\S+ became follower\n(?!.*became)/);
    const never = await record(clusterFiles(replicas({ run: 'echo no such option; exit 3' })));
    expect([never.status, never.stderr.match(/once more/g)?.length]).toEqual([2, 1]);
  });

  it('has a short connection named that goes around a tap, although the other links pass theirs', async () => {
    const call = `require('net').connect({{db3.http.listen.port}}, '127.0.0.1').end().resume()`;
    const command = `${NODE} scenario.mjs {{each db}}{{http}}{{end}} && ${NODE} -e "${call}"`;
    const { stderr } = await record(clusterFiles(replicas(), { command }));
    expect(stderr).toMatch(/touches them: (short connections|\S+) to db3.http. Let db announce \{\{http\}\}/);
  });

  it('has its peers called silent if none of their links passes a tap', async () => {
    const files = clusterFiles(replicas({}, '{{http.listen}}'), { command: 'true' });
    expect((await record(files)).stderr).toContain(
      'No connection of db with another replica or service passed a tap',
    );
  });

  it('is not called fixed if its links only avoid the partition, or it only refuses requests', async () => {
    const fault = [
      '--repeat',
      '4',
      '--fault',
      '{action: partition, target: db.follower, ms: 60000, on: PUT /value/1}',
    ];
    const broken = await record(clusterFiles(), ...fault);
    const verdictOn = async (db) => {
      const { cwd } = await record(clusterFiles(db), ...fault);
      return spawnCommand(['analyze', join(cwd, 'run'), '--before', join(broken.cwd, 'run')], {
        cwd,
      }).stdout.split('\n')[0];
    };
    expect(await verdictOn(replicas({}, '{{http.listen}}'))).toMatch(
      /^Not exercised: links went around the taps/,
    );
    expect(await verdictOn(replicas({ env: { SAFE: 1 } }))).toMatch(
      /^Not exercised: .*another text.*A safe cluster may refuse/,
    );
    const unsure = replicas({ run: `${replicas().run} | sed -u s/became.*/up/`, ready: 'up' });
    const { cwd } = await record(
      clusterFiles(unsure, { command: `${NODE} scenario.mjs {{db1.http}}` }),
      ...fault,
    );
    const { stdout } = spawnCommand(['analyze', join(cwd, 'run'), '--before', join(broken.cwd, 'run')], {
      cwd,
    });
    expect(stdout).toMatch(/^Not exercised: .*may have missed the leader/);
  }, 180_000);

  it('has its links around the taps named, and its UDP', async () => {
    const udp = `${NODE} -e "require('dgram').createSocket('udp4').bind(0, '127.0.0.1', () => console.log('bound'))" &`;
    const db = replicas({}, '{{http.listen}}');
    const { stderr } = await record(
      clusterFiles({ ...db, run: `${udp} ${db.run}`, ready: '/became[\\s\\S]*bound|bound[\\s\\S]*became/' }),
    );
    expect(stderr).toContain('db1 to db2.http, db1 to db3.http. Let db announce {{http}}');
    expect(stderr).toContain('No partition cuts UDP, on which these services listen: db1, db2, db3.');
  });
});
