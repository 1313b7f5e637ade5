import { digitsEnd, numberBetween } from '../../../common/chars.ts';
import type { Level } from '../../event.ts';
import type { TimestampParser } from '../../times/timestamp-parser.ts';

/** The progress of a header scan. One instance is reused for all lines, so read it before the next scan. */
export class HeaderState {
  level: Level | undefined;
  component: string | undefined;
  node: string | undefined;
  pid: number | undefined;
  timed = false;
  timeMs = 0;
  /** The scan position. After the scan, the start of the message. */
  pos = 0;
  /** The line starts with an unambiguous level. */
  levelFirst = false;
  text = '';
  time: TimestampParser | undefined;
  /** The first name in brackets: a thread or a logger. */
  bracket: string | undefined;
  /** Number of bracket groups since the level. */
  bracketsAfterLevel = 0;
  tokens = 0;
  /** The header is complete. */
  ended = false;
  /** The bracket around the timestamp is still open. */
  open = false;
  /** Fields are separated by `|`. */
  pipes = false;
  /** A bare process ID has been read. */
  numbered = false;
  /** `pid=` has started a run of pairs. */
  pairs = false;
  /** `---` has been read, after which Spring puts application, thread and trace. */
  dashes = false;

  /** Starts a scan of `text` at `pos`. `timeMs` is given if the caller has already read the timestamp. */
  reset(text: string, pos: number, time: TimestampParser, timeMs: number | undefined, open: boolean): void {
    this.level = this.component = this.node = this.pid = this.bracket = undefined;
    this.timed = timeMs !== undefined;
    this.timeMs = timeMs ?? 0;
    this.text = text;
    this.time = time;
    this.open = open;
    this.ended = this.pipes = this.numbered = this.pairs = this.dashes = this.levelFirst = false;
    this.bracketsAfterLevel = 0;
    this.tokens = 0;
    this.pos = pos;
  }
}

/** Consumes the digits at `at` as the process ID. Returns the position after them. */
export function takeProcess(s: HeaderState, at: number): number {
  const end = digitsEnd(s.text, at);
  s.pid ??= numberBetween(s.text, at, end);
  return end;
}

/** Consumes a timestamp at `at`, unless the header already has one. Returns the position after it, or -1. */
export function takeTime(s: HeaderState, at: number): number {
  const time = s.time;
  if (s.timed || time === undefined || !time.readAt(s.text, at)) return -1;
  s.timed = true;
  s.timeMs = time.ms;
  return time.end;
}
