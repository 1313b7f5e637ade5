import type { FormatRow } from './row.ts';

/** Erlang reports whose body is a message. The others are lists of fields. */
const PLAIN_REPORT = /^=(?:DEBUG|INFO|NOTICE|WARNING|ERROR) /;

/** The loggers of languages, libraries and application servers. */
export const APPLICATION_ROWS: readonly FormatRow[] = [
  // The default layout of Ruby's Logger.
  {
    name: 'ruby-logger',
    lead: /^[A-Z],/,
    pattern: /[A-Z],.(?=\[)/sy,
    rest: 'header',
    samples: [
      {
        text: 'E, [2024-01-15T10:30:45.123456 #812] ERROR -- : boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
  // log15 and its descendants in go-ethereum and CometBFT.
  {
    name: 'log15',
    lead: /^[A-Z][A-Z[]/,
    pattern: /(?<level>[A-Z]{1,5}) ?\[(?<date>(?:\d{4}-)?\d\d-\d\d)\|(?<clock>[\d:.]{8,12})\](?= )/y,
    templates: { time: '{date} {clock}' },
    rest: 'header',
    samples: [
      {
        text: 'WARN [01-15|10:30:45.123] Dropping peer',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        message: 'Dropping peer',
      },
      {
        text: 'E[2024-01-15|10:30:45.123] Stopping peer',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'Stopping peer',
      },
    ],
  },
  {
    name: 'parenthesized-pid',
    lead: /^\(\d/,
    beforeTime: /\((?<pid>\d{1,8})\) \[/y,
    pattern: /.?/sy,
    rest: 'header',
    samples: [
      {
        text: '(812) [Mon Jan 15 10:30:45 2024] started',
        time: '2024-01-15T10:30:45.000Z',
        message: 'started',
      },
    ],
  },
  // The reports of Erlang's logger.
  {
    name: 'erlang-report',
    lead: /^=[A-Z]/,
    beforeTime: /=(?<level>[A-Z]+) REPORT==== /y,
    pattern: /(?:)/y,
    templates: { message: '{level} REPORT' },
    levels: {
      DEBUG: 'debug',
      WARNING: 'warn',
      ERROR: 'error',
      CRASH: 'error',
      SUPERVISOR: 'error',
      CRITICAL: 'fatal',
      ALERT: 'fatal',
      EMERGENCY: 'fatal',
    },
    defaultLevel: 'info',
    finish(event) {
      const { raw, rest } = event.own ?? event;
      if (PLAIN_REPORT.test(raw)) event.message = rest?.[0]?.trim() || event.message;
    },
    samples: [
      {
        text: '=ERROR REPORT==== 15-Jan-2024::10:30:45 ===\nnode down',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        message: 'node down',
      },
    ],
  },
  // Tornado and Jupyter.
  {
    name: 'tornado',
    lead: /^\[[DIWEC]/,
    pattern: /\[(?<level>[DIWEC]) (?<time>\d[\d :.-]{7,26}) (?<component>[A-Za-z_][^\]]{0,120})\] /y,
    isLate: true,
    samples: [
      {
        text: '[W 2024-01-15 10:30:45.123 JupyterHub app:123] slow',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        message: 'slow',
      },
    ],
  },
  // WebSphere's basic format: time, thread, component, event type and message.
  {
    name: 'websphere',
    after: 'bracketed-time',
    lead: /^\] /,
    pattern: /\] [\da-f]{8} (?<component>\S{1,40}) +(?<level>[A-Z]) +(?=\S)/y,
    maxLength: 90,
    defaultLevel: 'info',
    samples: [
      {
        text: '[1/15/24 10:30:45:123 UTC] 00000001 WsServerImpl  E   boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'boom',
      },
    ],
  },
];
