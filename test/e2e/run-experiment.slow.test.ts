// `run_experiment` through the built server, and the library's functions.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { findListener } from '#experiments/taps/loopback';
import { provoke, runExperiment } from '#index';
import { spawnCommand, spawnServer } from './built-program.ts';
import { ATOMIC, counterSystem, RACY } from './counter-system.ts';

const HOLD = { action: 'hold', ms: 1500, on: 'PUT /count' };
const PATIENT = { timeout: 120_000 };

async function serve(step: string, { settings = '', env = {} } = {}) {
  const { cwd, port } = await counterSystem(step, settings);
  const DSDEBUG_SYSTEMS = [`counter=${join(cwd, 'system.yaml')}`, 'lost=missing.yaml'].join(delimiter);
  const server = await spawnServer(cwd, { DSDEBUG_SYSTEMS, ...env });
  const call = async (args) => {
    const { structuredContent, content } = await server.call('run_experiment', args);
    return structuredContent ?? content[0].text;
  };
  return { ...server, call, cwd, port };
}

describe.runIf(process.platform === 'linux')('run_experiment', () => {
  it('does not exist unless the user names a system', async () => {
    const { cwd } = await counterSystem(ATOMIC);
    const { client, call } = await spawnServer(cwd);
    expect((await client.listTools()).tools.map(({ name }) => name)).not.toContain('run_experiment');
    expect(await call('run_experiment', { system: 'system.yaml' })).toMatchObject({
      isError: true,
      content: [{ text: expect.stringContaining('DSDEBUG_SYSTEMS') }],
    });
  });

  it('lists the systems, and refuses all that the user did not allow', async () => {
    const { call, cwd } = await serve(ATOMIC, { settings: 'actions: [hold, cut]' });
    expect((await call({})).systems).toMatchObject([
      { name: 'counter', services: ['store (tapped)'], actions: ['hold', 'cut', 'pause', 'isolate'] },
      { name: 'lost', problem: expect.stringContaining('cannot read the system file') },
    ]);
    for (const [args, message] of [
      [{ system: join(cwd, 'system.yaml') }, 'counter'],
      [{ system: 'lost' }, 'cannot read'],
      [{ system: 'counter', command: 'true' }, 'unknown parameter "command"'],
      [{ system: 'counter', search: true, actions: ['kill'] }, 'kill can harm data'],
      [{ system: 'counter', faults: [{ action: 'kill', on: 'PUT', target: 'store' }] }, 'kill can harm data'],
      [{ system: 'counter', faults: [{ action: 'hold', on: 'PUT' }] }, 'needs a duration'],
      [{ system: 'counter', fails_with: 'x' }, 'belongs to a search'],
      [{ system: 'counter', search: true, repeat: 2 }, 'chooses its own runs'],
      [{ resume: 'recording-1' }, 'cannot be resumed'],
    ])
      expect(await call(args)).toContain(message);
    expect(readdirSync(cwd).sort()).toEqual(['check.mjs', 'store.mjs', 'system.yaml']);
  });

  it('repeats the command as the file had it at the start, with progress', async () => {
    const { client, cwd } = await serve(RACY);
    writeFileSync(join(cwd, 'system.yaml'), 'command: touch edited');
    const messages = [];
    const { structuredContent: answer } = await client.callTool(
      { name: 'run_experiment', arguments: { system: 'counter', faults: [HOLD], repeat: 2 } },
      undefined,
      { ...PATIENT, onprogress: ({ message }) => messages.push(message) },
    );
    expect(answer).toMatchObject({
      runs: 2,
      failed: 2,
      failed_with: ['2 runs failed like "Error: 2 were added, but the count rose by 1"'],
    });
    expect(readdirSync(join(cwd, answer.folder, 'failed'))).toEqual(['run-01', 'run-02']);
    expect(messages[0]).toMatch(/of 2 runs/);
    expect(existsSync(join(cwd, 'edited'))).toBe(false);
  });

  it('goes on with a search in further calls, and leaves nothing running between them', async () => {
    const { call, port } = await serve(RACY, { env: { DSDEBUG_BUDGET_MS: '1' } });
    let answer = await call({ system: 'counter', search: true, fails_with: 'were added' });
    expect(answer).toMatchObject({ verdict: expect.stringMatching(/^Partial result/), runs: 1 });
    expect(await findListener(port)).toBeUndefined();
    while (answer.omissions) answer = await call(answer.omissions[0].see.arguments);
    expect(answer).toMatchObject({
      verdict: expect.stringMatching(/^Found in/),
      failures: [
        { faults: [{ action: 'hold' }], folder: expect.stringMatching(/^recording-[\d-]+\/failure-1$/) },
      ],
    });
  });

  it('refuses a second experiment, and ends the first when it is canceled', async () => {
    const { client, call, cwd } = await serve(`if (run === 1) await sleep(600000); ${ATOMIC}`);
    const canceling = new AbortController();
    const request = { name: 'run_experiment', arguments: { system: 'counter' } };
    const first = client.callTool(request, undefined, { ...PATIENT, signal: canceling.signal });
    await vi.waitUntil(() => existsSync(join(cwd, 'runs')), PATIENT);
    expect(await call({ system: 'counter' })).toContain('Another experiment is running');
    canceling.abort();
    await expect(first).rejects.toThrow();
    expect(await call({ system: 'counter', repeat: 1 })).toMatchObject({ passed: 1, failed: 0 });
  });

  it('gives no all-clear under a fault that never fires, and neither does record', async () => {
    const { cwd } = await counterSystem(ATOMIC);
    const { verdict, injected } = await runExperiment(
      { system: 'system.yaml', faults: [HOLD], repeat: 1 },
      { baseFolder: cwd },
    );
    expect(verdict).toBe('No run failed, but that shows nothing, since a fault never fired.');
    expect(injected).toEqual([{ action: 'hold', on: 'PUT /count', fired: false, runs: 0 }]);
    const options = [
      '--system',
      'system.yaml',
      '--port',
      '0',
      '--repeat',
      '1',
      '--fault',
      JSON.stringify(HOLD),
    ];
    expect(spawnCommand(['record', ...options], { cwd }).status).toBe(2);
  });

  it('is in the library, which also takes a file', async () => {
    const { cwd: baseFolder } = await counterSystem(RACY);
    const repeated = await runExperiment(
      { system: 'system.yaml', faults: [HOLD], repeat: 1 },
      { baseFolder },
    );
    expect(repeated).toMatchObject({ failed: 1, root: baseFolder, injected: [{ fired: true, runs: 1 }] });
    const first = await provoke(
      { system: 'system.yaml', fails_with: 'were added', max_time_s: 0.001 },
      { baseFolder },
    );
    expect(first).toMatchObject({
      outcome: 'inconclusive',
      verdict: expect.stringMatching(/^Inconclusive.*Nothing was injected.*The search ran out of its budget/),
    });
    expect(await runExperiment(first.next_steps[0].arguments, { baseFolder })).toMatchObject({
      outcome: 'found',
      failures: [{ folder: `${first.folder}/resumed-1/failure-1` }],
    });
  });

  it('resumes a folder with the named system, and takes neither a command nor a harmful action from it', async () => {
    const { call, cwd } = await serve(ATOMIC);
    const { folder, runs } = await call({ system: 'counter', search: true, max_time_s: 0.001 });
    const path = join(cwd, folder, 'dsdebug-search.json');
    const saved = JSON.parse(readFileSync(path, 'utf8'));
    const resumeWith = (origin) => {
      writeFileSync(path, JSON.stringify({ ...saved, origin: { ...saved.origin, ...origin } }));
      return call({ resume: folder, max_time_s: 0.001 });
    };
    const options = { '--': ['touch', 'stored'] };
    expect(await resumeWith({ options, call: undefined })).toContain('never runs a stored command');
    expect(await resumeWith({ call: { system: 'counter', actions: ['kill'] } })).toContain(
      'kill can harm data',
    );
    expect(await resumeWith({ call: { system: join(cwd, 'system.yaml') } })).toContain('counter');
    expect(await call({ resume: '..' })).toContain('outside the allowed folders');
    expect(await resumeWith({ options })).toMatchObject({ outcome: 'inconclusive', runs: runs + 1 });
    expect(existsSync(join(cwd, 'stored'))).toBe(false);
  });
});
