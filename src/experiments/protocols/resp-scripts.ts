/**
 * Names the Lua scripts of Redis and Valkey by their hash and first comment, so that a fault can select the calls of
 * one script. Their keys would not do, since the scripts of a library share them.
 */

import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { type Meaning, SCRIPT } from '../events/meaning.ts';
import { OPAQUE } from '../events/names.ts';
import { runSecrets } from '../events/run-secrets.ts';

/** Matches the first line of a comment at the start of a script, up to the end of its sentence. */
const COMMENT = /^\s{0,80}--(?:\[=?\[)?[\s-]{0,80}([A-Za-z][\w ,'/-]{2,59})\b/;
const HASH_CHARS = 8;
/** The first comment of each script whose source any connection has sent, by the script's hash. */
const comments = new LRUCache<string, string>({ max: 1_000 });

/** Remembers a script's first comment. @returns the hash by which `EVALSHA` calls the script */
export function noteScript(source: Buffer): string {
  const [sha, comment] = [hash('sha1', source), COMMENT.exec(source.toString('latin1', 0, 300))?.[1]];
  if (comment) comments.set(sha, comment.trim());
  return sha;
}

/**
 * The names of a script's call. The main name always has the hash, since scripts may begin with the same comment,
 * such as a license.
 * @param isSent whether this connection has sent the source. Only then is the comment sure to be known in every run.
 * @param rest the call's masked keys and arguments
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
