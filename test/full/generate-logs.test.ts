import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { analyzeLogs } from '#index';

const GENERATOR = fileURLToPath(new URL('../../eval/bench/generate-logs.mjs', import.meta.url));

const root = mkdtempSync(join(tmpdir(), 'dsdebug-generated-'));
const [first, second] = [mkdtempSync(join(root, 'first-')), mkdtempSync(join(root, 'second-'))];

beforeAll(() => {
  for (const folder of [first, second]) execFileSync(process.execPath, [GENERATOR, folder, '1']);
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

it.each(['otlp', 'otlp-mixed', 'otlp-protobuf'])('generates %s as the benchmark expects', async (name) => {
  const { otlp } = JSON.parse(readFileSync(join(first, 'meta.json'), 'utf8'));
  const { summary, findings } = await analyzeLogs({ paths: [join(first, name)] });
  expect(summary).toMatchObject({ spans: otlp.spans, unparsed_lines: 0 });
  expect(findings?.[0]).toMatchObject({ culprits: [otlp.culprit] });
});

describe.each(['app.jsonl', 'mixed.log'])('the generated %s', (name) => {
  it('is the same on every run', () => {
    expect(readFileSync(join(first, name)).equals(readFileSync(join(second, name)))).toBe(true);
  });

  it('has the lines and the culprit that the benchmark expects', async () => {
    const { lines, culprit } = JSON.parse(readFileSync(join(first, 'meta.json'), 'utf8'));
    const { summary, findings } = await analyzeLogs({ paths: [join(first, name)] });
    expect(summary).toMatchObject({ lines: lines[name], unparsed_lines: 0 });
    expect(findings?.[0]).toMatchObject({ pattern: 'disk-full', culprits: [culprit] });
  });
});
