/**
 * Closes the pipe from a child while a fault delays the child's output. The pipe is emptied first, as if those bytes
 * had not been written yet, so that the child's next write finds a broken pipe. With unread bytes, Linux would give
 * a child that waits at the full pipe a connection reset instead.
 */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { builtin } from './builtins.ts';
import { unwatched } from './unwatched.ts';
import { apply, field, isCallable } from './wrap.ts';

/** More than a pipe can hold, so that one read empties it. */
const PIPE_BYTES = 2 ** 20;
// They are taken before a test can replace them.
const { readFileSync, readSync } = fs;

export function closeAsIfEmpty(child: object, output: object, close: () => unknown): unknown {
  const handle = field(child, '_handle');
  const kill = field(handle, 'kill');
  if (!isCallable(kill) || !isRunning(field(child, 'pid'))) return close();
  const { SIGSTOP, SIGCONT } = builtin('node:os').constants.signals;
  // The child would fill the pipe again between the read and the close.
  apply(kill, handle, [SIGSTOP]);
  try {
    discardUnread(Number(field(field(output, '_handle'), 'fd')));
    return close();
  } finally {
    apply(kill, handle, [SIGCONT]);
  }
}

/** False for a process that is stopped, which must stay so, and on other systems than Linux. */
function isRunning(pid: unknown): boolean {
  try {
    const stat = unwatched(() => readFileSync(`/proc/${pid}/stat`, 'latin1'));
    return 'RSD'.includes(stat.charAt(stat.lastIndexOf(')') + 2));
  } catch {
    return false;
  }
}

function discardUnread(fd: number): void {
  try {
    readSync(fd, Buffer.allocUnsafe(PIPE_BYTES));
  } catch {
    // There is nothing to read.
  }
}
