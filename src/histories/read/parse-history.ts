import { countedOf, plural } from '../../logs/plural.ts';
import { UserError } from '../../logs/user-error.ts';
import type { HistoryEvent } from '../operation.ts';
import { isMap } from '../value.ts';
import { orderEvents } from './order-events.ts';
import { readLogLines } from './read-log-lines.ts';
import { readRecord } from './read-record.ts';
import { ValueReader } from './value-reader.ts';

const EXPECTED =
  'Expected Jepsen EDN ({:process 0, :type :invoke, :f :read, :value nil}), its log lines ("0  :invoke  :read  nil") or JSON lines with process, type (invoke, ok, fail, info), f and value';

/** Comment lines and Markdown fences. `#` directly before a word or brace is EDN syntax. */
const COMMENT_LINE = /^[ \t]{0,80}(?:```|\/\/|;|#+(?!\S)).*/gm;
/** A map, a tag or a list of them; not a log line such as `[main] INFO`. */
const RECORDS_START = /^[\s,]*(?:[({#]|\[[\s,]*[[({#;\]])/;

/**
 * Parses a history into ordered events. Accepts EDN or JSON, one record per line or in one list, and log lines.
 * @throws UserError if the text has no operations
 */
export function parseHistory(given: string): { events: HistoryEvent[]; warnings: string[] } {
  const text = given
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(COMMENT_LINE, '');
  const events = RECORDS_START.test(text) ? readRecords(text) : readLogLines(text);
  if (events.length === 0) throw new UserError(`The history contains no operations. ${EXPECTED}.`);
  const warnings = [warnOfMissingProcess(events), orderEvents(events)];
  return { events, warnings: warnings.filter((warning) => warning !== undefined) };
}

/** An event without a process cannot be paired with an invocation or a completion that has one. */
function warnOfMissingProcess(events: readonly HistoryEvent[]): string | undefined {
  const missing = events.filter(({ process }) => process === 'nil');
  if (missing.length === 0 || missing.length === events.length) return undefined;
  return `${countedOf(missing.length, events.length, 'event')} ${plural(missing.length, 'has', 'have')} no process (first: line ${missing[0]?.line}) and ${plural(missing.length, 'was', 'were')} assigned to one extra client, which can change the verdict; add a process to every event`;
}

function readRecords(text: string): HistoryEvent[] {
  const reader = new ValueReader(text, /^[\s\uFEFF[{(]*"/.test(text));
  const events: HistoryEvent[] = [];
  for (let next = reader.peek(); next !== undefined; next = reader.peek()) {
    if (next === '[' || next === ']' || next === '(' || next === ')') {
      reader.skip();
      continue;
    }
    const { line } = reader;
    const record = reader.read();
    const event = isMap(record) ? readRecord(record, line) : 'type';
    if (typeof event === 'string')
      throw new UserError(`Line ${line} has no valid '${event}' field. ${EXPECTED}.`);
    events.push(event);
  }
  return events;
}
