import { describe, expect, it } from 'vitest';
import { writeFiles } from '../../analysis/state/compare-files.ts';
import { runCommand } from '../run-command.ts';
import { startServer, textOf } from '../start-server.ts';

const snapshot = (node, clock, owner) => ({ node, clock, plan: { t1: { owner }, t2: { owner: null } } });
const FILES = {
  'n1.json': snapshot('n1', { n1: 2, n2: 1 }, 'n1'),
  'n2.json': snapshot('n2', { n1: 2, n2: 1 }, 'n2'),
  'n3.yaml': 'node: n3\nclock: {n1: 1}\nplan:\n  t2:\n    owner:\n',
};

describe('compare_state', () => {
  it('reports a broken merge as structured content and as text', async () => {
    const server = await startServer(writeFiles(FILES));
    const { tools } = await server.client.listTools();
    expect(JSON.stringify(tools.find(({ name }) => name === 'compare_state')).length).toBeLessThanOrEqual(
      2700,
    );
    const result = await server.call('compare_state', { paths: ['.'] });
    expect(result.structuredContent).toMatchObject({
      verdict: 'diverged',
      groups: [['n1'], ['n2'], ['n3']],
      differences: [
        {
          path: 'plan.t1',
          relation: 'same-version',
          behind: ['n3'],
          values: [{ value: { owner: 'n1' } }, { value: { owner: 'n2' } }, { nodes: ['n3'], missing: true }],
        },
      ],
      ignored: ['node'],
    });
    expect(textOf(result)).toMatch(/n3 +\| +\| \{n1:1\} +\| true/);
    for (const [args, message] of [
      [{ paths: ['n1.json'] }, /At least two snapshots/],
      [{ paths: ['n1.json', 'n4.json'] }, /No such file/],
      [{ paths: ['n1.json', writeFiles(FILES)] }, /outside the allowed folders/],
      [{ paths: ['n1.json', '-'] }, /only on the command line/],
      [{ paths: ['.'], keys: 'id' }, /key/],
    ]) {
      const failure = await server.call('compare_state', args);
      expect(failure.isError).toBe(true);
      expect(textOf(failure)).toMatch(message);
    }
  });
});

describe('dsdebug compare-state', () => {
  const run = (args, input) => runCommand(['compare-state', ...args], { cwd: writeFiles(FILES), input });

  it.each([
    [['n1.json', 'n2.json'], 0, /diverged/],
    [['n1.json', 'n2.json', '--fail-on-diverged'], 1, /diverged/],
    [['n1.json', 'n3.yaml', '--fail-on-diverged'], 0, /lagging\. n3 is behind/],
    [
      ['n1.json', 'n2.json', '--ignore', 'owner,nope', '--json'],
      0,
      /"verdict":"equal".*nope matches nothing/,
    ],
    [[], 2, /^$/],
  ])('with %j exits with %i', async (args, status, output) => {
    expect(await run(args)).toMatchObject({ status, stdout: expect.stringMatching(output) });
  });

  it('fails the gate if a snapshot could not be compared', async () => {
    const cwd = writeFiles({ 'a.json': '{"n":1}', 'b.json': '{"n":1}', 'c.json': '' });
    expect((await runCommand(['compare-state', '.', '--fail-on-diverged'], { cwd })).status).toBe(1);
    const { status, stdout } = await runCommand(['compare-state', '.', '--json'], { cwd });
    expect([status, JSON.parse(stdout).partial]).toEqual([0, true]);
  });

  it('reads one snapshot from standard input', async () => {
    expect((await run(['n3.yaml', '-'], FILES['n3.yaml'])).stdout).toMatch(/^Verdict: equal/);
  });
});
