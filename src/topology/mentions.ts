import { allMatches } from '../logs/text-search.ts';

/** `10.0.0.9 - - [11/Mar/2024:10:15:24 +0000] "GET / HTTP/1.1" 500`, perhaps behind the name of a virtual host. */
const ACCESS = /^(?:[\w.-]{1,80}:\d{1,5} )?([\w.:-]{3,80}) \S{1,80} \S{1,80} \[\d\d\/[A-Z][a-z]{2}\/\d{4}:/;

/** `[client 10.0.0.9:51234] AH01102: ...`, `..., client: 10.0.0.9, server: ...`: the same in Apache's and nginx's logs of errors. */
const CLIENT = /(?:\[client |, client: )([\da-f.]{7,45}|[\da-f:]{7,39})(?::\d{1,5}\]|\]|,)/;

/** `haproxy[56]: 10.0.0.9:59358 [11/Mar/2024:10:15:24.225] front back/<NOSRV>`. */
const OF_HAPROXY =
  /\]: ([\d.]{7,15}):\d{1,5} \[\d\d\/[A-Z][a-z]{2}\/\d{4}:[\d:.]{8,12}\] \S{1,80} \S{1,160} -?\d/;

/** `Exception occurred during processing of request from ('10.0.0.9', 51234)`: Python's socketserver. */
const OF_PYTHON = /during processing of request from (?:\(')?([\d.]{7,15})[:']/;

/** `"req":{"method":"GET",...,"remoteAddress":"::ffff:10.0.0.9","remotePort":51234}`: pino-http and Fastify. */
const OF_PINO = /"remoteAddress":"(?:::ffff:)?([\da-f.:]{3,45})","remotePort":\d{1,5}\}/;

/** `INFO:     10.0.0.9:51234 - "GET / HTTP/1.1" 200 OK`: Uvicorn. */
const OF_UVICORN = /(?:^| )([\d.]{7,15}):\d{1,5} - "[A-Z]{3,7} \//;

/** `error processing WRITE_BLOCK operation  src: /10.0.0.9:46298 dst: /10.0.0.5:50010`: Hadoop. */
const OF_HADOOP = / src: \/([\d.]{7,15}):\d{1,5} dst: \//;

const CLIENTS = [ACCESS, CLIENT, OF_HAPROXY, OF_PYTHON, OF_PINO, OF_UVICORN, OF_HADOOP];

/** Who asked, where a record is of a request that its stream served; an address or a host name. */
export function clientIn(text: string): string | undefined {
  for (const form of CLIENTS) {
    const client = form.exec(text)?.[1];
    if (client !== undefined) return client;
  }
  return undefined;
}

/** A text without a word, where that stands alone in it. */
export function withoutWord(text: string, word: string): string {
  const at = text.indexOf(word);
  const isWord = !/[\w.@-]/.test(`${text.charAt(at - 1)}${text.charAt(at + word.length)}`);
  return at >= 0 && isWord ? `${text.slice(0, at)}${text.slice(at + word.length)}` : text;
}

/** `[req-928d853c-... req-c8f8... studio 6c1f0c7b... - -]`: for which user and project a service of OpenStack works. */
const REQUEST = /\[(?:None )?req-[0-9a-f-]{36}[^[\]]{0,200}\]/;

/** `Node a reported node b as failing`, `b reported failed by a`: who passed a suspicion on is not spoken of. */
const REPORTER =
  /(?<![a-z])(?:node [\w.:@-]{1,80}(?: \([\w.:@-]{0,80}\))? (?=reported node )|reported failed by [\w.:@-]{1,80})/gi;

/** `view_id(REG,6aa46c64-9b4f,3)`: a view of a group is called after the member that installed it. */
const VIEW = /view_id\(\w{1,12},[\w-]{1,40},\d{1,12}\)/g;

/** `lookup db1 on 10.96.0.10:53`: the name server that was asked is not who is sought. */
const RESOLVER = / on [\d.]{7,15}:53(?=:)(?:: \w{4,5} (?:udp|tcp) \S{1,60})?/g;

/** `"request":{"remote_ip":"10.0.0.9","remote_port":"5751","client_ip":"10.0.0.9"`: who asked Caddy for what failed. */
const CALLER = /"request":\{(?:"(?:remote_ip|remote_port|client_ip)":"[\w.:]{1,45}",){1,3}/;

/** `"host":"db1,db2,db3"`, `hosts=db1:5432,db2:5432`: those whom a client was told to try; it speaks with one of them. */
const TO_TRY = /(?<![\w.-])hosts?"?[:=] ?"?[\w.:-]{1,80}(?:,[\w.:-]{1,80}){1,9}(?=["\s]|$)/;

/** `C-0x55d805bb81f0: shop/sales@10.0.0.9:51234`: the client that PgBouncer turns away; its servers' connections begin with `S-`. */
const POOLED = / C-0x[\da-f]{1,16}: \S{1,130}@[\d.]{7,15}:\d{1,5}/;

/** `[pool www]`: what PHP-FPM calls its workers, as many call their web server. */
const POOL = /\[pool [\w.-]{1,40}\]/;

/** `"headers":{"host":"shop","x-forwarded-for":"10.0.0.9"}`, or the host alone: what came with a request that was served. */
const HEADERS = /"(?:headers":\{[^{}]{0,2000}\}|host(?:name)?":"[^"]{1,260}")(?=,"remoteAddress":)/;

/** `[shop.views] GET http://www/plots/3` and then a traceback: the site of the request that failed. A call that fails says more. */
const SITE = /(?<=\] (?:[A-Z]{3,7} )?)https?:\/\/[\w.:-]{1,260}(?=\/\S{0,300} [\w.]{0,120}[A-Z]\w{1,80}: )/;

/** A record without the names that stand in it only in passing: it does not speak of their bearers. */
export function stripIncidentalNames(text: string): string {
  return text
    .replace(REQUEST, '')
    .replace(REPORTER, '')
    .replace(VIEW, '')
    .replace(RESOLVER, '')
    .replace(CALLER, '')
    .replace(POOLED, '')
    .replace(POOL, '')
    .replace(HEADERS, '')
    .replace(SITE, '')
    .replace(TO_TRY, '');
}

// How a client names the host that it calls, which may have no log among the files.

/** `addr=queue:11300`, `"url":"redis://cache:6379"`: whom a record says, beside its words, that it called. */
const HOST_FIELD =
  /(?<![\w.-])(?:addr|address|server|endpoint|target|broker|peer|url)"?[=:] ?"?(?:[a-z]{2,10}:\/\/)?([a-z][\w.-]{1,80}):\d{2,5}(?!\w)/i;
/** `kafka-2:9092/2: Timed out`: a server with its port and its id, before what is said of it. */
const BROKER_PREFIX = /(?<![\w.-])([a-z][\w.-]{1,120}):\d{2,5}\/(?:\d{1,6}|bootstrap): /i;
/** What is asked: `Get "http://orders/api"`, `to amqp://app@queue:5672`; not `see https://...`, which many errors end with. */
const REQUEST_URL =
  /(?<![a-z])(?:get|post|put|patch|delete|head|to|for|url|uri|endpoint)[:=]? ?["'(]?[a-z][a-z+-]{1,15}:\/\/(?:[^\s/@]{0,80}@)?([a-z][\w.-]{1,120})/gi;
/** `to db:5432`, `host='db', port=5432`, `{host: db, port: 5432}`, `to db port 5432`. */
const HOST_AND_PORT =
  /(?<![a-z])(?:to|from|at|on|host"?|server|endpoint|master|primary|broker)[:=]? ?["'`]?([a-z][\w.-]{1,120})["']?(?::|[, ] ?"?port"?[ =:] ?"?)(?:\d{4,5}|80|443)(?!\w|\.\d)/gi;
/** A full name in quotes, or with its port and an end that no logger's has: `on 'db.shop.lab'`, `db.shop.internal:5432`. */
const QUALIFIED_HOST =
  /(?<![\w.-])(?:[a-z][a-z\d-]{0,62}\.){2,8}(?:local|localdomain|lan|internal|corp|svc|cloud|com|net|org|io|example)(?=:\d{2,5}(?!\w))|(?<=(?:on|to|at) ['"])(?:[a-z][a-z\d-]{0,62}\.){2,8}[a-z]{2,12}(?=['"])/g;
const NO_HOST =
  /^(?:localhost|port|pid|id|fd|line|offset|index|timeout|attempt|code)$|\.(?:go|java|py|rs|rb|c|cc|cpp|js|ts|php|erl|ex|scala|kt)$/i;

const isHost = (name: string): boolean => !NO_HOST.test(name);

/** The server with which a record begins. */
export function hostInPrefix(text: string): string | undefined {
  return BROKER_PREFIX.exec(text)?.slice(1).find(isHost);
}

/** The host that a field beside the words of a record names. */
export function hostInField(text: string): string | undefined {
  return HOST_FIELD.exec(text)?.slice(1).find(isHost);
}

/** The one host that the words of a library's error name; undefined where they name none or several. */
export function hostInMessage(text: string): string | undefined {
  const named = [REQUEST_URL, HOST_AND_PORT, QUALIFIED_HOST].flatMap((pattern) =>
    allMatches(text, pattern).map(([matched, host = matched]) => host.toLowerCase()),
  );
  const [host, ...others] = new Set(named.filter(isHost));
  return others.length === 0 ? host : undefined;
}

/** Whether a word, in lower case, stands at a place of a text for what it means and not for a node that is called so. */
export function isCommonWord(text: string, at: number, word: string): boolean {
  return (
    (ROLES.has(word) && !isUsedAsName(text, at, word.length)) ||
    isPluralNoun(text, at, word) ||
    isLogger(text, at, word)
  );
}

/** Words for what something is in a sentence; a node of that name is meant only where the word stands as a name. */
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

/** Whether a word stands as a name does: as a value (`host=client`, `"to":"client"`), or with a port, a path or a domain. */
function isUsedAsName(text: string, at: number, length: number): boolean {
  const after = text.slice(at + length, at + length + 2);
  if (/^[:.]\w|^\//.test(after)) return true;
  return (
    /["'=@/([]$/.test(text.slice(Math.max(0, at - 1), at)) &&
    !/^["']\s?:/.test(after) &&
    !/^["']?\s*=/.test(after)
  );
}

/** What stands before things that are many: `the orders`, `12 payments`. */
const QUANTIFIER = /(?:^|[^\w.:/-])(?:the|these|those|all|some|any|no|more|\d{1,9}) $/i;
/** `the orders service`: there it is a name after all. */
const SERVICE_NOUN =
  /^ (?:services?|servers?|nodes?|hosts?|apps?|apis?|instances?|pods?|containers?)(?![a-z])/i;

/** Whether a word speaks of things in a sentence (`can't get at the orders`), though a node has such a name. */
function isPluralNoun(text: string, at: number, word: string): boolean {
  if (!/^[a-z]{3,}[^s]s$/.test(word)) return false;
  return (
    QUANTIFIER.test(text.slice(Math.max(0, at - 12), at)) &&
    !SERVICE_NOUN.test(text.slice(at + word.length, at + word.length + 12))
  );
}

/** What follows a logger in a header: its line and function, it may be, and the level. */
const LEVEL_FOLLOWS =
  /^(?::\d{1,5})?(?: [\w<>]{1,60})?[ :|-]{1,3}(?:DEBUG|INFO|WARN|WARNING|ERROR|CRITICAL)\b/;

/** Whether a word is the module that writes the record (`parsl.dataflow.dflow:99 launch INFO:`), though a log bears the name of its package. */
function isLogger(text: string, at: number, word: string): boolean {
  return word.includes('.') && LEVEL_FOLLOWS.test(text.slice(at + word.length, at + word.length + 80));
}
