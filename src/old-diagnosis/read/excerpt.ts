import { type LogEvent, lineNumberAt } from '../../logs/event.ts';
import { hasMessageOnNextLine } from '../../logs/formats/records/open-record.ts';
import { messageOffset, ownText } from '../../logs/own-text.ts';

/** A quoted log line. `text` is a verbatim part of it, at most 800 characters. */
export interface Excerpt {
  file: string;
  line: number;
  timeMs: number | undefined;
  text: string;

  /** The record's parsed fields, if `text` is too small a part of it to be parsed again. */
  content?: RecordContent | undefined;
}

export type RecordContent = Pick<
  LogEvent,
  'level' | 'node' | 'resource' | 'component' | 'message' | 'fields'
>;

/** An excerpt and the stream that wrote it. */
export type StreamExcerpt = Excerpt & { stream: string };

/** Two records that show a fact only side by side, such as an id and its duplicate. The earlier one is first. */
export type Contrast = readonly [StreamExcerpt, StreamExcerpt];

const MAX_TEXT = 800;
/** The excerpt of a longer line is copied, because a slice would keep the whole line in memory. */
const LONG_TEXT = 2000;

/** The parts of a record that are needed to quote it. */
export type RecordRef = Pick<LogEvent, 'line' | 'timeMs' | 'raw'> &
  Partial<Pick<LogEvent, 'format' | 'rest' | 'isTurned' | 'own' | 'envelope'> & RecordContent> &
  Pick<Excerpt, 'content'>;

/** Quotes a record's first line, or its second if the first is only a header. Long lines are truncated. */
export function excerptOf(file: string, event: RecordRef): Excerpt {
  const { line, raw, content } = quotablePart(event);
  const excerpt = makeExcerpt(file, line, event.timeMs, raw);
  if (content !== undefined) excerpt.content = content;
  return excerpt;
}

/** The line of a record that has its message, without an envelope or leading metadata that would fill an excerpt. */
export function quotablePart(event: RecordRef): Pick<RecordRef, 'line' | 'raw' | 'content'> {
  const { line, raw, content } = event;
  const second = hasMessageOnNextLine(event) ? event.rest?.[0] : undefined;
  if (second !== undefined) return { line: lineNumberAt(event, 1), raw: second, content };
  if (content !== undefined || (event.envelope === undefined && !isLongJson(raw)))
    return { line, raw, content };
  const { level, node, resource, component, message = raw, fields, own } = event;
  const text = ownText({ raw, message, own });
  return {
    line,
    raw: text.slice(excerptStart(text, { message })),
    content: { level, node, resource, component, message, fields },
  };
}

function isLongJson(text: string): boolean {
  return text.length > MAX_TEXT && text.startsWith('{');
}

/** Where the excerpt of a line starts: at the message if that is far into a long line of JSON, else at 0. */
export function excerptStart(text: string, record: Pick<LogEvent, 'message'>): number {
  const offset = isLongJson(text) ? messageOffset(text, record.message) : 0;
  return offset > MAX_TEXT / 4 ? offset : 0;
}

/** Builds an excerpt, with the line truncated to `MAX_TEXT` characters. */
export function makeExcerpt(file: string, line: number, timeMs: number | undefined, raw: string): Excerpt {
  if (raw.length <= MAX_TEXT) return { file, line, timeMs, text: raw };
  const text = raw.slice(0, MAX_TEXT);
  if (raw.length <= LONG_TEXT) return { file, line, timeMs, text };
  return { file, line, timeMs, text: Buffer.from(text, 'utf8').toString('utf8') };
}

/** Orders by time, then file and line. Lines without a timestamp come last. */
export function compareExcerpts(a: Omit<Excerpt, 'text'>, b: Omit<Excerpt, 'text'>): number {
  const byTime = (a.timeMs ?? Number.MAX_VALUE) - (b.timeMs ?? Number.MAX_VALUE);
  if (byTime !== 0) return byTime;
  return a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1;
}

/** Contrasts the first and the last of some records of one stream. */
export function firstAndLast(excerpts: readonly (Excerpt | undefined)[], stream: string): Contrast[] {
  const [first, last] = [excerpts[0], excerpts.slice(1).at(-1)];
  return first && last
    ? [
        [
          { ...first, stream },
          { ...last, stream },
        ],
      ]
    : [];
}
