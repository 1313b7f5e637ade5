/**
 * Finds the hosts that a log line mentions, and rules out words that only look like the name of a node, such as
 * `client` or `the orders`. A node is a process, pod or machine of the system.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { parseRegexEntry } from '#catalog/patterns/regex-entry';
import { allMatches } from '#common/text-search';

let incidentalNames: RegExp[] | undefined;

/** Removes the names that a record mentions without being about them. */
export function stripIncidentalNames(text: string): string {
  incidentalNames ??= loadCatalog().products.incidental_names.flatMap(({ regex }) => {
    const parsed = parseRegexEntry(regex);
    return parsed ? [new RegExp(parsed.source, `${parsed.flags}g`)] : [];
  });
  return incidentalNames.reduce((rest, phrase) => rest.replace(phrase, ''), text);
}

// The host that a client calls. It may have no log among the files.

/** `addr=queue:11300`, `"url":"redis://cache:6379"`. */
const HOST_FIELD =
  /(?<![\w.-])(?:addr|address|server|endpoint|target|broker|peer|url)"?[=:] ?"?(?:[a-z]{2,10}:\/\/)?([a-z][\w.-]{1,80}):\d{2,5}(?!\w)/i;
/** `Get "http://orders/api"`, `to amqp://app@queue:5672`. Not `see https://...`, which many errors end with. */
const REQUEST_URL =
  /(?<![a-z])(?:get|post|put|patch|delete|head|to|for|url|uri|endpoint)[:=]? ?["'(]?[a-z][a-z+-]{1,15}:\/\/(?:[^\s/@]{0,80}@)?([a-z][\w.-]{1,120})/gi;
/** `to db:5432`, `host='db', port=5432`, `{host: db, port: 5432}`, `to db port 5432`. */
const HOST_AND_PORT =
  /(?<![a-z])(?:to|from|at|on|host"?|server|endpoint|master|primary|broker)[:=]? ?["'`]?([a-z][\w.-]{1,120})["']?(?::|[, ] ?"?port"?[ =:] ?"?)(?:\d{4,5}|80|443)(?!\w|\.\d)/gi;
/**
 * A qualified name in quotes, or with a port and a top-level domain that no logger has: `on 'db.shop.lab'`,
 * `db.shop.internal:5432`.
 */
const QUALIFIED_HOST =
  /(?<![\w.-])(?:[a-z][a-z\d-]{0,62}\.){2,8}(?:local|localdomain|lan|internal|corp|svc|cloud|com|net|org|io|example)(?=:\d{2,5}(?!\w))|(?<=(?:on|to|at) ['"])(?:[a-z][a-z\d-]{0,62}\.){2,8}[a-z]{2,12}(?=['"])/g;
const QUALIFIED_HOST_PREFILTER = /\.[a-z]{2,11}:\d\d|(?:on|to|at) ['"]/;
const NO_HOST =
  /^(?:localhost|port|pid|id|fd|line|offset|index|timeout|attempt|code)$|\.(?:go|java|py|rs|rb|c|cc|cpp|js|ts|php|erl|ex|scala|kt)$/i;

const isHost = (name: string): boolean => !NO_HOST.test(name);

/** The host in a structured field of a record. */
export function hostInField(text: string): string | undefined {
  return HOST_FIELD.exec(text)?.slice(1).find(isHost);
}

/** The host in a client library's error message. Undefined if it has none or several. */
export function hostInMessage(text: string): string | undefined {
  const patterns = [
    ...(text.includes('://') ? [REQUEST_URL] : []),
    HOST_AND_PORT,
    ...(QUALIFIED_HOST_PREFILTER.test(text) ? [QUALIFIED_HOST] : []),
  ];
  const named = patterns.flatMap((pattern) =>
    allMatches(text, pattern).map(([matched, host = matched]) => host.toLowerCase()),
  );
  const [host, ...others] = new Set(named.filter(isHost));
  return others.length === 0 ? host : undefined;
}

/** Whether a lower-case word at an offset has its ordinary meaning, although a node has that name. */
export function isCommonWord(text: string, at: number, word: string): boolean {
  return (
    (ROLES.has(word) && !isUsedAsName(text, at, word.length)) ||
    isPluralNoun(text, at, word) ||
    isLogger(text, at, word)
  );
}

/** Role words, which refer to a node only where they are used as a name. */
const ROLES = new Set([
  'client',
  'server',
  'node',
  'peer',
  'member',
  'worker',
  'replica',
  'master',
  'slave',
  'primary',
  'standby',
  'leader',
  'follower',
  'consumer',
  'producer',
  'publisher',
  'subscriber',
  'queue',
]);

/** Whether a word is a value (`host=client`, `"to":"client"`) or has a port, a path or a domain. */
function isUsedAsName(text: string, at: number, length: number): boolean {
  const after = text.slice(at + length, at + length + 2);
  if (/^[:.]\w|^\//.test(after)) return true;
  return (
    /["'=@/([]$/.test(text.slice(Math.max(0, at - 1), at)) &&
    !/^["']\s?:/.test(after) &&
    !/^["']?\s*=/.test(after)
  );
}

/** Precedes a plural noun: `the orders`, `12 payments`. */
const QUANTIFIER = /(?:^|[^\w.:/-])(?:the|these|those|all|some|any|no|more|\d{1,9}) $/i;
/** Follows a plural that is a name after all: `the orders service`. */
const SERVICE_NOUN =
  /^ (?:services?|servers?|nodes?|hosts?|apps?|apis?|instances?|pods?|containers?)(?![a-z])/i;

/** Whether a word is a plural noun in a sentence: `can't get at the orders`. */
function isPluralNoun(text: string, at: number, word: string): boolean {
  if (!/^[a-z]{3,}[^s]s$/.test(word)) return false;
  return (
    QUANTIFIER.test(text.slice(Math.max(0, at - 12), at)) &&
    !SERVICE_NOUN.test(text.slice(at + word.length, at + word.length + 12))
  );
}

/** What follows a logger name in a header: an optional line and function, and the level. */
const LEVEL_FOLLOWS =
  /^(?::\d{1,5})?(?: [\w<>]{1,60})?[ :|-]{1,3}(?:DEBUG|INFO|WARN|WARNING|ERROR|CRITICAL)\b/;

/**
 * Whether a word is the record's logger (`parsl.dataflow.dflow:99 launch INFO:`). A log file may be named after its
 * package.
 */
function isLogger(text: string, at: number, word: string): boolean {
  return word.includes('.') && LEVEL_FOLLOWS.test(text.slice(at + word.length, at + word.length + 80));
}
