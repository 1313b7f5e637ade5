/**
 * Finds the trace, span and request ids in a log record, so that the record can be shown with its trace. A
 * context is a string that carries several ids at once, such as W3C's `traceparent`.
 */
import { decodeBase64Id } from '#common/base64';
import { asString } from '#common/json';
import type { LogEvent } from '../event.ts';
import { flattenFields } from './attributes.ts';

/** The ids that tie a log record to a trace. */
interface TraceIds {
  traceId: string;
  spanId: string | undefined;
  parentId: string | undefined;
  /** `traceId` is a request or correlation id. */
  isRequest: boolean;
}

type IdRole = 'trace' | 'span' | 'parent' | 'request' | 'context';

/** Keys are normalized: lower case, without `_`, `-` and `.`, and without any prefix up to a slash. */
const KEYS: readonly [IdRole, RegExp][] = [
  ['trace', /^(?:trace|(?:otel|dd|x?b3|uber|x|x?amzn)?traceid|@tr)$/],
  ['span', /^(?:span|(?:otel|dd|xb3)?spanid|@sp)$/],
  ['parent', /^(?:parentspan|(?:otel|xb3)?parentspanid|(?:dd)?parentid)$/],
  ['context', /^(?:traceparent|b3)$/],
  ['request', /^(?:x?(?:request|correlation)|req)id$/],
];

const MAX_ID_CHARS = 128;
const HEX_ID = /^[0-9a-f][0-9a-f-]{6,40}$/i;

/** `trace_id=…`, `TraceID: …`, `"traceId":"…"` in text. */
const IN_TEXT =
  /\b(otelTraceID|trace_?-?id|span_?-?id|parent_?-?(?:span_?-?)?id|request_?-?id|correlation_?-?id)["']?\s?[:=]\s?["']?([\w-]{4,64})/gi;
/** Trace propagation formats. The groups are trace, span and parent id, in this order. */
const CONTEXTS: readonly RegExp[] = [
  // W3C trace context.
  /\b[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-[0-9a-f]{2}\b/i,
  // Single-header B3, which Spring logs without the flags. Excludes file names, such as etcd's WAL segments.
  /\b([0-9a-f]{16}(?:[0-9a-f]{16})?)-([0-9a-f]{16})(?:-[01d](?:-([0-9a-f]{16}))?)?\b(?!\.[a-z])/i,
  // Jaeger.
  /\b([0-9a-f]{15,32}):([0-9a-f]{1,16}):([0-9a-f]{1,16}):[0-9a-f]{1,2}\b/i,
  // X-Ray. Its parent is the caller's span, which the record does not belong to.
  /\bRoot=(1-[0-9a-f]{8}-[0-9a-f]{24})\b/i,
  // SkyWalking.
  /\bTID: ?(\w{8,64}\.\d{1,10}\.\d{1,20})\b/,
  // `[service,trace,span]` or `[trace,span]`, as older Spring versions log it.
  /\[(?:[\w.-]{0,80},\s?)?([0-9a-f]{16,32}),\s?([0-9a-f]{16})(?:,|\])/i,
];

/** A quick test that every match of `CONTEXTS` passes. */
const ANY_CONTEXT = /[0-9a-f]{15}[-:,]|Root=|TID:/i;

type FoundIds = Partial<Record<IdRole, string>>;

/** The ids of a record, from its fields or else from its text. Undefined if it belongs to no trace. */
export function findTraceIds(event: Pick<LogEvent, 'fields' | 'envelope' | 'raw'>): TraceIds | undefined {
  const found: FoundIds = {};
  collect(event.fields, found);
  collect(event.envelope, found);
  if (found.trace === undefined) searchText(event.raw, found);
  const traceId = found.trace ?? found.request;
  if (traceId === undefined) return undefined;
  return { traceId, spanId: found.span, parentId: found.parent, isRequest: found.trace === undefined };
}

function collect(fields: LogEvent['fields'], found: FoundIds): void {
  for (const { key, value, parent } of flattenFields(fields)) {
    const role = keyRole(key) ?? (key === 'id' ? keyRole((parent?.key ?? '') + key) : undefined);
    if (role === undefined) continue;
    const id = asString(value)?.trim();
    if (id === undefined || id.length > MAX_ID_CHARS) continue;
    // These two keys often hold something other than an id.
    if ((key === 'span' || key === 'trace') && !HEX_ID.test(id) && !id.includes('/')) continue;
    recordId(found, role, role === 'request' ? id : decodeBase64Id(id));
  }
}

/** A cache, because the same keys occur in every record. */
const roleCache = new Map<string, IdRole | undefined>();

function keyRole(key: string): IdRole | undefined {
  if (roleCache.has(key)) return roleCache.get(key);
  const plain = key
    .slice(key.lastIndexOf('/') + 1)
    .toLowerCase()
    .replace(/[_.-]/g, '');
  const role = KEYS.find(([, names]) => names.test(plain))?.[0];
  // The limit bounds the memory if a log uses ids as keys.
  if (roleCache.size < 10_000) roleCache.set(key, role);
  return role;
}

function recordId(found: FoundIds, role: IdRole, given: string): void {
  if (role === 'context' || (role === 'trace' && /[:=]/.test(given))) {
    if (recordContext(found, given) || role === 'context') return;
  }
  // `projects/x/traces/ID` and `ID:span:parent:flags`.
  const id = given.includes('/') ? (given.split('/').at(-1) ?? '') : (given.split(':')[0] ?? '');
  if (id === '' || /^[0-]+$/.test(id) || /\s/.test(id)) return;
  if (role !== 'request' && !HEX_ID.test(id) && !/^[\w-]{1,64}$/.test(id)) return;
  found[role] ??= id;
}

/** Extracts the ids of a propagation context. Returns false if the text has none. */
function recordContext(found: FoundIds, text: string): boolean {
  if (!ANY_CONTEXT.test(text)) return false;
  for (const context of CONTEXTS) {
    const match = context.exec(text);
    if (match === null) continue;
    const [, trace = '', span, parent] = match;
    found.trace ??= trace;
    if (span !== undefined) found.span ??= span;
    if (parent !== undefined && !/^0+$/.test(parent)) found.parent ??= parent;
    return true;
  }
  return false;
}

function searchText(text: string, found: FoundIds): void {
  if (!/id|[0-9a-f]{12}/i.test(text)) return;
  for (const [, key = '', value = ''] of text.matchAll(IN_TEXT)) {
    // The start of an X-Ray context, not an id.
    if (value === 'Root') continue;
    const role = keyRole(key);
    if (role !== undefined) recordId(found, role, value);
  }
  if (found.trace === undefined || found.span === undefined) recordContext(found, text);
}
