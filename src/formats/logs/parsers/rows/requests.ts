/**
 * The formats of request logs. Each format is a row: a regular expression for the start of a line, with
 * sample lines. `row.ts` explains a row's members.
 */
import type { FormatRow } from './row.ts';

/** The request logs of load balancers and web frameworks. */
export const REQUEST_ROWS: readonly FormatRow[] = [
  // AWS application load balancers.
  {
    name: 'aws-alb',
    beforeTime: /(?:https?|h2|grpcs|wss?|tls) (?=\d)/y,
    pattern: /(?=.(?<node>[^ ]*) )[^"]*"(?<message>[^"]*)/sy,
    samples: [
      {
        text: 'https 2024-01-15T10:30:45.123000Z app/shop/50dc 10.0.0.1:2817 10.0.1.2:80 0.000 0.001 0.000 200 200 34 366 "GET / HTTP/1.1"',
        time: '2024-01-15T10:30:45.123Z',
        node: 'app/shop/50dc',
        message: 'GET / HTTP/1.1',
      },
    ],
  },
  // AWS classic load balancers: name, client, backend and processing times.
  {
    name: 'aws-elb',
    after: 'iso-time',
    pattern:
      /(?= (?<node>[^ \t]+) \d{1,3}(?:\.\d{1,3}){3}:\d+ (?:-|\d{1,3}(?:\.\d{1,3}){3}:\d+) -?[\d.]+ -?[\d.]+ )(?:[^"]*"(?<message>[^"]*)")?/y,
    samples: [
      {
        text: '2024-01-15T10:30:45.123000Z shop 10.0.0.1:2817 10.0.1.2:80 0.001 0.002 0.001 200 200 0 29 "GET / HTTP/1.1"',
        time: '2024-01-15T10:30:45.123Z',
        node: 'shop',
        message: 'GET / HTTP/1.1',
      },
    ],
  },
  {
    name: 'gin',
    pattern:
      /\[GIN\] (?<date>[\d/]{10}) - (?<clock>[\d:]{8}) \| (?<status>\d{3}) \| {1,16}(?<latency>\S{2,20}) \|[^|]{1,48}\| (?<method>[A-Z]{3,7}) {1,8}"?(?<path>[^"\s]{1,2000})/y,
    templates: { time: '{date} {clock}', message: '{method} {path}' },
    samples: [
      {
        text: '[GIN] 2024/01/15 - 10:30:45 | 502 |    1.204ms |   10.0.0.1 | GET      "/orders"',
        time: '2024-01-15T10:30:45.000Z',
        message: 'GET /orders',
      },
    ],
  },
  // Workers take turns, so the pid is a field: a new `pid` would suggest a restart.
  {
    name: 'uwsgi',
    pattern:
      /\[pid: (?<worker>\d{1,8})\|app: [^\]]{1,60}\] \S{1,45} \([^)]{0,64}\) \{[^}]{1,60}\} \[(?<time>[^\]]{20,30})\] /y,
    samples: [
      {
        text: '[pid: 12|app: 0|req: 1/1] 10.0.0.1 () {34 vars in 600 bytes} [Mon Jan 15 10:30:45 2024] GET / => generated 2 bytes',
        time: '2024-01-15T10:30:45.000Z',
        message: 'GET / => generated 2 bytes',
      },
    ],
  },
  // AWS VPC flow logs, version 2. The time is the start of the capture window.
  {
    name: 'aws-vpc-flow',
    pattern: /(?=\d \d{12} (?<component>eni-\S{1,40})(?: \S{1,45}){7} (?<time>\d{10}) )/y,
    samples: [
      {
        text: '2 123456789010 eni-1a 10.0.0.1 10.0.0.2 206 22 6 20 424 1705314645 1705314705 ACCEPT OK',
        time: '2024-01-15T10:30:45.000Z',
        message: '2 123456789010 eni-1a 10.0.0.1 10.0.0.2 206 22 6 20 424 1705314645 1705314705 ACCEPT OK',
      },
    ],
  },
];
