/**
 * Log formats in which a name, such as a container or a client, comes before the rest of the line. Each
 * format is a row: a regular expression for the start of a line, with sample lines. `row.ts` explains a row's
 * members.
 */
import { STEP_WORD } from '../envelopes/unwrap.ts';
import type { FormatRow } from './row.ts';

/** Ordinary text may look like these prefixes, so they are tried after all formats of products. */
export const PREFIX_ROWS: readonly FormatRow[] = [
  // Compose's report on a container that finished or was asked to stop (128 plus SIGINT or SIGTERM).
  {
    name: 'compose-exit',
    family: 'compose',
    pattern: /(?=(?<node>[A-Za-z][\w.@-]{0,124}[-_]\d{1,3}) exited with code (?:0|130|143)\b)/y,
    defaultLevel: 'info',
    samples: [
      { text: 'web-1 exited with code 0', level: 'info', node: 'web-1', message: 'web-1 exited with code 0' },
    ],
  },
  {
    name: 'compose-crash',
    family: 'crash',
    pattern: /(?=(?<node>[A-Za-z][\w.@-]{0,124}[-_]\d{1,3}) exited with code )/y,
    defaultLevel: 'fatal',
    samples: [
      {
        text: 'web-1 exited with code 137',
        level: 'fatal',
        node: 'web-1',
        message: 'web-1 exited with code 137',
      },
    ],
  },
  // `docker compose logs`, and `docker service logs`, whose tasks have an ID and a host: `web.1.k3j2h1x9w8v7@worker-1`.
  {
    name: 'compose',
    pattern: new RegExp(
      String.raw`(?!${STEP_WORD}|[A-Z]\d)(?<node>[A-Za-z][\w.@-]{1,127}?)(?:(?<=\.\d{1,4})\.[a-z\d]{10,25}@[\w.-]{1,100})? {1,200}\|(?: |$)`,
      'y',
    ),
    rest: 'line',
    samples: [
      {
        text: 'web-1  | 2024-01-15 10:30:45,123 ERROR boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        node: 'web-1',
        message: 'boom',
      },
    ],
  },
  // stern: pod and container.
  {
    name: 'stern',
    pattern:
      /(?<node>[a-z][a-z\d.-]{0,120}-[a-z\d.-]{1,20}) (?!\d{4}-)(?<component>[a-z\d][a-z\d-]{0,62}) (?=[{[\d])/y,
    rest: 'line',
    needs: 'header',
    samples: [
      {
        text: 'api-7d9f8-x2k4q app 2024-01-15 10:30:45,123 ERROR boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        node: 'api-7d9f8-x2k4q',
        message: 'boom',
      },
    ],
  },
  // `aws logs tail`. One letter before a slash (`I/O`, `W/Tag`) does not start the name of a stream.
  {
    name: 'aws-tail',
    after: 'iso-time',
    // A level is no stream. Trying it as one would parse the most common layout twice.
    pattern: new RegExp(
      String.raw` (?!${STEP_WORD}|./|(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL) [[A-Z](?!\d))(?<stream>[A-Za-z\d][\w./@$[\]-]{1,159}) (?=[{[\dA-Z])`,
      'y',
    ),
    rest: 'line',
    needs: 'time',
    samples: [
      {
        text: '2024-01-15T10:30:45.200000+00:00 ecs/api/1 2024-01-15 10:30:45,123 ERROR boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        node: 'ecs/api/1',
        message: 'boom',
      },
    ],
  },
  // The Common Log Format of Apache and nginx, and its relatives. InfluxDB puts a tag in front. A word with a colon
  // names the writer of the line, not a client.
  {
    name: 'access-log',
    beforeTime:
      /(?:\[[a-z]{2,16}\] (?=\S{3,45} \S{1,64} \S{1,64} \[\d)|(?=[\da-z:]|[A-Z]\d))(?:(?! \[).){1,200}(?<!:) \[(?=\d)/y,
    pattern: /\](?:[^"]*"(?<message>[^"]*)(?:" (?<status>\d{3}) (?<bytes>\d{1,18}|-)(?: |$))?|.?)/y,
    samples: [
      {
        text: '10.0.0.1 - - [15/Jan/2024:10:30:45 +0000] "GET / HTTP/1.1" 200 5678',
        time: '2024-01-15T10:30:45.000Z',
        message: 'GET / HTTP/1.1',
      },
      {
        text: '[httpd] 10.0.0.1 - - [15/Jan/2024:10:30:45 +0000] "GET /ping HTTP/1.1" 204 0',
        time: '2024-01-15T10:30:45.000Z',
        message: 'GET /ping HTTP/1.1',
      },
    ],
  },
];
