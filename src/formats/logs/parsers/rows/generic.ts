/**
 * Log formats that belong to no particular product. Each format is a row: a regular expression for the start
 * of a line, with sample lines (`row.ts`). With `rest: 'header'`, the generic scanner (`header/scan.ts`)
 * finds the level, logger and message in the remaining text.
 */

import type { FormatRow } from './row.ts';

const EMPTY = /(?:)/y;

/** Headers that start with a level, a bracket or a process. */
export const LEVEL_FIRST_ROWS: readonly FormatRow[] = [
  {
    name: 'pid-prefix',
    beforeTime: / {0,8}(?<pid>\d{1,8}):(?=\d{4})/y,
    pattern: EMPTY,
    rest: 'header',
    samples: [
      {
        text: '812:20240115:103045.123 agent started',
        time: '2024-01-15T10:30:45.123Z',
        message: 'agent started',
      },
    ],
  },
  // A level directly before the time.
  {
    name: 'level-prefix',
    beforeTime: /(?=[a-z]|[A-Z]{2})(?<level>[A-Za-z]{3,13})(?:: |(?<=[a-z]) \[)(?=\d)/y,
    pattern: EMPTY,
    rest: 'header',
    samples: [
      {
        text: 'WARNING: 2024/01/15 10:30:45 slow',
        time: '2024-01-15T10:30:45.000Z',
        level: 'warn',
        message: 'slow',
      },
      {
        text: 'warn [2024-01-15 10:30:45] slow',
        time: '2024-01-15T10:30:45.000Z',
        level: 'warn',
        message: 'slow',
      },
    ],
  },
  // An uppercase level or a bracket, with or without a time, also after an uptime (`[0.123s]`, `[0,123s]`, `[123ms]`).
  {
    name: 'level-first',
    pattern: /\[ {0,8}\d{1,19}(?:[.,]\d{1,9}s|[mn]s) {0,8}\] *|(?=[A-Z]{2}|\[(?!\{))/y,
    rest: 'header',
    samples: [
      {
        text: 'ERROR [main] 2024-01-15 10:30:45,123 Daemon.java:12 - boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
      { text: '[0.123s][warning][gc] heap is full', level: 'warn', message: 'heap is full' },
      { text: '[0,123s][info][gc] heap has room', level: 'info', message: 'heap has room' },
    ],
  },
];

/** Headers that start with a timestamp, or with one word and a timestamp. They take every such line. */
export const TIME_FIRST_ROWS: readonly FormatRow[] = [
  {
    name: 'time-first',
    after: 'time',
    pattern: EMPTY,
    rest: 'header',
    samples: [
      {
        text: '2024-01-15 10:30:45,123 ERROR [main] com.example.App: boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  {
    name: 'bracketed-time',
    after: 'bracketed-time',
    pattern: /\]?/y,
    rest: 'header',
    samples: [
      {
        text: '[2024-01-15T10:30:45Z ERROR main] boom',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  // A file name from a collector, or the prefix of Go's log package.
  {
    name: 'word-prefix',
    isWeak: true,
    beforeTime: /(?=[a-z])(?:(?<component>[A-Za-z]{1,14})(?=\d{4}\/)|[^ ]{3,120} (?=\d{4}-))/y,
    pattern: EMPTY,
    rest: 'header',
    samples: [
      {
        text: 'nova-api.log.1 2024-01-15 10:30:45.123 ERROR boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
      {
        text: 'raft2024/01/15 10:30:45 INFO: became leader',
        time: '2024-01-15T10:30:45.000Z',
        level: 'info',
        message: 'became leader',
      },
    ],
  },
  // A tag with no space before the time: `MSG:[`, `AUDIT:`, `orders|`.
  {
    name: 'tag-prefix',
    beforeTime:
      /(?<component>[A-Z]{3,8}(?=:)|[A-Za-z][\w.-]{1,40}(?=\|))(?::\[?|\|)(?=\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d)/y,
    pattern: /\]|(?=[ |])/y,
    rest: 'header',
    samples: [
      {
        text: 'orders|2024-01-15 10:30:45.123|ERROR|boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
];

/** A label of unknown meaning, or the dots of a test runner, before JSON, logfmt, klog or a time since the epoch. */
export const LABELED_RECORD_ROW: FormatRow = {
  name: 'labeled-record',
  pattern:
    /(?:\[?(?<component>(?<=\[)[^\]]{1,80}(?=\])|(?<!\[)[\w.][\w./@-]{0,79}(?!\]))\]?:? {1,32}|\.{1,80})(?=\{"|(?:time|ts?|level)=|[IWEF]\d{4} |1\d{9})/y,
  rest: 'line',
  needs: 'time and level',
  samples: [
    {
      text: '[api] time=2024-01-15T10:30:45.123Z level=error msg=boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};
