import { describe, expect, it } from 'vitest';
import { eventsOfText } from '../../../../src/logs/read-events.ts';
import { at, scanLines } from '../../../scan/scan-lines.ts';
import { readFile } from '../read-file.ts';

const cri = (rest: string, second = 0): string => `${at(second)} ${rest}`;
const docker = (log: string, stream = 'stdout'): string => JSON.stringify({ log, stream, time: at(0) });
const recordsOf = (lines: string[]) =>
  eventsOfText(lines.join('\n')).events.map(({ line, level, message }) => [line, level, message]);

describe('CRI partial lines', () => {
  it('are joined by stream and parsed as one text', () => {
    const lines = [
      'stdout P {"msg":"disk ',
      'stderr P WARN: sl',
      'stdout P is fu',
      'stderr F ow',
      'stdout F ll","level":"error"}',
      'stdout F INFO: next',
    ];
    expect(recordsOf(lines.map((line) => cri(line)))).toEqual([
      [1, 'error', 'disk is full'],
      [2, 'warn', 'WARN: slow'],
      [6, 'info', 'INFO: next'],
    ]);
  });

  it('may end with an empty chunk, or with the file', () => {
    expect(recordsOf([cri('stdout P one'), cri('stdout F'), cri('stdout P t'), cri('stdout P wo')])).toEqual([
      [1, undefined, 'one'],
      [3, undefined, 'two'],
    ]);
  });

  it('are not continued after 1,000 lines', () => {
    const others = Array.from({ length: 1_001 }, (_, i) => cri(`stderr F beat ${i}`));
    const records = recordsOf([cri('stdout P one'), ...others, cri('stdout F two')]);
    expect([records[0]?.[2], records.at(-1)?.[2], records.length]).toEqual(['one', 'two', 1_003]);
  });

  it('are split with a warning above 4 MiB', async () => {
    const chunks = Array.from({ length: 300 }, () => cri(`stdout P ${'x'.repeat(16_384)}`));
    const { events, report } = await readFile([...chunks, cri('stdout F')].join('\n'));
    expect(events.map(({ message }) => message.length / 16_384)).toEqual([255, 45]);
    expect(report.warnings).toEqual([expect.stringMatching(/^a\.log: .* line 1 .* 4 MiB/)]);
  });

  it('are joined in a large log, whose other lines take the fast path', () => {
    const lines = Array.from({ length: 14_000 }, (_, i) =>
      cri(`stdout ${i % 10 < 2 ? 'P' : 'F'} ${at(i)} INFO order handled`, i),
    );
    const [fast, slow] = [scanLines(lines, true).events, scanLines(lines, false).events];
    expect(fast.some(({ isFast }) => isFast)).toBe(true);
    expect(slow).toHaveLength(11_200);
    expect(fast.map(({ raw }) => raw)).toEqual(slow.map(({ raw }) => raw));
  }, 30_000);
});

describe("Docker's json-file entries", () => {
  it.each(['x', '\\n'])('are joined up to the line feed when filled with %j', (filler) => {
    const text = `${JSON.stringify({ pad: filler.repeat(17_000), level: 'error', msg: 'boom' })}\n`;
    const [first = '', ...others] = (text.match(/.{1,16384}/gs) ?? []).map((chunk) => docker(chunk));
    expect(recordsOf([first, docker('WARN: slow\n', 'stderr'), ...others])).toEqual([
      [1, 'error', 'boom'],
      [2, 'warn', 'WARN: slow'],
    ]);
  });

  it('stay apart if a short one has no line feed, or a long one has', () => {
    expect(recordsOf([docker('bye'), docker(`${'x'.repeat(17_000)}\n`), docker('up\n')])).toHaveLength(3);
  });
});
