import { describe, expect, it } from 'vitest';
import { MAX_MESSAGE_BYTES } from '#experiments/protocols/dissector';
import { client, server, split, type Turn, transcript } from './conversation.ts';
import { littleEndian, login, packet } from './mysql-packets.ts';
import { itIsWorded, meaningsOf } from './store-fuzzing.ts';

const [COMPRESS, TLS, DEPRECATE_EOF, ATTRIBUTES] = [1 << 5, 1 << 11, 1 << 24, 1 << 27];
const [INT, VARCHAR] = ['\x03', '\xfd'];
const GREETING = server(
  packet(0, `\x0a9.6.0\0\x01\0\0\0scramble\0\xff\xff\x2d\x02\0\xff\xff${'\0'.repeat(11)}`),
);
const OK = '\0\0\0\x02\0\0\0';
const EOF = '\xfe\0\0\x02\0';
const END = '\xfe\0\0\x02\0\0\0';
const OPENING = ['< Handshake 9.6.0', '> Login [REDACTED] {Login}', '< OK @Login'];

const string = (text: string): string => littleEndian(text.length, 1) + text;
const column = (name: string, type: string, original = name): string =>
  `${['def', 'shop', 't', 't', name, original].map(string).join('')}\x0c\x2d\0\0\0\0\0${type}\0\0\0\0\0`;
const ask = (content: string): Turn => client(packet(0, content));
const answer = (...contents: string[]): Turn =>
  server(...contents.map((content, i) => packet((i + 1) % 256, content)));
const error = (code: number, text: string): string => `\xff${littleEndian(code, 2)}#HY000${text}`;
const opened = (capabilities: number): Turn[] => [
  GREETING,
  client(login(capabilities, 'ann\0\x02pw')),
  answer(OK),
];
const prepared = (columns: number, parameters: number): string =>
  `\0\x01\0\0\0${littleEndian(columns, 2)}${littleEndian(parameters, 2)}\0\0\0`;
const execute = (values: string, id = '\x01\0\0\0'): Turn => ask(`\x17${id}\0\x01\0\0\0${values}`);

describe.each<[string, Turn[], string[]]>([
  [
    'a login in several steps',
    [
      ...[GREETING, client(login(0, 'ann\0\x02pw')), answer('\xfecaching_sha2_password\0challenge')],
      ...[
        client(packet(3, 'proof')),
        answer('\x01\x04'),
        client(packet(5, 'password\0')),
        answer('\x01\x03', OK),
      ],
    ],
    [
      ...['< Handshake 9.6.0', '> Login [REDACTED] {Login}', '< AuthSwitch [REDACTED] @Login'],
      ...['> AuthResponse [REDACTED] {AuthResponse}', '< AuthMoreData [REDACTED] @AuthResponse'],
      ...['> AuthResponse [REDACTED] {AuthResponse}', '< OK @AuthResponse'],
    ],
  ],
  [
    'a refusal',
    [server(packet(0, '\xff\x10\x04Too many connections'))],
    ['< ERROR 1040 Too many connections'],
  ],
  [
    'queries',
    [
      ...opened(0),
      ask('\x03SELECT * FROM t'),
      answer('\x02', column('a', INT), column('b', VARCHAR, 'password'), EOF, '\x017\x02pw', '\0\xfb', EOF),
      ...[ask('\x03/* app */ ALTER TABLE t FORCE'), answer('\xff\xff\xff\x01\x01\x02\0\0\0', OK)],
      ...[
        ask('\x03SELECT a FROM t'),
        answer('\x01', column('a', INT), EOF, '\x011', error(1317, 'interrupted')),
      ],
      ...[
        ask('\x03select $$'),
        answer(error(1064, 'syntax')),
        ask('\x03select $'),
        answer(error(1064, 'syntax')),
      ],
      ...[ask("\x03LOAD DATA LOCAL INFILE 'f' INTO TABLE jobs"), answer('\xfbf')],
      ...[client(packet(255, 'ma'), packet(0, 'il\n'), packet(1, '')), answer('\0\x01\0\x02\0\0\0')],
      answer(error(4031, 'idle')),
    ],
    [
      ...OPENING,
      ...['> SELECT * FROM t {SELECT}', "< 7 [REDACTED], '' [REDACTED] (2 rows) @SELECT"],
      ...['> /* app */ ALTER TABLE t FORCE {ALTER}', '< OK 0 rows affected @ALTER'],
      ...['> SELECT a FROM t {SELECT}', '< 1 ERROR 1317 HY000 interrupted (rejected) @SELECT'],
      ...['> select $$ {SELECT}', '< ERROR 1064 HY000 syntax @SELECT'],
      ...['> select $ {SELECT}', '< ERROR 1064 HY000 syntax (failed) @SELECT'],
      ...["> LOAD DATA LOCAL INFILE 'f' INTO TABLE jobs {LOAD}", '< LocalInfile f', '> LocalInfileData mail'],
      ...['< OK 1 row affected @LOAD', '< ERROR 4031 HY000 idle'],
    ],
  ],
  [
    'executions that leave out types and columns',
    [
      ...opened(DEPRECATE_EOF),
      ask("\x16SELECT a FROM t WHERE b = ? AND c = '?'"),
      execute('\0\x01\x03\0\x67\x12\0\0', '\xff\xff\xff\xff'),
      answer(prepared(1, 1), column('?', VARCHAR), column('a', INT)),
      answer('\x01\0', '\0\0\xfe\xff\xff\xff', END),
      ...[execute('\0\0\x05\0\0\0'), answer('\x01\0', '\0\x04', END)],
      ...[ask('\xfa\x01\0\0\0\x80\0\x01\0\0\x09\x01\x02'), answer(OK)],
      ...[
        ask('\x19\x01\0\0\0'),
        execute('\0\0\x05\0\0\0'),
        answer(error(1243, 'Unknown handler')),
        ask('\x01'),
      ],
    ],
    [
      ...OPENING,
      ...['> Prepare {Prepare}', "> SELECT a FROM t WHERE b = ? AND c = '?' 4711 {SELECT}"],
      ...['< OK @Prepare', '< -2 (1 row) @SELECT'],
      ...["> SELECT a FROM t WHERE b = ? AND c = '?' 5 {SELECT}", '< NULL (1 row) @SELECT'],
      ...[
        "> SELECT a FROM t WHERE b = ? AND c = '?' 9, NULL, DEFAULT {SELECT}",
        '< OK 0 rows affected @SELECT',
      ],
      ...[
        '> CloseStatement',
        '> Execute {Execute}',
        '< ERROR 1243 HY000 Unknown handler (failed) @Execute',
        '> Quit',
      ],
    ],
  ],
  [
    'attributes',
    [
      ...opened(ATTRIBUTES | DEPRECATE_EOF),
      ...[ask('\x03\x01\x01\0\x01\xfd\0\x05trace\x03abcDO 1'), answer(OK)],
      ...[ask('\x16DO ?'), answer(prepared(0, 1), column('?', VARCHAR))],
      ...[execute('\x02\0\x01\x01\0\0\xfd\0\x05trace\x07\x03abc'), answer(OK)],
    ],
    [
      ...[...OPENING, '> DO 1 {DO}', '< OK 0 rows affected @DO', '> Prepare {Prepare}', '< OK @Prepare'],
      ...['> DO ? 7 {DO}', '< OK 0 rows affected @DO'],
    ],
  ],
  [
    'a semisynchronous binary log',
    [
      ...opened(0),
      ask('\x12\x04\0\0\0\0\0\x02\0\0\0'),
      answer(
        `\0\xef\0\0\0\0\0\x13${'\0'.repeat(14)}\x07\0\0\0\0\0\0\0\x04shop\0\x05stock\0`,
        `\0\xef\x01\0\0\0\0\x1f${'\0'.repeat(14)}\x07\0\0\0\0\0values`,
      ),
      ask('\xef\x04\0\0\0\0\0\0\0log.1'),
    ],
    [...OPENING, '> BinlogDump', '< Binlog Table_map', '< Binlog Update_rows stock', '> BinlogAck'],
  ],
])('%s', (_, turns, lines) => itIsWorded(turns, lines));

it('shows only sizes after TLS or compression begins, and after bytes that it cannot read', () => {
  const tls = [GREETING, client(login(TLS, ''), '\x16\x03\x01name'), server('\x16\x03\x03name')];
  expect(transcript(tls).slice(1)).toEqual(['> SSLRequest', '> 7 bytes', '< 7 bytes']);
  const compressed = [...opened(COMPRESS), client('\x09\0\0\0\0\0\0', packet(0, '\x03DO 1'))];
  expect(transcript(compressed)).toEqual([...OPENING, '> 16 bytes']);
  expect(transcript([...opened(0), ask('\x77words')])).toEqual([...OPENING, '> 10 bytes']);
});

it('reads and writes with an execution, and not with its preparation', () => {
  const meanings = meaningsOf([
    ...opened(DEPRECATE_EOF),
    ...[ask('\x03BEGIN'), answer(OK), ask('\x16UPDATE `coupons` SET n = 0'), answer(prepared(0, 0))],
    ...[execute(''), answer(OK), ask('\x03COMMIT'), answer(OK), ask('\x0e')],
  ]);
  expect(meanings.map((meaning) => `${meaning?.access} ${meaning?.head} [${meaning?.keys}]`)).toEqual([
    ...['none Handshake []', 'none Login []', 'none BEGIN []', 'none Prepare []'],
    ...['write UPDATE `coupons` [coupons]', 'write COMMIT [coupons]', 'none Ping []'],
  ]);
});

it('follows a reply beyond the limit of a message, and still shows its error', () => {
  const rows = Array.from({ length: 1_000 }, () => string('x'.repeat(200)));
  const reply = answer('\x01', column('a', VARCHAR), ...rows, error(3024, 'too slow'));
  const turns = [...opened(DEPRECATE_EOF), ask('\x03SELECT a FROM t'), reply, ask('\x0e'), answer(OK)];
  const lines = transcript(turns);
  expect(lines[4]).toMatch(/^< x{200}, x{200}, .* @SELECT$/);
  expect(lines[4]?.length).toBeLessThan(MAX_MESSAGE_BYTES + 20);
  expect(lines.slice(5)).toEqual(['< ERROR 3024 HY000 too slow', '> Ping {Ping}', '< OK @Ping']);
  expect(transcript(split(turns, [1_000, 1, 77]))).toEqual(lines);
});

it('takes a packet that continues a full one for no command', () => {
  const full = Buffer.alloc(4 + 0xff_ff_ff, 'x');
  full.write('\xff\xff\xff\0\x03DO ', 'latin1');
  const lines = transcript([...opened(0), client(full, packet(1, 'xx')), answer(OK), ask('\x0e')]);
  expect(lines.slice(3).map((line) => line.slice(0, 8))).toEqual(['> DO xxx', '< OK 0 r', '> Ping {']);
});
