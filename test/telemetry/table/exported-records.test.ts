import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { readTable } from './read-table.ts';

const TIME_MS = Date.parse('2024-05-01T10:00:00.123Z');
const TRACE = 'ab'.repeat(16);
const pair = (key: string, stringValue: string) => ({ key, value: { stringValue } });
const OTLP = `${JSON.stringify({
  resourceLogs: [
    {
      resource: { attributes: [pair('service.name', 'cart'), pair('process.pid', '7')] },
      scopeLogs: [
        {
          logRecords: [
            {
              timeUnixNano: `${TIME_MS}000000`,
              severityNumber: 17,
              body: { stringValue: 'save failed' },
              attributes: [pair('exception.stacktrace', 'Error: full\n    at save (a.js:1:1)')],
              traceId: TRACE,
            },
          ],
        },
      ],
    },
  ],
})}\n`;
const line = (members: object = {}): string =>
  `${JSON.stringify({ level: 50, time: TIME_MS, msg: 'save failed', ...members })}\n`;
const TEXT = '2024-05-01 10:00:00,123 ERROR save failed\n';

/** The file of each record that is read. */
async function readAll(logs: Record<string, string>): Promise<string[]> {
  const { table, rows } = await readTable({ 'otlp.jsonl': OTLP, ...logs });
  return rows.map((row) => table.fileOf(row).log.name);
}

describe('a record in a log and in OTLP', () => {
  it.each([
    ['JSON', line({ pid: 7, trace_id: TRACE })],
    ['JSON with a slightly different time', line({ time: TIME_MS + 9 })],
    ['text', TEXT],
    ['text in whole seconds', TEXT.replace(',123', '')],
    ['text with the exported stack', `${TEXT}Error: full\n    at save (a.js:1:1)\n`],
    ['recorded output', '2024-05-01T10:00:00.400000000Z save failed\n'],
  ])('counts once in %s', async (_, text) => {
    expect(await readAll({ 'app.log': text })).toEqual(['otlp.jsonl']);
  });

  it.each([
    ['another message', line({ msg: 'load failed' })],
    ['another time', line({ time: TIME_MS + 300 })],
    ['another trace', line({ trace_id: 'cd'.repeat(16) })],
    ['another process', line({ pid: 8 })],
    ['lines that were not exported', `${TEXT}    at crash (b.js:2:2)\n`],
    ['a second occurrence', line() + line()],
  ])('stays with %s', async (_, text) => {
    expect(await readAll({ 'app.log': text })).toEqual(['app.log', 'otlp.jsonl']);
  });

  it('is paired with the nearest of two replicas', async () => {
    expect(await readAll({ 'a.log': line({ time: TIME_MS + 20 }), 'b.log': line() })).toEqual([
      'a.log',
      'otlp.jsonl',
    ]);
  });

  it.each([1, 50_000])('leaves %i other lines to the exporting service, with a warning', async (count) => {
    const others = Array.from({ length: count }, (_, i) =>
      line({
        time: TIME_MS + 5_000 + i,
        msg: `waiting for the lock on the table of open carts, attempt ${i}`,
      }),
    );
    const cwd = temporaryFolder({ 'logs.jsonl': OTLP, 'e2e.log': line() + others.join('') });
    const { stdout } = await runCommand(['query', '.', '--group-by', 'node'], { cwd });
    expect(stdout).toContain(`key: cart; count: ${count + 1};`);
    expect(stdout).toContain('Counted once: 1 record of e2e.log');
    const around = await runCommand(['query', '.', '--around', 'e2e.log:2'], { cwd });
    expect(around.stdout).toContain('save failed');
  });
});
