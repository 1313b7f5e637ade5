import { appendFileSync, copyFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { startServer, textOf } from '../../app/start-server.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { EXPORTS, upTo } from './exports.ts';

const log = (from, count) => EXPORTS['plain.log'](upTo(count).map((i) => from + i));
const OLD = log(0, 30);

async function queryAfter(change, { paths = ['logs'], restarts = false, query = { nodes: ['api'] } } = {}) {
  const folder = temporaryFolder({ 'logs/api.log': OLD, 'logs/db.log': log(1, 31) });
  const first = await startServer(folder);
  const { analysis_id } = (await first.call('analyze_logs', { paths })).structuredContent;
  change(join(folder, 'logs/api.log'));
  const result = await (restarts ? await startServer(folder) : first).call('query_logs', {
    analysis_id,
    ...query,
  });
  return { answer: result.structuredContent, text: textOf(result) };
}

const rotateBy = (move) => (path) => {
  move(path, `${path}.1`);
  writeFileSync(path, log(100, 40));
};

describe('a query by analysis_id', () => {
  describe.each([[['logs']], [['logs/*.log']], [['logs/api.log', 'logs/db.log']]])('of %j', (paths) => {
    it.each([
      ['a rename', rotateBy(renameSync), 70, 'the analyzed lines are now in api.log.1'],
      ['copytruncate', rotateBy(copyFileSync), 70, 'the analyzed lines are now in api.log.1'],
      [
        'compression',
        rotateBy((_, to) => writeFileSync(`${to}.gz`, gzipSync(OLD))),
        70,
        'api.log.1.gz is new',
      ],
      ['an edit', (path) => writeFileSync(path, log(5, 25)), 25, 'api.log was modified'],
      ['a deletion', (path) => rmSync(path), 0, 'api.log is gone'],
    ])('reads the current files after %s, and says so first', async (_, change, total, warning) => {
      const { answer, text } = await queryAfter(change, { paths });
      expect(JSON.stringify(answer)).toMatch(/^\{"notice":"Stale/);
      expect(text).toMatch(/^Stale/);
      expect(answer.total).toBe(total);
      expect(answer.warnings[0]).toContain(warning);
    });
  });

  it.each([
    ['in another process', rotateBy(renameSync), { restarts: true }],
    ['around a line', rotateBy(renameSync), { query: { around: { file: 'api.log', line: 3 } } }],
    ['if a log was added', (path) => writeFileSync(join(path, '../web.log'), log(7, 9)), {}],
  ])('is marked as stale %s', async (_, change, options) => {
    expect((await queryAfter(change, options)).answer.notice).toContain('Stale');
  });

  it('is an error if all logs are gone', async () => {
    const { text } = await queryAfter((path) => rmSync(join(path, '..'), { recursive: true }));
    expect(text).toMatch(/No such file|No file matches/);
  });

  it.each([
    ['nothing changed', () => {}, 30],
    ['a log has only grown', (path) => appendFileSync(path, log(30, 2)), 32],
    ['notes were added', (path) => writeFileSync(join(path, '../notes.md'), '# Notes\n'), 30],
  ])('has no notice if %s', async (_, change, total) => {
    const { answer } = await queryAfter(change);
    expect(answer.total).toBe(total);
    expect(answer).not.toHaveProperty('notice');
  });
});
