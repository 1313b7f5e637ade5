import { appendFileSync } from 'node:fs';
import { join } from 'node:path';

/** A function that appends a line to the log of one process. */
export function openLog(folder, name) {
  return (level, message) =>
    appendFileSync(join(folder, `${name}.log`), `${new Date().toISOString()} ${level} ${message}\n`);
}
