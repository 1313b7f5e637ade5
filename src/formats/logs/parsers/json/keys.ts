/**
 * Maps the keys of structured log records to roles, such as time, level and message, so that one parser reads
 * the JSON of any logger. A node is the process, pod or machine that wrote a record. A plain key is a key
 * without case and separators. A slot is a field of `Members` (`members.ts`).
 */
import { plainKey, WRITER_KEYS } from '#common/writer-keys';

/** The meanings that a member of a structured record can have. */
const ROLES = ['time', 'level', 'message', 'node', 'service', 'component', 'pid'] as const;

type MemberRole = (typeof ROLES)[number];

/**
 * A record has at most one member in each slot. The slots are the roles, and three specific kinds of node.
 */
export const SLOTS = [...ROLES, 'pod', 'container', 'host'] as const;

export type Slot = (typeof SLOTS)[number];

/** The role of a key. If several keys of a record have the same role, the lowest rank wins. */
export interface KeyRole {
  role: MemberRole;
  /** The index in `SLOTS`. */
  slot: number;
  rank: number;
  /** The key as `KEYS` spells it. */
  name: string;
}

/** The keys of the roles that name no writer, in lower case, most reliable first. */
const KEYS: Record<Exclude<MemberRole, 'node' | 'service'>, string> = {
  time: '__realtime_timestamp @t @timestamp $date timestamp time ts t datetime date_time date eventtime event_time logtime log_time asctime timeunixnano observedtimestamp timestampms time_local time_iso8601 start_time starttime startutc startlocal _time syslog_timestamp time_stamp systemtime created lasttimestamp firsttimestamp creationtimestamp __timestamp__ log.time @time instant observedtimeunixnano',
  level:
    'log.level severity_text severitytext level severity @l loglevel log_level @level levelname level_name lvl lev priority prio levelvalue level_value levelno severitynumber severity_number s loglevelname syslog_severity error_severity type_level status_level severitylevel sev l status type',
  message:
    'message msg short_message @m @mt renderedmessage @message text textpayload body event.original log messagetemplate event log_message logmessage @message formatted_message _raw log_line statement summary errormessage m error err exception reason description eventname operationname line content',
  component:
    'logger log.logger logger_name loggername logger.name component source.component caller name module category c sourcecontext channel target subsystem class source logname unit facility @logger @module @caller scope src file',
  pid: 'pid process.pid process_id processid _pid procid process.id',
};

const BY_KEY = new Map<string, KeyRole>();
const BY_PLAIN_KEY = new Map<string, KeyRole>();
for (const role of ROLES)
  for (const [rank, { name, kind }] of keysOf(role).entries()) {
    const found = { role, slot: SLOTS.indexOf(SLOTS.find((slot) => slot === kind) ?? role), rank, name };
    BY_KEY.getOrInsert(name, found);
    if (!BY_PLAIN_KEY.has(plainKey(name))) BY_PLAIN_KEY.set(plainKey(name), found);
  }

function keysOf(role: MemberRole): readonly { name: string; kind?: string }[] {
  if (role !== 'node' && role !== 'service') return KEYS[role].split(' ').map((name) => ({ name }));
  return WRITER_KEYS.filter(
    ({ kind, caveat }) => caveat !== 'label' && (kind === 'service') === (role === 'service'),
  );
}

const AMBIGUOUS = new Set(WRITER_KEYS.flatMap(({ name, caveat }) => (caveat === 'ambiguous' ? name : [])));

/** Whether a node key may name another node than the writer. So may any key in a spelling that no logger is known to use. */
export function isAmbiguousNode(key: string): boolean {
  return AMBIGUOUS.has(key.toLowerCase()) || !BY_KEY.has(key.toLowerCase());
}

const NONE: KeyRole = { role: 'pid', slot: -1, rank: -1, name: '' };
const CACHE_LIMIT = 20_000;
const cache = new Map<string, KeyRole>();

/** The role of a key in any case style, or of the end of a dotted key. Lookups are cached. */
export function roleOfKey(key: string): KeyRole | undefined {
  let found = cache.get(key);
  if (found === undefined) {
    found = findRole(key) ?? NONE;
    if (cache.size < CACHE_LIMIT) cache.set(key, found);
  }
  return found === NONE ? undefined : found;
}

/** Added to the rank of a key for each object around it. */
export const NESTED_RANK = 3;
/** A key that is recognized only by its last segment yields to every key that is known as a whole. */
export const LAST_SEGMENT_RANK = 100;
/** These keys keep their meaning behind any prefix. `db.host` and `http.status` do not. */
const ANY_PREFIX = /^(?:time(?:stamp)?|(?:log)?level|severity(?:text)?|message|msg|textpayload)$/;
/** Shorter keys are abbreviations, which count only as they are listed. */
const MIN_PLAIN_CHARS = 3;
const MAX_KEY_CHARS = 200;

function findRole(key: string): KeyRole | undefined {
  if (key.length > MAX_KEY_CHARS) return undefined;
  const plain = plainKey(key);
  const whole =
    BY_KEY.get(key.toLowerCase()) ??
    (plain.length < MIN_PLAIN_CHARS ? undefined : (BY_KEY.get(plain) ?? BY_PLAIN_KEY.get(plain)));
  const dot = key.indexOf('.');
  if (whole !== undefined || dot <= 0) return whole;
  const isNested = prefixOfContainer(key.slice(0, dot)) === '';
  const end = key.slice((isNested ? dot : key.lastIndexOf('.')) + 1);
  const found = isNested || ANY_PREFIX.test(plainKey(end)) ? findRole(end) : undefined;
  return found && { ...found, rank: found.rank + (isNested ? NESTED_RANK : LAST_SEGMENT_RANK) };
}

/** Objects whose members are read as if they were dotted keys: `host: { name }` as `host.name`. */
const NAMESPACES =
  'log host node kubernetes kubernetes.pod kubernetes.node kubernetes.deployment k8s k8s.node k8s.pod docker container service process server level source logger instance event';
/** Objects whose members are read as if they were the record's own. */
const WRAPPERS =
  'resource resources resourceattributes logattributes labels attributes jsonpayload properties record metadata dd fields context mdc stream _source time system k8spod';
/** For each object in `NAMESPACES` and `WRAPPERS`, the prefix that its keys get. */
const CONTAINERS = new Map<string, string>([
  ...NAMESPACES.split(' ').map((name) => [name, `${name}.`] as const),
  ...WRAPPERS.split(' ').map((name) => [name, ''] as const),
  ['beat', 'host.'],
  ['scope', 'logger.'],
]);

/** The key prefix for the members of a nested object. Undefined if the object is not searched. */
export function prefixOfContainer(key: string): string | undefined {
  return CONTAINERS.get(key) ?? CONTAINERS.get(plainKey(key));
}
