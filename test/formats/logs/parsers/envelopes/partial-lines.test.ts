import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { at, compareReadings, logOf } from '../../../../telemetry/table/compare-readings.ts';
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

  it('are joined in a long log, whose other lines skip the parsers', async () => {
    const { records, scannedShare } = await compareReadings(
      logOf(3_000, (i) => cri(`stdout ${i % 20 < 2 ? 'P' : 'F'} ${at(i)} INFO order handled`, i)),
    );
    expect(scannedShare).toBeGreaterThan(0.5);
    expect(records).toHaveLength(2_700);
  });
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
