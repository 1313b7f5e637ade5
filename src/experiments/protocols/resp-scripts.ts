/** Names the Lua scripts of Redis and Valkey. A library's scripts share their keys, so those would not tell them apart. */

import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { type Meaning, SCRIPT } from '../events/meaning.ts';
import { OPAQUE } from '../events/names.ts';
import { runSecrets } from '../events/run-secrets.ts';

/** The first line of a comment at its start, up to the end of its sentence. */
const COMMENT = /^\s{0,80}--(?:\[=?\[)?[\s-]{0,80}([A-Za-z][\w ,'/-]{2,59})\b/;
const HASH_CHARS = 8;
/** By the hashes of the scripts whose source any connection has sent. */
const comments = new LRUCache<string, string>({ max: 1_000 });

/** @returns the hash by which `EVALSHA` calls it */
export function noteScript(source: Buffer): string {
  const [sha, comment] = [hash('sha1', source), COMMENT.exec(source.toString('latin1', 0, 300))?.[1]];
  if (comment) comments.set(sha, comment.trim());
  return sha;
}

/**
 * Its name always has its hash, since scripts may begin with the same comment, such as a license.
 * @param isSent whether this connection has sent its source. Only then is its comment sure to be known in every run.
 * @param rest its masked keys and arguments
 */
export function namesOfScript(sha: string, isSent: boolean, verb: string, rest: string): Partial<Meaning> {
  const [known, short] = [comments.get(sha), sha.slice(0, HASH_CHARS)];
  const comment = known && runSecrets().mask(known);
  const name = SCRIPT + (comment && !OPAQUE.test(comment) ? `${comment} (${short})` : short);
  return {
    head: isSent ? name : SCRIPT + short,
    form: SCRIPT + short,
    aliases: [name, SCRIPT + short, SCRIPT + (comment ?? short)],
    brief: () => `${verb} ${comment ? `"${comment}" ` : ''}${short}…${rest}`,
  };
}
