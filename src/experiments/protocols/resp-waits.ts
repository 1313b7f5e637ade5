/**
 * The commands of Redis and Valkey that block by design, or that may get no reply. Knowing them keeps a long or
 * missing reply from being reported as a failure.
 */

import type { Message } from './dissector.ts';
import { setOf } from './words.ts';

const SECONDS_LAST = setOf('BLPOP BRPOP BRPOPLPUSH BLMOVE BZPOPMIN BZPOPMAX');
const SECONDS_FIRST = setOf('BLMPOP BZMPOP');
/** A server ends a wait a little after its timeout, so the reply is overdue only well after that. */
const GRACE = { factor: 1.25, ms: 1_000 };

/** How long a command may block, with 0 for no limit. Undefined if it does not block. */
function timeoutMsOf(name: string, items: readonly string[]): number | undefined {
  if (SECONDS_LAST.has(name)) return 1000 * Number(items.at(-1));
  if (SECONDS_FIRST.has(name)) return 1000 * Number(items[1]);
  if (name === 'WAIT' || name === 'WAITAOF') return Number(items.at(-1));
  // A primary answers once it has begun a snapshot, and first waits for further replicas.
  if (name === 'PSYNC' || name === 'SYNC') return 0;
  if (name !== 'XREAD' && name !== 'XREADGROUP') return undefined;
  const at = items.findIndex((item) => /^(?:block|streams)$/i.test(item));
  return items[at]?.toUpperCase() === 'BLOCK' ? Number(items[at + 1]) : undefined;
}

export function waitOf(name: string, items: readonly string[]): Pick<Message, 'wait' | 'deadlineMs'> {
  if (name === 'QUIT' || name === 'SHUTDOWN') return { wait: 'optional' };
  const timeoutMs = timeoutMsOf(name, items);
  if (timeoutMs === undefined) return {};
  return { wait: 'blocking', deadlineMs: timeoutMs > 0 ? timeoutMs * GRACE.factor + GRACE.ms : undefined };
}
