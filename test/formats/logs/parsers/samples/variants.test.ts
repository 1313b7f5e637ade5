import { expectSamples } from '../expect-samples.ts';

// The samples are written for this test, after the layouts of these programs.

const time = '2024-01-15T10:30:45.123Z';
const second = '2024-01-15T10:30:45.000Z';

expectSamples('the headers of libraries', [
  {
    name: 'librdkafka',
    text: '%3|1705314645.123|FAIL|rdkafka#producer-1| [thrd:kafka-1:9092/1]: kafka-1:9092/1: Disconnected',
    time,
    level: 'error',
    component: 'rdkafka#producer-1',
    message: 'kafka-1:9092/1: Disconnected',
  },
  {
    name: 'Jupyter',
    text: '[W 2024-01-15 10:30:45.123 JupyterHub app:123] slow',
    time,
    level: 'warn',
    message: 'slow',
  },
  {
    name: 'Tornado',
    text: '[C 240115 10:30:45 web:2239] gone',
    time: second,
    level: 'fatal',
    message: 'gone',
  },
  {
    name: 'PyTorch, after a rank and with a month of one digit',
    text: '[rank3]:[E115 10:30:45.123456789 ProcessGroupNCCL.cpp:616] Watchdog caught collective operation timeout',
    time,
    level: 'error',
    node: 'rank-3',
    message: 'Watchdog caught collective operation timeout',
  },
  { name: 'PyTorch', text: '[W0115 10:30:45.123456789 socket.cpp:207] no name', time, level: 'warn' },
  {
    name: 'go-ethereum',
    text: 'WARN [01-15|10:30:45.123] Dropping peer',
    time,
    level: 'warn',
    message: 'Dropping peer',
  },
  { name: 'CometBFT', text: 'E[2024-01-15|10:30:45.123] Stopping peer', time, level: 'error' },
  {
    name: 'Gin',
    text: '[GIN] 2024/01/15 - 10:30:45 | 502 |    1.204ms |   10.0.0.1 | GET      "/orders"',
    time: second,
    message: 'GET /orders',
  },
  {
    name: 'uWSGI',
    text: '[pid: 12|app: 0|req: 1/1] 10.0.0.1 () {34 vars in 600 bytes} [Mon Jan 15 10:30:45 2024] GET / => generated 2 bytes',
    time: second,
    message: 'GET / => generated 2 bytes',
  },
  {
    name: 'requests among the records of InfluxDB',
    text: 'ts=2024-01-15T10:30:45.123Z lvl=info msg=up\n[httpd] 10.0.0.1 - - [15/Jan/2024:10:30:46 +0000] "GET /ping HTTP/1.1" 204 0',
    time,
    level: 'info',
    events: 2,
  },
]);

const RECORD = '2024-01-15 10:30:45,123 ERROR boom';
const boom = { time, level: 'error', message: 'boom' };

expectSamples('launcher prefixes', [
  {
    name: 'pm2',
    text: `2|api      | ${RECORD}\n2|api      |     at main (api.js:1:1)`,
    ...boom,
    node: 'api-2',
    events: 1,
  },
  { name: 'mpirun', text: `[1,3]<stderr>:${RECORD}`, ...boom, node: 'rank-3' },
  { name: 'srun', text: ` 3: ${RECORD}\n12: ${RECORD}\n 3: ${RECORD}`, ...boom, node: 'rank-3', events: 3 },
  { name: 'pdsh', text: '10.0.0.3: [2024-01-15 10:30:45,123] [ERROR] boom', ...boom, node: '10.0.0.3' },
  { name: 'Ray', text: `(Trainer pid=812, ip=10.0.0.3) ${RECORD}`, ...boom, component: 'Trainer' },
  { name: 'a raylet', text: `(raylet, ip=10.0.0.3) ${RECORD}`, ...boom, component: 'raylet' },
  { name: 'Dapr', text: `== APP - orders == ${RECORD}`, ...boom, node: 'orders' },
  {
    name: 'not the frames of a backtrace',
    text: `${RECORD}\n   3: core::panicking\n12: main`,
    ...boom,
    events: 1,
  },
]);

expectSamples('custom layouts', [
  { name: 'a name', text: `OrderService: ${RECORD}`, ...boom, component: 'OrderService' },
  { name: 'a name and a pid', text: `Orders[812] ${RECORD}`, ...boom, component: 'Orders' },
  {
    name: "the prefix of Go's logger",
    text: 'orders 2024/01/15 10:30:45 boom',
    time: second,
    message: 'boom',
  },
  { name: 'a tag at the bracket', text: 'MSG:[10:30:45 15.01.2024] boom', time: second, message: 'boom' },
  { name: 'a tag at the time', text: 'AUDIT:2024-01-15T10:30:45Z boom', time: second, message: 'boom' },
  { name: 'a name before a bar', text: 'orders|2024-01-15 10:30:45.123|ERROR|boom', ...boom },
  { name: 'words in brackets', text: `[web-1 app] ${RECORD}`, ...boom },
  { name: 'a host and a level', text: 'web-1 ERROR 2024-01-15 10:30:45.123 boom', ...boom },
  { name: 'level and time in one bracket', text: '[ERROR 2024-01-15 10:30:45,123 main.py:12] boom', ...boom },
  { name: 'a time in angle brackets', text: '<2024-01-15 10:30:45.123> <ERROR> boom', ...boom },
  { name: 'a lowercase level', text: 'error: 2024-01-15 10:30:45.123 boom', ...boom },
  { name: 'the same before a bracket', text: 'error [2024-01-15T10:30:45.123Z] boom', ...boom },
]);

expectSamples(
  'as a further line of a record',
  [
    'Created: 2023-06-01 08:00:00 +0000 UTC',
    'CockroachDB node starting at 2023-06-01 08:00:00.857 +0000 UTC (took 3.1s)',
    'Last Changed: 2023-06-01 08:00:00 by somebody',
    'Job FAILED at 2023-06-01 08:00:00 for the third time',
    'Subject(expires="2023-06-01 08:00:00" name=mill)',
    'Created:2023-06-01 08:00:00 +0000 UTC Deleted:<nil>',
    'TIMES:[08:00:00, 09:00:00]',
    'nightly|08:00:00',
    '[2023] 12 of them',
    '%3 of them',
  ].map((line) => ({ name: line, text: `${RECORD}\n${line}`, ...boom, events: 1 })),
);

expectSamples('a record that begins with the class of an exception', [
  {
    name: 'as a record of its own',
    text: '2024-01-15T10:30:45.123Z ERROR boom\n2024-01-15T10:30:48.123Z ERROR System.Net.SocketException: refused',
    ...boom,
    events: 2,
  },
]);

const TIME = '2024-01-15T10:30:45.000Z';
const ERROR = { time: TIME, level: 'error', message: 'boom', events: 1 };

expectSamples('ordinary variants of a format', [
  {
    name: 'padded JSON values',
    text: `{"time":"${TIME}","host":" db1 ","level":" error ","msg":"boom"}`,
    ...ERROR,
    node: 'db1',
  },
  { name: 'a capitalized HTTP status', text: `{"Time":"${TIME}","Status":200,"Message":"done"}`, time: TIME },
  {
    name: 'NaN, Infinity and a trailing comma',
    text: `{"time":"${TIME}","level":"error","msg":"got NaN,}","a":NaN,"b":[-Infinity],}`,
    ...ERROR,
    message: 'got NaN,}',
  },
  { name: 'no-break spaces in logfmt', text: `time=${TIME}\u00a0level=error\u00a0msg=boom`, ...ERROR },
  {
    name: 'no-break spaces in text',
    text: '2024-01-15 10:30:45 ERROR boom'.replaceAll(' ', '\u00a0'),
    ...ERROR,
  },
  { name: 'a code fence', text: `\`\`\`log\n${TIME} ERROR boom\n\`\`\``, ...ERROR },
  {
    name: 'a precise time on a whole second, inside an envelope',
    text: `2024-01-15T10:30:45.123456789Z stdout F ts=${TIME} level=error msg=boom`,
    ...ERROR,
  },
]);
