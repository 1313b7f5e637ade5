/**
 * Sorts the members of a structured log record into those that describe the event, its error, and only its
 * writer. The header is the record's time, level, process id, component and writer. An envelope is what a
 * collector puts around a record.
 */
import { isObject, type JsonObject } from '#common/json';
import type { LogEvent } from '../event.ts';
import { findMembers } from '../parsers/json/members.ts';
import { levelOfWord } from '../parsers/text/levels.ts';

/** A member of a record, at any depth. */
interface RecordField {
  /** The keys that lead to it, joined by dots. */
  name: string;
  key: string;
  value: unknown;
  /** The member that holds it, if it is nested. */
  parent: RecordField | undefined;
}

const MAX_DEPTH = 8;

/**
 * The members of an object that have a value, with nested objects replaced by their members.
 * @param enters whether to list the members of a nested object; if not, it is listed itself
 */
export function flattenFields(
  fields: JsonObject | undefined,
  enters?: (object: RecordField) => boolean,
): RecordField[] {
  const found: RecordField[] = [];
  const visit = (object: JsonObject, parent: RecordField | undefined, depth: number): void => {
    for (const key in object) {
      const value = object[key];
      if (value === null || value === undefined) continue;
      const field = { name: parent === undefined ? key : `${parent.name}.${key}`, key, value, parent };
      if (isObject(value) && depth < MAX_DEPTH && enters?.(field) !== false) visit(value, field, depth + 1);
      else found.push(field);
    }
  };
  if (fields !== undefined) visit(fields, undefined, 1);
  return found;
}

/** The keys that lead to a member, outermost first. */
export function pathOf({ key, parent }: RecordField): string[] {
  return parent === undefined ? [key] : [...pathOf(parent), key];
}

/** The names of members that log collectors add to any record. */
const METADATA =
  /^(?:(?:kubernetes|k8s|ecs|telemetry|data_stream|orchestrator|elastic_agent|@metadata|beat|dd)(?:\.|$)|log\.(?:file|iostream|offset|origin|flags|record)|docker\.container_id|logtag$|_p$|@version$)/;
/** Namespaces that OpenTelemetry and the Elastic Common Schema reserve for the writer. Other logs use them freely. */
const RESERVED =
  /^(?:(?:agent|cloud|code|container|deployment|host|input|instance|os|process|service|thread)\.(?!exit)|event\.(?:created|dataset|ingested|kind|module|original|timezone)|logging\.googleapis\.com)/;

/** The attributes of a record: its members other than the message and the metadata of its collection. */
function attributesOf(
  { fields, message }: Pick<LogEvent, 'fields' | 'message'>,
  enters?: (object: RecordField) => boolean,
): RecordField[] {
  const isEcs = fields !== undefined && (fields.ecs ?? fields['ecs.version']) !== undefined;
  return flattenFields(fields, enters).filter(
    ({ name, value }) =>
      value !== message && value !== '' && !METADATA.test(name) && !(isEcs && RESERVED.test(name)),
  );
}

/** Attributes from an envelope, less those that describe the writer or the collection. Undefined if none is left. */
export function withoutMetadata(attributes: JsonObject): JsonObject | undefined {
  const kept = Object.entries(attributes).filter(([key, value]) => {
    const name = isObject(value) ? `${key}.` : key;
    return !METADATA.test(name) && !RESERVED.test(name);
  });
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}

const TRACE_NAME = /(?:^|\.)(?:(?:trace|span|parent(?:[_.-]?span)?)[_.-]?(?:id|flags)|traceparent)$/i;
export const TRACE_ID_IN_TEXT =
  / ?\((?:trace|span)[_.-]?id[:=] ?[\da-f-]{8,40}\)|\b(?:trace|span|parent[_.-]?span)[_.-]?id[:=] ?[\da-f-]{8,40}\b,? ?/gi;

/** Whether a member holds the id of a trace or a span. */
export function isTraceName(name: string): boolean {
  return TRACE_NAME.test(name);
}

/** A record with as much of its header as is known. */
type Headed = Pick<LogEvent, 'fields' | 'message'> &
  Partial<Pick<LogEvent, 'node' | 'resource' | 'component'>>;

/**
 * The attributes that tell what happened: not the header, which answers show apart, and no trace ids. `host=db2` is
 * part of the header only if it names the writer.
 */
export function eventAttributes(record: Headed): RecordField[] {
  if (record.fields === undefined) return [];
  const { time, level, pid, component, ...named } = findMembers(record.fields);
  const writer: unknown[] = [record.node, record.resource?.service, record.resource?.host];
  const header = [
    time,
    level,
    pid,
    record.component === undefined ? undefined : component,
    ...Object.values(named).filter((member) => writer.includes(String(member?.value))),
  ];
  const isHeader = ({ key, value }: RecordField): boolean =>
    header.some((member) => member?.key === key && member.value === value);
  return attributesOf(record, (object) => !isHeader(object)).filter(
    (field) => !isHeader(field) && !isTraceName(field.name) && !isBookkeeping(field),
  );
}

/** The level once more, the output stream, or the version of Bunyan's format. */
function isBookkeeping({ name, value }: RecordField): boolean {
  if (typeof value !== 'string') return name === 'level_value' || (name === 'v' && value === 0);
  return name === 'stream'
    ? /^std(?:out|err)$/.test(value)
    : /^_?(?:log.?)?(?:level|severity)/i.test(name) && levelOfWord(value) !== undefined;
}

const ERROR_NAME =
  /(?:^|\.)(?:err|error|exception|exc_info|throwable|thrown|cause|reason|stack(?:_?trace)?|@x)(?:\.|$|_?(?:message|msg|type|kind|code|class|stack(?:_?trace)?)$)/i;

/** Whether a member is, or is part of, the error that a record reports: `err`, `exception.type`, `attr.error.errmsg`. */
export function isErrorName(name: string): boolean {
  return ERROR_NAME.test(name);
}

/** What the error members of a record say, outermost first and without stack traces. */
export function errorTexts(record: Pick<LogEvent, 'fields' | 'message'>): string[] {
  return flattenFields(record.fields).flatMap(({ name, value }) =>
    typeof value === 'string' &&
    value !== '' &&
    value !== record.message &&
    isErrorName(name) &&
    !/stack/i.test(name)
      ? value
      : [],
  );
}
