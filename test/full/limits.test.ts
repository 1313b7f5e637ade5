import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, expect, it } from 'vitest';
import { LIMITS } from '../../src/old-diagnosis/read/limits.ts';
import { answerIn } from '../old-diagnosis/changes/answer-for.ts';

const SUBSET = fileURLToPath(new URL('../../eval/recordings/subset.tar.gz', import.meta.url));
/** The largest recordings in the tree have about 2,000 lines, so only far smaller limits apply to them. */
const LARGEST = ['customs-hot-account', 'pika-services-release-slows-workers', 'customs-retry-storm'];
const DEFAULTS = { ...LIMITS };

const folder = mkdtempSync(join(tmpdir(), 'dsdebug-limits-'));
execFileSync('tar', ['-xzf', SUBSET, '-C', folder]);
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => Object.assign(LIMITS, DEFAULTS));

/** `LARGE_CASES` may list further folders of logs. */
const CASES = [
  ...LARGEST.map((name) => [join(folder, name, 'logs'), [1 / 100]]),
  ...(process.env.LARGE_CASES?.split(delimiter) ?? []).map((logs) => [logs, [1 / 4, 4]]),
];

async function firstSuspect(logs, factor) {
  for (const [name, limit] of Object.entries(DEFAULTS)) LIMITS[name] = Math.ceil(limit * factor);
  const { suspects, findings } = await answerIn(logs);
  return suspects?.[0]?.component ?? findings[0]?.culprits[0];
}

it.each(CASES)('names the same first suspect in %s with the limits times %j', async (logs, factors) => {
  const expected = await firstSuspect(logs, 1);
  expect(expected).toBeDefined();
  for (const factor of factors) expect(await firstSuspect(logs, factor)).toBe(expected);
});
