import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const START_MS = Date.parse('2026-11-02T10:00:00Z');

/**
 * Writes JSON logs of `count` workers that log every 2 s for 20 minutes. From minute 10, the last one gets slow and
 * fails with `error` for 40 s.
 */
export function writeFleet(folder: string, count: number, nameOf = (n: number) => `worker-${n}`, error = '') {
  mkdirSync(folder, { recursive: true });
  for (let n = 1; n <= count; n++) {
    const lines: string[] = [];
    for (let second = 0; second < 1200; second += 2) {
      const base = { time: new Date(START_MS + second * 1000 + n).toISOString(), host: nameOf(n) };
      const isFaulty = n === count && second >= 600 && second < 640;
      const duration_ms = (isFaulty ? 900 : 20) + (second % 7);
      lines.push(JSON.stringify({ ...base, level: 'info', msg: 'request served', duration_ms }));
      if (isFaulty)
        lines.push(
          JSON.stringify({ ...base, level: 'error', msg: `write failed: No space left on device ${error}` }),
        );
    }
    writeFileSync(join(folder, `${n}.log`), `${lines.join('\n')}\n`);
  }
  return folder;
}
