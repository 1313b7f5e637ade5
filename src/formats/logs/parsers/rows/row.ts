/**
 * Defines rows and compiles them into parsers. A row is a log format that is declared as data: a regular
 * expression whose named groups give the parts of a record. A header is the start of a line before its
 * message. An envelope is what a collector such as Docker puts around a program's line. A node is the
 * process, pod or machine that wrote a record.
 */
import type { Level, LogEvent } from '../../event.ts';
import { rejectEnvelope, unwrap } from '../envelopes/unwrap.ts';
import {
  type BaseFormat,
  createEvent,
  type EventParts,
  type FormatContext,
  type LogFormat,
  type ReadResult,
  type TimedFormat,
} from '../format.ts';
import { readTimed, readUntimed } from '../header/record.ts';
import { indexLevels, type LevelSpellings, levelInside, levelOfWord } from '../text/levels.ts';
import type { MessageParts } from '../text/pairs.ts';

/** The groups that fill a record. `stream` is a node that yields to any name that the record gives. */
const MEMBERS = ['time', 'level', 'node', 'stream', 'component', 'pid', 'message'] as const;
/** Fields are text, except for these, which are numbers in all formats. */
const NUMERIC_FIELDS = new Set(['status', 'bytes']);
const GROUP = /\(\?<(\w{1,40})>/g;
const PLACEHOLDER = /\{(\w{1,40})\}/g;

/** A format as data: a regular expression for its header. */
export interface FormatRow extends BaseFormat {
  readonly after?: TimedFormat['after'];
  /** Like `pattern`, for the text before a timestamp whose end only the timestamp parser can find. */
  readonly beforeTime?: RegExp;
  /**
   * Matches at the start of the line, or at the end of the timestamp if `after` or `beforeTime` is set. It has the
   * flag `y`, and all its groups are named. Those in `MEMBERS` fill the record and the others become fields. The
   * message is the text after the match, unless its group matched.
   */
  readonly pattern: RegExp;
  /** Members that are not a single group, as in `rank-{rank}`. The groups that they use do not become fields. */
  readonly templates?: Readonly<Partial<Record<(typeof MEMBERS)[number], string>>>;
  /** Spellings of the group `level` besides the usual words, letters and numbers. */
  readonly levels?: LevelSpellings;
  /** If the group gives no level, this many words of the message are searched for one. */
  readonly levelWords?: number;
  /** Without this and `levelWords`, a line whose group `level` names no level does not match. */
  readonly defaultLevel?: Level;
  /**
   * What follows the match, if not the plain message: another log line, more of the header for the generic scanner,
   * or a message that this function unquotes and separates from its attributes.
   */
  readonly rest?: 'line' | 'header' | ((text: string) => MessageParts);
  /**
   * With `rest: 'line'`, what the inner line must have of its own. Set it if ordinary text may look like this
   * row's prefix.
   */
  readonly needs?: 'header' | 'time' | 'time and level';
  /** Whether `beforeTime` also fits a message, such as `expires `. In an envelope with a time, it then needs a level or a component. */
  readonly isWeak?: boolean;
  /** The `format` of the records, if they share it with those of other rows. */
  readonly family?: string;
}

type Groups = Record<string, string | undefined>;

function groupsAt(expression: RegExp, text: string, pos: number): Groups | undefined {
  expression.lastIndex = pos;
  const match = expression.exec(text);
  return match === null ? undefined : (match.groups ?? {});
}

function namesIn(text: string, placeholder: RegExp): string[] {
  return Array.from(text.matchAll(placeholder), ([, name = '']) => name);
}

/** The names of the groups that become fields. */
function fieldNamesOf({ name, beforeTime, pattern, templates = {} }: FormatRow): string[] {
  const groups = namesIn(`${beforeTime?.source} ${pattern.source}`, GROUP);
  const used = namesIn(Object.values(templates).join(), PLACEHOLDER);
  const missing = used.find((group) => !groups.includes(group));
  if (missing !== undefined) throw new Error(`the format ${name} has no group named ${missing}`);
  return groups.filter((group) => ![...MEMBERS, ...used].includes(group));
}

function readFields(names: readonly string[], groups: Groups): EventParts['fields'] {
  const fields = names
    .filter((name) => groups[name] !== undefined)
    .map((name) => [name, NUMERIC_FIELDS.has(name) ? Number(groups[name]) || 0 : groups[name]]);
  return fields.length === 0 ? undefined : Object.fromEntries(fields);
}

export function compileRow(row: FormatRow): LogFormat {
  const { after, beforeTime, pattern, levelWords, defaultLevel, rest, needs, family = row.name } = row;
  const fieldNames = fieldNamesOf(row);
  const templates = Object.entries(row.templates ?? {});
  const ownLevels = indexLevels(row.levels ?? {});
  const levelOf = ({ level }: Groups): Level | undefined =>
    level === undefined ? undefined : (ownLevels.get(level) ?? levelOfWord(level));
  const hasUnknownLevel = (groups: Groups): boolean =>
    Boolean(groups.level) && (levelOf(groups) ?? defaultLevel ?? levelWords) === undefined;

  function parseLine(text: string, context: FormatContext): ReadResult {
    if (beforeTime === undefined) return parseAt(text, 0, context);
    const before = groupsAt(beforeTime, text, 0);
    if (before === undefined || hasUnknownLevel(before)) return undefined;
    const { time } = context;
    const { ms, sawZoneless } = time;
    const found = time.readAt(text, beforeTime.lastIndex)
      ? parseAt(text, time.end, context, before)
      : undefined;
    if (!row.isWeak || context.enclosingMs === undefined || Array.isArray(found)) return found;
    if ((found?.level ?? before.component) !== undefined) return found;
    Object.assign(time, { ms, sawZoneless });
    return undefined;
  }

  function parseAt(text: string, pos: number, context: FormatContext, before?: Groups): ReadResult {
    const groups = groupsAt(pattern, text, pos);
    if (groups === undefined || hasUnknownLevel(Object.assign(groups, before))) return undefined;
    const end = pattern.lastIndex;
    for (const [member, template] of templates)
      groups[member] = template.replace(PLACEHOLDER, (_, name: string) => groups[name] ?? '');
    if (groups.time !== undefined && !context.time.readAt(groups.time, 0)) return undefined;
    const isTimed = (after ?? beforeTime ?? groups.time) !== undefined && needs === undefined;
    const parts: EventParts = {
      timeMs: isTimed ? context.time.ms : undefined,
      level: levelOf(groups),
      node: groups.node ?? groups.stream,
      isStream: groups.stream !== undefined,
      component: groups.component?.trim(),
      pid: groups.pid === undefined ? undefined : Number(groups.pid),
      fields: readFields(fieldNames, groups),
    };
    if (rest === 'header') return readRestOfHeader(text, end, parts, context);
    const body = groups.message ?? text.slice(end);
    if (levelWords !== undefined) parts.level ??= levelInside(body, levelWords);
    parts.level ??= defaultLevel;
    if (rest === undefined) return createEvent(family, body, parts);
    if (rest !== 'line') {
      const { message, fields } = rest(body);
      return createEvent(family, message, { ...parts, fields: fields ?? parts.fields });
    }
    const event = unwrap(body, family, parts, context);
    if (groups.node !== undefined) event.isWrapped = true;
    if (isConfirmed(event)) return event;
    // The next format expects the leading timestamp to be the one that was read last.
    if (after !== undefined) context.time.readAt(text, 0);
    return rejectEnvelope(context);
  }

  function isConfirmed({ format, timeMs, level }: LogEvent): boolean {
    if (needs === undefined) return true;
    if (needs === 'header') return format !== family;
    return timeMs !== undefined && (needs === 'time' || level !== undefined);
  }

  return after === undefined
    ? { ...row, after, start: beforeTime ?? pattern, parse: parseLine }
    : { ...row, after, parse: parseAt };
}

/** Scans the rest of a header. The row's level and process win over those that are found there. */
function readRestOfHeader(text: string, pos: number, parts: EventParts, context: FormatContext): ReadResult {
  const event =
    parts.timeMs === undefined
      ? readUntimed(text, pos, context)
      : readTimed(text, pos, context, parts.component);
  if (event === undefined) return undefined;
  event.level = parts.level ?? event.level;
  event.pid = parts.pid ?? event.pid;
  return event;
}
