/**
 * Derives the meaning of the commands of Redis and Valkey. A meaning says whether a message reads or writes, and
 * which data (its keys), so that a search can tell which messages conflict. Its head is the start of the text by
 * which a fault selects it, and its form is the same for similar messages.
 */

import { placeIn, resourceOf } from '../events/keys.ts';
import { type Decode, type Meaning, withoutDigits } from '../events/meaning.ts';
import { namesOfScript } from './resp-scripts.ts';
import { setOf } from './words.ts';

const READS = setOf(
  'GET MGET GETRANGE STRLEN LCS EXISTS TYPE TTL PTTL EXPIRETIME PEXPIRETIME DUMP OBJECT KEYS SCAN DBSIZE RANDOMKEY WATCH',
  'HGET HMGET HGETALL HEXISTS HKEYS HVALS HLEN HSTRLEN HSCAN HRANDFIELD HTTL LINDEX LLEN LRANGE LPOS',
  'SMEMBERS SISMEMBER SMISMEMBER SCARD SSCAN SRANDMEMBER SINTER SUNION SDIFF PFCOUNT GETBIT BITCOUNT BITPOS',
  'ZRANGE ZRANGEBYSCORE ZRANGEBYLEX ZREVRANGE ZREVRANGEBYSCORE ZSCORE ZMSCORE ZCARD ZCOUNT ZRANK ZREVRANK ZSCAN',
  'XRANGE XREVRANGE XLEN XREAD XINFO XPENDING GEOPOS GEODIST GEOSEARCH EVAL_RO EVALSHA_RO FCALL_RO JSON.GET',
  'SUBSCRIBE PSUBSCRIBE SSUBSCRIBE',
);
/** Commands that concern the connection or the server, and no data. */
const CHORES = setOf(
  'INFO PING ECHO HELLO CLIENT COMMAND AUTH QUIT SELECT RESET TIME ROLE CONFIG ACL SCRIPT MULTI DISCARD UNWATCH',
  'CLUSTER SENTINEL READONLY READWRITE ASKING REPLCONF PSYNC SYNC MONITOR MIGRATE',
);
const ALL_KEYS = setOf(
  'DEL UNLINK MGET EXISTS TOUCH WATCH SINTER SUNION SDIFF SINTERSTORE SUNIONSTORE SDIFFSTORE PFCOUNT PFMERGE',
  'SUBSCRIBE SSUBSCRIBE UNSUBSCRIBE SUNSUBSCRIBE',
);
const TWO_KEYS = setOf('RENAME RENAMENX COPY RPOPLPUSH BRPOPLPUSH LMOVE BLMOVE SMOVE ZRANGESTORE LCS');
const KEYS_THEN_TIMEOUT = setOf('BLPOP BRPOP BZPOPMIN BZPOPMAX');
const SUBCOMMAND_THEN_KEY = setOf('XGROUP XINFO OBJECT');
const SCRIPTS = setOf('EVAL EVALSHA EVAL_RO EVALSHA_RO FCALL FCALL_RO');
/** By each command, the place of the argument that counts the keys after it. */
const KEY_COUNT_AT: Readonly<Record<string, number>> = { LMPOP: 0, ZMPOP: 0, BLMPOP: 1, BZMPOP: 1 };
/**
 * Commands that are not tied to the selected database: channels belong to none, and MOVE and COPY can reach a second
 * one.
 */
const ACROSS_DATABASES = setOf(
  'PUBLISH SPUBLISH SUBSCRIBE PSUBSCRIBE SSUBSCRIBE UNSUBSCRIBE PUNSUBSCRIBE SUNSUBSCRIBE MOVE COPY',
);
const MAX_QUEUED = 50;
const MAX_SCRIPTS = 1_000;

interface Command {
  readonly items: readonly string[];
  readonly database: string | undefined;
}

/** Follows the commands of one connection, since `SELECT` chooses their database and `EXEC` does what was queued. */
export function respDecoder(): (name: string, items: readonly string[], script?: string) => Decode {
  /** The hashes of the scripts whose source this connection has sent. */
  const sent = new Set<string>();
  let queued: Command[] | undefined;
  let selected = '0';
  return (name, items, script) => {
    if (script && sent.size < MAX_SCRIPTS) sent.add(script);
    const sha = name.startsWith('EVAL') ? (script ?? items[1]?.toLowerCase()) : undefined;
    const isSent = sent.has(sha ?? '');
    if (name === 'SELECT' || name === 'RESET') selected = items[1] ?? '0';
    const own = { items, database: ACROSS_DATABASES.has(name) ? undefined : selected };
    const done = name === 'EXEC' ? queued : undefined;
    if (name === 'MULTI') queued = [];
    else if (name === 'EXEC' || name === 'DISCARD') queued = undefined;
    else if (queued && queued.length < MAX_QUEUED) queued.push(own);
    return (text) => ({
      ...meaningOf(items, text),
      ...(sha && namesOfScript(sha, isSent, items[0] ?? name, argumentsIn(text, items))),
      ...(done && { keys: done.flatMap(({ items }) => keysOf(items)) }),
      places: placesOf(done ?? [own]),
    });
  };
}

function placesOf(commands: readonly Command[]): string[] | undefined {
  if (commands.some(({ database }) => database === undefined)) return undefined;
  return commands.flatMap(({ items, database = '' }) => keysOf(items).map((key) => placeIn(database, key)));
}

/** What follows the script in the text of its call. */
function argumentsIn(text: string, items: readonly string[]): string {
  const at = text.lastIndexOf(` ${items.slice(2, 4).join(' ')}`);
  return at < 0 ? '' : text.slice(at);
}

function meaningOf(items: readonly string[], text: string): Meaning {
  const [verb = '', first = ''] = items;
  const name = verb.toUpperCase();
  const keys = keysOf(items);
  const [key = ''] = keys;
  const head = items.slice(0, SCRIPTS.has(name) ? 2 : Math.max(0, items.indexOf(key, 1)) + 1).join(' ');
  return {
    access: CHORES.has(name) ? 'none' : READS.has(name) ? 'read' : 'write',
    keys,
    head: text.includes(head) ? head : verb,
    form: withoutDigits(`${name} ${SCRIPTS.has(name) ? first : resourceOf(key)} ${key.split(':').length}`),
  };
}

export function keysOf([verb = '', ...args]: readonly string[]): string[] {
  const name = verb.toUpperCase();
  if (CHORES.has(name)) return [];
  if (ALL_KEYS.has(name)) return args;
  if (KEYS_THEN_TIMEOUT.has(name)) return args.slice(0, -1);
  if (SUBCOMMAND_THEN_KEY.has(name)) return args.slice(1, 2);
  if (name === 'MSET' || name === 'MSETNX') return args.filter((_, i) => i % 2 === 0);
  const countAt = SCRIPTS.has(name) ? 1 : KEY_COUNT_AT[name];
  if (countAt !== undefined) return args.slice(countAt + 1, countAt + 1 + (Number(args[countAt]) || 0));
  if (name === 'XREAD' || name === 'XREADGROUP') {
    const rest = args.slice(args.findIndex((word) => word.toUpperCase() === 'STREAMS') + 1);
    return rest.slice(0, rest.length / 2);
  }
  return args.slice(0, TWO_KEYS.has(name) ? 2 : 1);
}

/** What a server sends by itself: `message CHANNEL PAYLOAD`, `pmessage PATTERN CHANNEL PAYLOAD` or `invalidate KEY`. */
export function pushMeaning(text: string): Meaning {
  const words = text.split(' ', text.startsWith('pmessage ') ? 3 : 2);
  const [type = ''] = words;
  const access = type.endsWith('subscribe') ? 'none' : 'write';
  const keys = words.slice(1).slice(-1);
  return { access, keys, head: words.join(' '), form: withoutDigits(`${type} ${resourceOf(keys[0] ?? '')}`) };
}

/** A line of MONITOR only reports a command. The line is named by that command, and not by its time and address. */
export function monitorMeaning(text: string): Meaning {
  const words = text.slice(text.indexOf('] "') + 2).split(' ', 2);
  return { access: 'none', keys: [], head: words.join(' '), form: words[0] ?? '' };
}
