/** Masks known secrets in a file that is already written, since a value may be shown to be a secret only later. */

import { closeSync, openSync, readSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { MIB } from '#common/quantity';
import type { KnownSecrets } from '#common/safety/known-secrets';

const LINE_FEED = 0x0a;
/** A longer line is searched in parts. */
const MAX_LINE_BYTES = 128 * MIB;

/** The content of a file in pieces that end where a line does. */
function* piecesOf(path: string): Generator<Buffer> {
  const fd = openSync(path, 'r');
  try {
    const buffer = Buffer.allocUnsafe(MIB);
    let rest: Buffer[] = [];
    for (let size = readSync(fd, buffer); size > 0; size = readSync(fd, buffer)) {
      const end = rest.length * MIB >= MAX_LINE_BYTES ? size : buffer.lastIndexOf(LINE_FEED, size - 1) + 1;
      if (end > 0) {
        yield Buffer.concat([...rest, buffer.subarray(0, end)]);
        rest = [];
      }
      rest.push(Buffer.from(buffer.subarray(end, size)));
    }
    yield Buffer.concat(rest);
  } finally {
    closeSync(fd);
  }
}

/** Masks only inside strings, so that the text stays valid JSON. */
export function hideInJson(text: string, secrets: KnownSecrets): string {
  let [out, from, start] = ['', 0, -1];
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '\\') at++;
    else if (text[at] === '"' && start < 0) start = at;
    else if (text[at] === '"') {
      const value: string = JSON.parse(text.slice(start, at + 1));
      const hidden = secrets.hide(value);
      if (hidden !== value) [out, from] = [out + text.slice(from, start) + JSON.stringify(hidden), at + 1];
      start = -1;
    }
  }
  return out + text.slice(from);
}

/**
 * Rewrites a file with its secrets masked. A file without a secret is only read.
 * @returns the new size, if the file was rewritten
 */
export function maskFile(path: string, secrets: KnownSecrets): number | undefined {
  // A log may be in any encoding, and its other bytes must stay as they are.
  const [encoding, isJson] = path.endsWith('.jsonl')
    ? (['utf8', true] as const)
    : (['latin1', false] as const);
  if (!piecesOf(path).some((piece) => secrets.find(piece.toString(encoding)).length > 0)) return undefined;
  const copy = `${path}.masked`;
  let size = 0;
  try {
    writeFileSync(copy, '', { mode: 0o600 });
    for (const piece of piecesOf(path)) {
      const text = piece.toString(encoding);
      const bytes = Buffer.from(isJson ? hideInJson(text, secrets) : secrets.hide(text), encoding);
      writeFileSync(copy, bytes, { flag: 'a' });
      size += bytes.length;
    }
    renameSync(copy, path);
  } finally {
    rmSync(copy, { force: true });
  }
  return size;
}
