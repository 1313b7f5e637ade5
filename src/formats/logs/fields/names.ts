/**
 * Infers from the name of a log field what its values are, such as durations, positions, gauges or ids.
 * Analyses use this to decide which numbers are worth comparing.
 */
import { unitOfSuffix } from '#common/quantity';

/** What a field's name implies about its values. `factorMs` converts a duration to milliseconds. */
type FieldRole =
  | { kind: 'ignored' }
  /** A position such as an index or offset. It counts up but is not an amount. */
  | { kind: 'position' }
  | { kind: 'duration'; factorMs: number }
  | { kind: 'plain' };

/** Fields with these words hold a location or a time, not an amount. */
const IGNORED_WORDS = new Set(
  (
    'pid tid thread threadid ctx port time timestamp ts date datetime epochms line lineno linenumber version level ' +
    'severity status statuscode code errno year uptime uptimesec caller pri facility uid gid host hostname ip addr ' +
    'address url uri path v type kind trace span traceid spanid parentspanid parentid trace_id span_id src dst remote local ' +
    'term logterm epoch round revision rev generation limit max min capacity size_limit timeout interval config priority protocol fd signal'
  ).split(' '),
);

/**
 * The id of a connection identifies a peer and is not a position: a gap in such ids only means that a
 * connection was not logged.
 */
const CONNECTION_WORDS = new Set('connection conn socket session'.split(' '));
const POSITION_WORDS = new Set('index idx offset lsn zxid seq sequence no number nr id'.split(' '));

/** Durations without a unit. They are assumed to be in milliseconds. */
const DURATION_WORDS = new Set('duration elapsed latency took rtt ping runtime'.split(' '));

/** Gauges: amounts that are held and that fall again in a healthy system. */
const GAUGE_WORDS = new Set(
  (
    'heap rss mem memory used usage usedmb bytes mb kb gb queue queued queuesize backlog pending connections conns ' +
    'connection open sockets fds descriptors files handles goroutines threads lag behind depth waiting waiters inflight ' +
    'outstanding buffer buffered cache cached sessions clients locks unacked unacknowledged messages_ready ready ' +
    'allocated resident percent pct disk size keys entries'
  ).split(' '),
);

/** Unique identifiers. */
const ID_WORDS = new Set(
  'id ids uuid guid no number num key msg message order request req xid zxid tx txn transaction correlation event offset job task'.split(
    ' ',
  ),
);

/** Splits a name at case, digits and punctuation: `poolIdleMs`, `pool.idle_ms` → pool, idle, ms. */
export function wordsOfName(name: string): string[] {
  return name
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== '');
}

interface NameInfo {
  role: FieldRole;
  isGauge: boolean;
  isId: boolean;
  isWork: boolean;
}

/** Cached, because many templates use the same names. */
const cache = new Map<string, NameInfo>();
const MAX_CACHED = 10_000;

function nameInfo(name: string): NameInfo {
  let info = cache.get(name);
  if (info === undefined) {
    const words = wordsOfName(name);
    const factorMs = KNOWN_MS.get(name);
    info = {
      role: factorMs === undefined ? roleOfWords(words) : { kind: 'duration', factorMs },
      isGauge: words.some((word) => GAUGE_WORDS.has(word)),
      isId: words.some((word) => ID_WORDS.has(word)),
      isWork: WORK_WORDS.has(words.findLast((word) => word !== 'id') ?? ''),
    };
    if (cache.size < MAX_CACHED) cache.set(name, info);
  }
  return info;
}

/** Before `time`, these words make it a duration and not a timestamp: `responseTime`, `db_time_ms`. */
const TIMED_WORDS = new Set(
  'response resp request processing process execution exec elapsed service query db wait queue total trip handle handler'.split(
    ' ',
  ),
);

/** Units that nginx and the Elastic Common Schema define for exactly these names. */
const KNOWN_MS = new Map([
  ['request_time', 1000],
  ['upstream_response_time', 1000],
  ['event.duration', 1e-6],
]);

function roleOfWords(given: readonly string[]): FieldRole {
  const words = given.map((word, i) =>
    word === 'time' && TIMED_WORDS.has(given[i - 1] ?? '') ? 'duration' : word,
  );
  for (const word of words) if (IGNORED_WORDS.has(word)) return { kind: 'ignored' };
  if (IGNORED_WORDS.has(words.join(''))) return { kind: 'ignored' };
  if (words.some((word) => POSITION_WORDS.has(word)))
    return { kind: words.some((word) => CONNECTION_WORDS.has(word)) ? 'ignored' : 'position' };
  if (words.at(-2) === 'per') return { kind: 'plain' };
  const named = unitOfSuffix(words.at(-1) ?? '');
  if (named?.unit === 'ms') return { kind: 'duration', factorMs: named.factor };
  for (const word of words) if (DURATION_WORDS.has(word)) return { kind: 'duration', factorMs: 1 };
  return { kind: 'plain' };
}

/** Infers the role of a field from its name. */
export function roleOfField(name: string): FieldRole {
  return nameInfo(name).role;
}

/** Whether a name denotes a gauge, such as memory, queue depth or open handles. */
export function isGaugeName(name: string): boolean {
  return nameInfo(name).isGauge;
}

/** Whether a name denotes the id of a message, request or task: `messageId`, `job`, `xid`. */
export function isIdName(name: string): boolean {
  return nameInfo(name).isId;
}

const CLOCK_NAME = /(?:clocks?|vector|vector[_. -]?time(?:stamp)?|(?:^|[^a-z])(?:vc|vv|dvv|vclk|frontier))$/i;

/** Whether a name denotes a vector clock, if its value is a list of counters: `vectorClock`, `vv`, `state_vector`. */
export function isClockName(name: string): boolean {
  return CLOCK_NAME.test(name);
}

const WORK_WORDS = new Set('order job task message msg event'.split(' '));

/** Whether a name denotes a work item: `order` or `jobId`, but not `jobCount`. */
export function isWorkName(name: string): boolean {
  return nameInfo(name).isWork;
}
