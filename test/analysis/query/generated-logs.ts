export const START_MS = Date.UTC(2024, 4, 6, 10);
export const STEP_MS = 100;
export const RECORDS = 4_000;

const LEVELS = ['info', 'info', 'debug', 'info', 'warn', 'info', 'error'];
const timeAt = (i: number): string => new Date(START_MS + i * STEP_MS).toISOString();
const levelAt = (i: number): string => LEVELS[i % LEVELS.length] ?? '';

export const traceAt = (i: number): string =>
  (Math.imul(i + 1, 0x9e3779b1) >>> 0).toString(16).padStart(8, 'a').repeat(4);

function messageAt(i: number): string {
  const messages = [
    `request ${i} served in ${i % 97} ms`,
    `Connection refused by 10.0.${i % 5}.${i % 200}:8080`,
    `flushed segment s${i} size=${i % 31}kB`,
    `lease renewed for ${i % 2 === 0 ? 'orders' : 'billing'}`,
    `peers ${i % 3 === 0 ? '1, 2, 3' : '7'} are up`,
  ];
  return messages[i % messages.length] ?? '';
}

/** Members as they are written, most with a word that only parsing reveals. */
const ODD_MEMBERS = [
  String.raw`"msg":"\u005aebra crossing"`,
  String.raw`"msg":"gir\u001b[31maffe seen"`,
  String.raw`"msg":"path \/var\/otter said \"no\"\tthen left"`,
  String.raw`"msg":"caf\u00e9 \u8d85\u65f6"`,
  '"msg":"CAFÉ 连接失败"',
  '"msg":"\u212aoala and wa\u017fp"',
  '"msg":{"limit": 7e5}',
  '"method":"PURGE","path":"/badger"',
];

/** Puts an odd record at every 211th place, so that each occurs in several blocks. */
function generate(usual: (i: number) => string, odd: ((i: number) => string)[]): string {
  const record = (i: number): string => (i % 211 === 210 ? (odd[i % odd.length] ?? usual) : usual)(i);
  return `${Array.from({ length: RECORDS }, (_, i) => record(i)).join('\n')}\n`;
}

const jsonHead = (i: number): string => `"ts":"${timeAt(i)}","level":"${levelAt(i)}","host":"api-${i % 3}"`;

function jsonLine(i: number): string {
  const http = `"http":{"status":${i % 11 === 0 ? 503 : 200}},"took_ms":${i % 89}`;
  return `{${jsonHead(i)},"msg":"${messageAt(i)}","trace_id":"${traceAt(i)}",${http}}`;
}

const textLine = (i: number, message = messageAt(i)): string =>
  `${timeAt(i).replace('T', ' ').slice(0, -1)} ${levelAt(i).toUpperCase()} [main] store.Engine - ${message}`;

const criLine = (i: number, text = textLine(i), tag = 'F'): string => `${timeAt(i)} stdout ${tag} ${text}`;

/** JSON lines without irregular records. */
export const PLAIN_LOG = generate(jsonLine, []);

/** Logs of several blocks each, by file name. */
export const LOGS = {
  'api.jsonl': generate(
    jsonLine,
    ODD_MEMBERS.map((members) => (i) => `{${jsonHead(i)},${members}}`),
  ),
  'store.log': generate(textLine, [
    (i) => `${textLine(i, 'write failed')}\njava.io.IOException: Walrus\n\tat a.B.c(B.java:${i})`,
    (i) => textLine(i, 'pan\u001b[1mther\u001b[0m seen'),
    (i) => textLine(i, 'lem#033[1mur seen\u00a0twice'),
    (i) => `${textLine(i, 'environment')}\n  - name: DB_PASSWORD\n    value: hunter2`,
    (i) => `${textLine(i, 'login password=hunter2')}\r`,
  ]),
  'pod.log': generate(criLine, [
    (i) => `${criLine(i, textLine(i, 'a pen'), 'P')}\n${criLine(i, 'guin walks')}`,
    (i) => [criLine(i), criLine(i, '\tat a.Fla', 'P'), criLine(i, 'mingo.run(F.java:1)')].join('\n'),
  ]),
  'unordered.log': generate((i) => textLine(i % 10 === 0 ? RECORDS - i : i), []),
  'doubled.log': generate((i) => textLine(i >> 1), []),
};
