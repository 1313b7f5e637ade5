/**
 * A runtime that cannot have its preload, such as Python 3.9, leaves a note beside the gate. It is a file with the cause,
 * a detail and the command line, separated by NUL.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { programName } from '#formats/files/program-name';
import type { UnseenProgram } from '../events/unseen.ts';
import { attempt } from '../machine/attempt.ts';
import { NOTE_PREFIX } from './protocol.ts';

export function readNotes(folder: string): UnseenProgram[] {
  const names = (attempt(() => readdirSync(folder)) ?? []).filter((name) => name.startsWith(NOTE_PREFIX));
  return names.flatMap((name) => {
    const [cause, detail = '', ...argv] =
      attempt(() => readFileSync(join(folder, name), 'utf8'))?.split('\0') ?? [];
    if (cause !== 'version' && cause !== 'failed') return [];
    const variable = detail.startsWith('Node.js') ? 'NODE_OPTIONS' : 'PYTHONPATH';
    return { from: programName(argv), variable, cause, detail };
  });
}
