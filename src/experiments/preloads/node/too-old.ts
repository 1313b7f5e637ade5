/**
 * Runs in place of dsdebug's preload script in a Node.js that is too old for it. It leaves a note, so that the user
 * can be told that this program was not watched; see `../unseen-programs.ts`.
 */

import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { NOTE_PREFIX } from '../protocol.ts';
import { codesIn, decode, isLive } from '../settings.ts';

const code = codesIn(process.env.NODE_OPTIONS ?? '').find(isLive);
const note = ['version', `Node.js ${process.versions.node}`, ...process.argv].join('\0');
if (code) writeFileSync(`${dirname(decode(code).gate)}/${NOTE_PREFIX}${process.pid}`, note);
