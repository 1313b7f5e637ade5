import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { startServer, textOf } from '../start-server.ts';

const WRITE_THEN_READ = `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}`;

describe('check_history', () => {
  it('accepts a valid history, and reports the file, lines and pattern of an anomaly', async () => {
    const folder = temporaryFolder();
    writeFileSync(
      join(folder, 'valid.edn'),
      `${WRITE_THEN_READ}\n{:process 1, :type :ok, :f :read, :value 1}\n`,
    );
    writeFileSync(
      join(folder, 'stale.edn'),
      `${WRITE_THEN_READ}\n{:process 1, :type :ok, :f :read, :value nil}\n`,
    );
    const server = await startServer(folder);
    const valid = await server.call('check_history', { path: 'valid.edn' });
    expect(valid.structuredContent).toMatchObject({ verdict: 'valid', model: 'register', operations: 2 });
    expect(valid.structuredContent).not.toHaveProperty('anomalies');
    const stale = await server.call('check_history', { path: 'stale.edn' });
    expect(stale.structuredContent).toMatchObject({
      verdict: 'invalid',
      file: 'stale.edn',
      anomalies: [{ type: 'stale-read', pattern: 'stale-read' }],
      smallest_counterexample: [
        { line: 1, end_line: 2 },
        { line: 3, end_line: 4 },
      ],
    });
    expect(textOf(stale)).toMatch(/^3 +\| 4 +\| 1 +\| read -> nil$/m);
  });

  it.each([
    [{}, /Pass either "path"/],
    [{ path: 'missing.edn' }, /No such file/],
    [{ path: '/etc/passwd' }, /outside the allowed folders/],
    [{ history: 'hello' }, /contains no operations.*Expected/],
    [{ history: '{:process 0, :type :invoke' }, /Line 1 .*ends in the middle of a value/],
    [{ history: '0 :invoke :write 1', model: 'registre' }, /"model".*did you mean register\?/],
    [{ history: '0 :invoke :write 1', anomalies: ['G1'] }, /apply only to transactional models/],
    [
      { history: '0 :invoke :txn [[:r :x nil]]', consistency_models: ['serialisable'] },
      /did you mean serializable/,
    ],
    [{ history: '0 :invoke :txn [[:x :y nil]]', model: 'list-append' }, /not a valid transaction step/],
  ])('rejects %j with advice', async (args, message) => {
    const server = await startServer(temporaryFolder());
    const result = await server.call('check_history', args);
    expect(result.isError).toBe(true);
    expect(textOf(result)).toMatch(message);
  });

  it('masks secrets in what it quotes', async () => {
    const server = await startServer(temporaryFolder());
    const history =
      '0 :invoke :read nil\n0 :ok :read "password=hunter2hunter2"\n1 :invoke :write 1\n1 :ok :write 1';
    const result = await server.call('check_history', { history, initial_value: 0 });
    expect(result.structuredContent).toMatchObject({ verdict: 'invalid' });
    expect(JSON.stringify(result)).not.toContain('hunter2');
  });
});
