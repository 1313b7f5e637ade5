import type { Level } from '../../event.ts';
import { unwrap } from '../envelopes/unwrap.ts';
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
import { levelInside, levelOfWord } from '../text/levels.ts';

const MEMBERS = ['time', 'level', 'node', 'component', 'pid', 'message'] as const;
type Member = (typeof MEMBERS)[number];

/** A format as data: a regular expression for its header. */
export interface FormatRow extends BaseFormat {
  readonly after?: TimedFormat['after'];
  /**
   * Matches at the start of the line, or at the end of the timestamp if `after` or `beforeTime` is set. It has the
   * flag `y`, and all its groups are named. Those in `MEMBERS` fill the record and the others become fields.
   * The message is the text after the match. If there is a group for it that matched nothing, it is the whole line.
   */
  readonly pattern: RegExp;
  /** Like `pattern`, for the text before a timestamp whose end only the timestamp parser can find. */
  readonly beforeTime?: RegExp;
  /** A longer match of `pattern` does not count. */
  readonly maxLength?: number;
  /** Members that are not a single group, as in `rank-{rank}`. The groups that they use do not become fields. */
  readonly templates?: Readonly<Partial<Record<Member, string>>>;
  /** The level for each value of the group `level`, instead of the usual words, letters and numbers. */
  readonly levels?: Readonly<Record<string, Level>>;
  /** If the group gives no level, this many words of the message are searched for one. */
  readonly levelWords?: number;
  readonly defaultLevel?: Level;
  /** The component is padded with white space. */
  readonly isPadded?: boolean;
  /**
   * What follows the match, if not the message: another log line, or more of the header. The generic scanner reads
   * the latter, and only `time`, `level` and `pid` come from the row.
   */
  readonly rest?: 'line' | 'header';
  /** The `format` of the records, if they share it with those of other rows. */
  readonly family?: string;
  /** Lines that both this row and a general format match go to the latter. See `registry.ts`. */
  readonly isLate?: boolean;
}

type Captures = readonly (string | undefined)[];
/** Reads a value from the matches of `beforeTime` and `pattern`. */
type Getter = (before: Captures, after: Captures) => string | undefined;

const NO_CAPTURES: Captures = [];
const GROUP = /\(\?<(\w{1,40})>/g;
const PLACEHOLDER = /\{(\w{1,40})\}/;

/** A row's expression with numbered groups. Named ones would allocate a dictionary for each match. */
class Expression {
  readonly names: readonly string[];
  readonly #regex: RegExp;

  constructor({ source, flags }: RegExp) {
    this.names = Array.from(source.matchAll(GROUP), ([, name = '']) => name);
    this.#regex = new RegExp(source.replace(GROUP, '('), flags);
  }

  /** The position after the last match. */
  get end(): number {
    return this.#regex.lastIndex;
  }

  matchAt(text: string, pos: number): Captures | null {
    this.#regex.lastIndex = pos;
    if (this.names.length > 0) return this.#regex.exec(text);
    return this.#regex.test(text) ? NO_CAPTURES : null;
  }
}

/** Resolves the names of groups to getters for the members and the fields of a record. */
function compileGetters(
  { name: rowName, templates = {} }: FormatRow,
  namesBefore: readonly string[],
  namesAfter: readonly string[],
): { members: Partial<Record<Member, Getter>>; fields: [string, Getter][] } {
  const groups = new Map<string, Getter>([
    ...namesBefore.map((name, i): [string, Getter] => [name, (before) => before[i + 1]]),
    ...namesAfter.map((name, i): [string, Getter] => [name, (_, after) => after[i + 1]]),
  ]);
  const used = new Set<string>(MEMBERS);

  function compileTemplate(template: string): Getter {
    // Text and names alternate.
    const pieces = template.split(PLACEHOLDER).map((piece, i) => {
      if (i % 2 === 0) return piece;
      const group = groups.get(piece);
      if (group === undefined) throw new Error(`the format ${rowName} has no group named ${piece}`);
      used.add(piece);
      return group;
    });
    return (before, after) => {
      let text = '';
      for (const piece of pieces) text += typeof piece === 'string' ? piece : (piece(before, after) ?? '');
      return text;
    };
  }

  const members: Partial<Record<Member, Getter>> = {};
  for (const member of MEMBERS) {
    const template = templates[member];
    const getter = template === undefined ? groups.get(member) : compileTemplate(template);
    if (getter !== undefined) members[member] = getter;
  }
  return { members, fields: [...groups].filter(([name]) => !used.has(name)) };
}

/** Fields are text, except for an HTTP status, which is a number in all formats. */
function readFields(fields: [string, Getter][], before: Captures, after: Captures): EventParts['fields'] {
  const values: Record<string, unknown> = {};
  for (const [name, get] of fields)
    values[name] = name === 'status' ? Number(get(before, after)) : get(before, after);
  return values;
}

export function compileRow(row: FormatRow): LogFormat {
  const { after: leadingTime, maxLength, levelWords, defaultLevel, isPadded, rest, family = row.name } = row;
  const prefix = row.beforeTime && new Expression(row.beforeTime);
  const pattern = new Expression(row.pattern);
  const { members, fields } = compileGetters(row, prefix?.names ?? [], pattern.names);
  const { time, level, node, component, pid, message } = members;
  const levels = row.levels && new Map(Object.entries(row.levels));
  const hasTime = leadingTime !== undefined || prefix !== undefined || time !== undefined;

  function parseAt(text: string, pos: number, context: FormatContext, before = NO_CAPTURES): ReadResult {
    const after = pattern.matchAt(text, pos);
    if (after === null) return undefined;
    const { end } = pattern;
    if (maxLength !== undefined && end - pos > maxLength) return undefined;
    if (time !== undefined && !context.time.readAt(time(before, after) ?? '', 0)) return undefined;
    const word = level?.(before, after);
    const digits = pid?.(before, after);
    const parts: EventParts = {
      timeMs: hasTime ? context.time.ms : undefined,
      level: word === undefined ? undefined : levels === undefined ? levelOfWord(word) : levels.get(word),
      node: node?.(before, after),
      component: isPadded ? component?.(before, after)?.trim() : component?.(before, after),
      pid: digits === undefined ? undefined : Number(digits),
      fields: fields.length === 0 ? undefined : readFields(fields, before, after),
    };
    if (rest === 'header') return readRestOfHeader(text, end, parts, context);
    const body = message === undefined ? text.slice(end) : (message(before, after) ?? text);
    if (levelWords !== undefined) parts.level ??= levelInside(body, levelWords);
    parts.level ??= defaultLevel;
    return rest === 'line' ? unwrap(body, family, parts, context) : createEvent(family, body, parts);
  }

  function readRestOfHeader(
    text: string,
    pos: number,
    parts: EventParts,
    context: FormatContext,
  ): ReadResult {
    const event = hasTime ? readTimed(text, pos, false, context) : readUntimed(text, pos, context);
    if (event !== undefined && level !== undefined) event.level = parts.level;
    if (event !== undefined && pid !== undefined) event.pid = parts.pid;
    return event;
  }

  function parseLine(text: string, context: FormatContext): ReadResult {
    if (prefix === undefined) return parseAt(text, 0, context);
    const before = prefix.matchAt(text, 0);
    if (before === null || !context.time.readAt(text, prefix.end)) return undefined;
    return parseAt(text, context.time.end, context, before);
  }

  return leadingTime === undefined
    ? { ...row, after: undefined, parse: parseLine }
    : { ...row, after: leadingTime, parse: parseAt };
}
