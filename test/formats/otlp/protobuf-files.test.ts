import { execFileSync } from 'node:child_process';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readLines } from '#formats/files/read-lines';
import { findFiles } from '#formats/logs/find-files';
import { isOtlpProtobuf } from '#formats/otlp/framing';
import { decodeExport } from '#formats/otlp/protobuf';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../files/temporary-folder.ts';
import { exportOf, field, gauge, log, span, withLength } from './messages.ts';

async function convert(bytes: Buffer): Promise<{ lines: string[]; warnings: string[] }> {
  const { files, warnings } = await findFiles(['data'], { baseFolder: temporaryFolder({ data: bytes }) });
  const lines: string[] = [];
  for (const file of files) await readLines(file, (line) => void lines.push(line));
  return { lines, warnings };
}

const TWO = [exportOf([span(1), span(2)]), exportOf([span(3)])];
const spansIn = (lines: string[]): number => lines.join().split('"spanId"').length - 1;

describe('a file of OTLP protobuf', () => {
  it.each([
    ['concatenated', Buffer.concat(TWO)],
    ['length-prefixed', Buffer.concat(TWO.map(withLength))],
    ['gzipped', gzipSync(Buffer.concat(TWO))],
    ['without a resource', exportOf([span(1), span(2), span(3)], Buffer.alloc(0))],
    ['with an unknown field', exportOf([span(1), span(2), Buffer.concat([span(3), field(99, 'new')])])],
  ])('is read when %s', async (_, bytes) => {
    const { lines, warnings } = await convert(bytes);
    expect([spansIn(lines), warnings]).toEqual([3, []]);
    expect(lines[0]).toContain('"spanId":"0101010101010101"');
    expect(lines[0]).toContain('"startTimeUnixNano":"1700000000000000001"');
  });

  it('is read across chunks', async () => {
    const one = withLength(exportOf([log('x'.repeat(700_001))]));
    const { lines, warnings } = await convert(Buffer.concat([one, one, one, one]));
    expect([lines.length, new Set(lines).size, warnings]).toEqual([4, 1, []]);
  });

  it('gives each export its signal by content', async () => {
    const { lines } = await convert(
      Buffer.concat([gauge(Number.NaN), log('up'), span(1)].map((item) => exportOf([item]))),
    );
    expect(lines.flatMap((line) => Object.keys(JSON.parse(line)))).toEqual([
      'resourceMetrics',
      'resourceLogs',
      'resourceSpans',
    ]);
    expect(lines[0]).toContain('"asDouble":"NaN"');
  });

  it.each([
    ['truncated in its only export', exportOf([span(1), span(2), span(3)]).subarray(0, -5), 2],
    ['followed by other data', Buffer.concat([...TWO, Buffer.from('not protobuf')]), 3],
    ['damaged in the middle', Buffer.concat([exportOf([span(1), field(7, 'x')]), exportOf([span(2)])]), 2],
  ])('keeps the readable part and warns when %s', async (_, bytes, spans) => {
    const { lines, warnings } = await convert(bytes);
    expect(spansIn(lines)).toBe(spans);
    expect(warnings).toEqual([expect.stringContaining('data: truncated or corrupt (OTLP protobuf')]);
  });

  it('is read by the commands, also in an archive', async () => {
    const cwd = temporaryFolder({
      a: Buffer.concat(TWO),
      b: exportOf([log('cart is full')]),
      c: exportOf([gauge(4)]),
    });
    execFileSync('tar', ['czf', 'all.tgz', 'a', 'b', 'c'], { cwd });
    expect((await runCommand(['trace', 'all.tgz'], { cwd })).stdout).toContain('3 spans');
    expect((await runCommand(['query', 'all.tgz'], { cwd })).stdout).toContain('cart is full');
    expect((await runCommand(['metrics', 'c'], { cwd })).stdout).toContain('1 series');
  });

  it.each(['\n\n\n\n\n\n\n\n\n\n', '\nA\nB\nC\nD\nE\n', '\n# notes\n', '\0\0\0\0\0\0', ''])(
    'is not seen in %j',
    (text) => {
      expect(isOtlpProtobuf(Buffer.from(text.repeat(50)))).toBe(false);
    },
  );
});

describe('decodeExport', () => {
  it('reports deep nesting as damage', () => {
    let value = field(1, 'x');
    for (let i = 0; i < 200; i++) value = field(5, field(1, value));
    expect(decodeExport(exportOf([field(5, value)]), 'logs').damage).toContain('nested');
  });

  it('returns for any changed byte', async () => {
    const whole = Buffer.concat(TWO);
    await fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.nat(255), (at, byte) => {
        expect(decodeExport(Buffer.from(whole).fill(byte, at, at + 1), 'traces').request).toBeDefined();
      }),
    );
  });
});
