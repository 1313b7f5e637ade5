import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

/** A folder with a log that is large enough for a call to be interrupted. */
export function bigLog(megabytes: number): string {
  const folder = temporaryFolder();
  const lines: string[] = [];
  for (let i = 0; i < 10_000; i += 1) {
    const time = new Date(Date.UTC(2026, 10, 2) + i * 100).toISOString();
    lines.push(`${time} INFO [worker-${i % 8}] request ${i} from 10.0.0.${i % 250} took ${i % 97} ms`);
  }
  const piece = `${lines.join('\n')}\n`;
  const file = join(folder, 'big.log');
  writeFileSync(file, '');
  for (let written = 0; written < megabytes * 1_000_000; written += piece.length) appendFileSync(file, piece);
  return folder;
}
