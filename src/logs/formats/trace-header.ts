import type { LogEvent } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { PYTHON_GROUP_TITLE } from './python-trace.ts';
import { digitsEnd, isDigit, isSpace, skipSpaces, trimEnd } from './text.ts';
import type { Frame } from './trace-lines.ts';
import { withoutEscapes } from './without-escapes.ts';

const PYTHON_INDENT = 2;
const GROUP_MARGIN = '|';
/** What stands before a number that is part of a name (`worker-2`, `pool3`) and not of a time. */
const NAME_BEFORE_NUMBER = /(?:[A-Za-z]{2}|[A-Za-z][-_#])$/;

/** Removes from a line the header that all lines of one trace carry; undefined where the line has another header. */
export type HeaderStripper = (line: LogEvent) => string | undefined;

/**
 * Derives the header from a trace's first frame: everything before the frame's indentation. This needs no knowledge of the
 * format. Undefined if the lines have no header of their own, only a collector's envelope.
 * @param title the line above the frame, which shows how much white space belongs to the header
 */
export function headerStripper(title: LogEvent, first: LogEvent, frame: Frame): HeaderStripper | undefined {
  const isWrapped = title.own !== undefined && first.own !== undefined;
  const textOf = ({ raw, own }: LogEvent): string => trimEnd((isWrapped && own?.raw) || withoutEscapes(raw));
  const text = textOf(first);
  if (!text.endsWith(frame.text)) return messageStripper(first);
  const titleText = textOf(title);
  let before = text.slice(0, -frame.text.length);
  if (titleText.endsWith(PYTHON_GROUP_TITLE)) before = before.slice(0, before.lastIndexOf(GROUP_MARGIN));
  const header = before.trimEnd();
  const titleStart = headerEnd(header, titleText);
  if (header === '' || titleStart < 0) return undefined;
  const spaces = before.length - header.length;
  const titleSpaces = skipSpaces(titleText, titleStart) - titleStart;
  const isIndented = frame.isPython && spaces >= PYTHON_INDENT && spaces !== titleSpaces;
  const isGroup = titleText.endsWith(PYTHON_GROUP_TITLE);
  const gap = isIndented || isGroup ? Math.max(0, spaces - PYTHON_INDENT) : Math.min(spaces, titleSpaces);
  return (line) => {
    const whole = textOf(line);
    const end = headerEnd(header, whole);
    if (end < 0 || (gap > 0 && end < whole.length && !isSpace(codeAt(whole, end)))) return undefined;
    return whole.slice(Math.min(end + gap, skipSpaces(whole, end)));
  };
}

/** In a structured record the header is the other fields, and the message is the line. */
function messageStripper({ level, component, format }: LogEvent): HeaderStripper {
  return (line) => {
    if (line.level !== level || line.component !== component || line.format !== format) return undefined;
    return line.message === (line.own ?? line).raw ? '' : trimEnd(line.message);
  };
}

/** Where `header` ends in `text`, or -1. Numbers may differ, as times do, unless they are part of a name. */
function headerEnd(header: string, text: string): number {
  let at = 0;
  for (let i = 0; i < header.length; ) {
    if (isDigit(codeAt(header, i)) && isDigit(codeAt(text, at))) {
      const expected = header.slice(i, digitsEnd(header, i));
      const found = text.slice(at, digitsEnd(text, at));
      if (found !== expected && NAME_BEFORE_NUMBER.test(header.slice(Math.max(0, i - 2), i))) return -1;
      i += expected.length;
      at += found.length;
    } else if (codeAt(header, i++) !== codeAt(text, at++)) return -1;
  }
  return at;
}
