import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The lines of each telemetry file of a capture. */
export function captureLines(path: string): Record<string, string[]> {
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(?:log|jsonl|prom)$/.test(name))
    .sort();
  return Object.fromEntries(
    names.map((name) => [name, readFileSync(join(path, name), 'utf8').split('\n').slice(0, -1)]),
  );
}
