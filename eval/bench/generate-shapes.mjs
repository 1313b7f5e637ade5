// Ordinary logs of many shapes, all of one size. Each should cost at most twice as much as the plain one.
import { closeSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';

const START_MS = Date.UTC(2026, 5, 3, 9);
const iso = (i) => new Date(START_MS + i * 10).toISOString();
const clock = (i) => iso(i).slice(11, 19);
/** A word without digits, which is another for each number. */
const word = (i) =>
  [...(50_000 + i * 7_919).toString(20)].map((c) => 'bacedifogukalemipora'[Number.parseInt(c, 20)]).join('');
const lines = (count, line) => Array.from({ length: count }, (_, k) => line(k)).join('\n');
const served = (i) => `served ${i} in ${i % 50}ms`;

const JAVA_TRACE = `java.sql.SQLException: Connection is not available, request timed out after 30000ms
${lines(40, (k) => `\tat com.shop.layer${k}.Service.call(Service.java:${k + 10})`)}
Caused by: java.net.SocketTimeoutException: Read timed out
\t... 40 more`;
const pythonTrace = (i) => `Traceback (most recent call last):
${lines(12, (k) => `  File "/app/shop/layer${k}.py", line ${k + 10}, in call\n    return self.next.call(order)`)}
KeyError: 'order-${i}'`;
const nodeTrace = (i) => `Error: connect ECONNREFUSED 10.0.0.${i % 9}:5432
${lines(10, (k) => `    at Layer${k}.call (/app/src/layer${k}.js:${k + 10}:7)`)}`;

/** By the name of the shape, its record with a given number. */
export const SHAPES = {
  plain: (i) => `${iso(i)} INFO api - ${served(i)}`,
  'words in paths': (i) =>
    `10.0.0.${i % 250} - - [03/Jun/2026:${clock(i)} +0000] "GET /shop/${word(i)}/item HTTP/1.1" 200 ${i % 9_000} "-" "Mozilla/5.0"`,
  'two words in paths': (i) =>
    `10.0.0.${i % 250} - - [03/Jun/2026:${clock(i)} +0000] "GET /${word(i % 5_003)}/${word(i)}?q=${word(i % 977)} HTTP/1.1" 200 ${i % 9_000} "https://shop.example/${word(i + 1)}" "Mozilla/5.0"`,
  'user names': (i) => `${iso(i)} INFO auth - ${word(i)} signed in from 10.0.0.${i % 250}`,
  'words in logfmt': (i) => `time=${iso(i)} level=info msg="cart saved" user=${word(i)} items=${i % 9}`,
  'free text': (i) =>
    `${iso(i)} INFO search - query "${lines(1 + (i % 4), (k) => word((i * 31 + k * 7) % 20_011)).replaceAll('\n', ' ')}" gave ${i % 40} hits`,
  'words in JSON messages': (i) =>
    JSON.stringify({ time: iso(i), level: 'info', msg: `cart of ${word(i)} saved`, items: i % 9 }),
  'words as JSON keys': (i) =>
    JSON.stringify({ time: iso(i), level: 'info', msg: 'stock changed', stock: { [word(i)]: i % 9 } }),
  'routes in JSON': (i) =>
    JSON.stringify({ time: iso(i), level: 'info', method: 'GET', path: `/shop/${word(i)}`, status: 200 }),
  'span names': (i) =>
    JSON.stringify({
      traceId: (i + 1).toString(16).padStart(32, '0'),
      id: (i + 1).toString(16).padStart(16, '0'),
      name: `GET /shop/${word(i)}`,
      timestamp: (START_MS + i * 10) * 1_000,
      duration: 1_000 + (i % 50) * 100,
      localEndpoint: { serviceName: 'shop' },
    }),
  'Java traces': (i) => `${iso(i)} ERROR [exec-${i % 20}] a.Api - request ${i} failed\n${JAVA_TRACE}`,
  'Python traces': (i) => `${iso(i)} ERROR api - request ${i} failed\n${pythonTrace(i)}`,
  'Node.js traces': (i) => `${iso(i)} ERROR api - request ${i} failed\n${nodeTrace(i)}`,
  'traces in JSON': (i) =>
    JSON.stringify({ time: iso(i), level: 'error', msg: `request ${i} failed`, stack_trace: JAVA_TRACE }),
  'traces in a container': (i) =>
    `ERROR request ${i} failed\n${JAVA_TRACE}`.replace(/^/gm, `${iso(i)} stdout F `),
  'no header': (i) => `processed item ${i} of batch ${i % 97}`,
  'no header, with colons': (i) => `worker-${i % 8}: item ${i}: done, ${i % 97} left`,
  'no header below one': (i) => (i % 50 ? `copied file ${i} of ${i + 97}` : `${iso(i)} INFO sync - run ${i}`),
  container: (i) => `${iso(i)} stdout F ${served(i)}`,
  CSV: (i) => (i ? `${iso(i)},INFO,api,${served(i)}` : 'time,level,service,message'),
  'CSV with attributes, newest first': (i) =>
    i
      ? `${iso(-i)},INFO,web-${i % 8},r${i},${i % 97},"${served(i)}, of 8"`
      : 'time,level,host,request_id,duration_ms,message',
  'newest first': (i) => `${iso(-i)} INFO api - ${served(i)}`,
};

/** Writes a log of a shape into a folder of its own, and returns that. */
export function writeShape(parent, name, bytes) {
  const folder = join(parent, name.replaceAll(/\W+/g, '-'));
  mkdirSync(folder, { recursive: true });
  const file = openSync(join(folder, name.startsWith('CSV') ? 'app.csv' : 'app.log'), 'w');
  for (let [i, written] = [0, 0]; written < bytes; i += 100)
    written += writeSync(file, `${lines(100, (k) => SHAPES[name](i + k))}\n`);
  closeSync(file);
  return folder;
}
