// Conversations with quiet commands, replication, streams and secret keys, and the messages in them.
import { zstdCompressSync } from 'node:zlib';
import { client, server, type Turn } from './conversation.ts';
import { CHUNKED, command, frame, PREFACE } from './samples.ts';

const GET = 'GET / HTTP/1.1\r\n\r\n';
const MARK = 'b2'.repeat(20);
const HASH = 'c3'.repeat(20);
const ZSTD = zstdCompressSync('{"stock":"apples apples apples apples"}').toString('latin1');
const commands = (...lines: string[]): string => lines.map((line) => command(...line.split(' '))).join('');
const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;
const chunks = (...parts: string[]): string =>
  parts.map((part) => `${part.length.toString(16)}\r\n${part}\r\n`).join('');
const counted = (text: string): string => String.fromCharCode(text.length) + text;
export const headers = (id: number, fields: Record<string, string>, isLast = false): string =>
  frame(
    1,
    isLast ? 5 : 4,
    id,
    Object.entries(fields)
      .map(([name, value]) => `\0${counted(name)}${counted(value)}`)
      .join(''),
  );
const GRPC = { 'content-type': 'application/grpc' };
export const grpcData = (id: number, payload: string, isLast = false, isCompressed = false): string =>
  frame(0, Number(isLast), id, `${isCompressed ? '\x01' : '\0'}\0\0\0${counted(payload)}`);
export const grpcCall = (
  id: number,
  path: string,
  payload: string,
  more: Record<string, string> = {},
): string =>
  headers(id, { ':method': 'POST', ':path': path, ...GRPC, ...more }) +
  grpcData(id, payload, true, 'grpc-encoding' in more);
export const grpcAnswer = (id: number, payload: string): string =>
  headers(id, { ':status': '200', ...GRPC }) + grpcData(id, payload);
export const cancel = (id: number): string => frame(3, 0, id, '\0\0\0\x08');

export const STREAM_SAMPLES: Record<string, { turns: Turn[]; lines: string[] }> = {
  'replication after a snapshot that ends with a mark': {
    turns: [
      client(commands('PSYNC ? -1')),
      server(`\n\n+FULLRESYNC id 0\r\n\n$EOF:${MARK}\r\nREDIS\r\n*1\r\nb2b2\xff${MARK}`, commands('SET a 1')),
      client('\n', commands('REPLCONF ACK 27')),
      server(commands('REPLCONF GETACK *', 'SET token:42 pw PXAT 9')),
    ],
    lines: [
      ...['> PSYNC ? -1 {PSYNC}', '< FULLRESYNC id 0 @PSYNC', '< RDB snapshot', '< SET a 1'],
      ...['> REPLCONF ACK 27', '< REPLCONF GETACK *', '< SET token:42 [REDACTED]'],
    ],
  },
  'replication after a snapshot with a length, which answers SYNC': {
    turns: [client(commands('PING'), 'SYNC\r\n'), server('+PONG\r\n\n$5\r\nREDIS', commands('DEL a'))],
    lines: ['> PING {PING}', '> SYNC {SYNC}', '< PONG @PING', '< RDB snapshot 5 bytes @SYNC', '< DEL a'],
  },
  'a refused PSYNC, and one that continues': {
    turns: [
      ...[client(commands('PSYNC id 7')), server('-NOMASTERLINK not now\r\n')],
      ...[client(commands('PSYNC id 7')), server('+CONTINUE id\r\n', commands('INCR a'))],
    ],
    lines: [
      ...['> PSYNC id 7 {PSYNC}', '< NOMASTERLINK not now (failed) @PSYNC'],
      ...['> PSYNC id 7 {PSYNC}', '< CONTINUE id @PSYNC', '< INCR a'],
    ],
  },
  'secrets in a transaction, among other keys and on a channel': {
    turns: [
      client(commands('MULTI', 'LRANGE a 0 1', 'GET api_key', 'GET b', 'EXEC')),
      server('+OK\r\n', '+QUEUED\r\n'.repeat(3), '*3\r\n', command('x', 'y'), bulk('pw'), bulk('z')),
      client(commands('MSET a 1 token:1 pw b 2', 'MGET a token:1', 'KEYS *', 'PSUBSCRIBE token:*')),
      server('+OK\r\n', commands('1 pw', 'token:1 a', 'psubscribe token:* 1', 'pmessage token:* token:1 pw')),
    ],
    lines: [
      ...[
        '> MULTI {MULTI}',
        '> LRANGE a 0 1 {LRANGE}',
        '> GET api_key {GET}',
        '> GET b {GET}',
        '> EXEC {EXEC}',
      ],
      ...['< OK @MULTI', '< QUEUED @LRANGE', '< QUEUED @GET', '< QUEUED @GET', '< x y [REDACTED] z @EXEC'],
      ...['> MSET a 1 token:1 [REDACTED] b 2 {MSET}', '> MGET a token:1 {MGET}', '> KEYS * {KEYS}'],
      ...['> PSUBSCRIBE token:* {PSUBSCRIBE}', '< OK @MSET', '< 1 [REDACTED] @MGET', '< token:1 a @KEYS'],
      ...['< psubscribe token:* 1 @PSUBSCRIBE', '< pmessage token:* token:1 [REDACTED]'],
    ],
  },
  'secrets in scripts and in MONITOR': {
    turns: [
      ...[client(command('SCRIPT', 'LOAD', "return redis.call('GET', 'api_key')")), server(bulk(HASH))],
      client(commands(`EVALSHA ${HASH} 0`, 'EVAL code 2 a token:1 pw', 'MONITOR')),
      server(bulk('pw'), ':1\r\n+OK\r\n+1.2 [0 lua] "hset" "a\\" " "password" "p\\"w" "b" "c"\r\n'),
    ],
    lines: [
      ...['> SCRIPT LOAD return redis.call [REDACTED] {SCRIPT}', `< ${HASH} @SCRIPT`],
      ...[
        `> EVALSHA ${HASH} 0 {EVALSHA}`,
        '> EVAL code 2 a token:1 [REDACTED] {EVAL}',
        '> MONITOR {MONITOR}',
      ],
      ...['< [REDACTED] @EVALSHA', '< 1 @EVAL', '< OK @MONITOR'],
      '< 1.2 [0 lua] "hset" "a\\" " "password" [REDACTED] "b" "c"',
    ],
  },
  "memcached's quiet commands": {
    turns: [
      client('ms a 1 q\r\nx\r\nmg b v q k\r\nmg a v q k\r\nms a 1 q ME\r\ny\r\nmn\r\nget a\r\nquit\r\n'),
      server('VA 1 ka\r\nx\r\nNS\r\nMN\r\nEND\r\n'),
    ],
    lines: [
      ...['> ms a 1 q x {ms}', '> mg b v q k {mg}', '> mg a v q k {mg}', '> ms a 1 q ME y {ms}'],
      ...['> mn {mn}', '> get a {get}', '> quit', '< VA 1 ka x @mg', '< NS @ms', '< MN @mn', '< END @get'],
    ],
  },
  'a hit of memcached that may be for either of two keys, one of them secret': {
    turns: [
      client('mg a v q\r\nmg token:1 v q\r\nmn\r\ngets token:1 a\r\n'),
      server('VA 2\r\npw\r\nMN\r\nVALUE token:1 0 2 5\r\npw\r\nVALUE a 0 1 6\r\nx\r\nEND\r\n'),
    ],
    lines: [
      ...['> mg a v q {mg}', '> mg token:1 v q {mg}', '> mn {mn}', '> gets token:1 a {gets}'],
      ...['< VA 2 [REDACTED]', '< MN @mn', '< VALUE token:1 0 2 5 [REDACTED] VALUE a 0 1 6 x END @gets'],
    ],
  },
  'a secret subject of NATS, and the answer in its inbox': {
    turns: [
      server('INFO {}\r\n'),
      client('PUB db.password.get _INBOX.1 2\r\npw\r\n'),
      server('MSG _INBOX.1 1 2\r\npw\r\nMSG _INBOX.2 1 2\r\nhi\r\n'),
    ],
    lines: [
      ...['< INFO {}', '> PUB db.password.get _INBOX.1 2 [REDACTED]'],
      ...['< MSG _INBOX.1 1 2 [REDACTED]', '< MSG _INBOX.2 1 2 hi'],
    ],
  },
  'a secret key in an unknown protocol of lines': {
    turns: [client('store user token is pw\nread token:1\nread a\n'), server('OK\npw\nx\n')],
    lines: [
      ...['> store user token [REDACTED] {store}', '> read token:1 {read}', '> read a {read}'],
      ...['< OK @store', '< [REDACTED] @read', '< x @read'],
    ],
  },
  'binary chunks in both directions': {
    turns: [
      client('POST /raft HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n', chunks('\0one', '\0two')),
      server(
        CHUNKED,
        '\r\n',
        chunks('\0\x01', '\x12db/password\x12\x02pw', '\0\xff', '\x12bad token here', ''),
      ),
    ],
    lines: [
      ...['> POST /raft HTTP/1.1 one {POST /raft}', '> two', '< HTTP/1.1 200 OK @POST /raft'],
      ...['< db/password [REDACTED]', '< 2 bytes', '< bad token here'],
    ],
  },
  'chunks that end within a JSON value, a secret or a document': {
    turns: [
      client(GET.repeat(3)),
      server(CHUNKED, '\r\n', chunks('{"a":"\\"}', '","b":[1]', '}', '{"c":2}', '\n', '')),
      server(CHUNKED, '\r\n', chunks('password=', 'pw', '')),
      server(CHUNKED, 'Content-Type: text/html\r\n\r\n', chunks('<p>', 'hi', '')),
    ],
    lines: [
      ...Array(3).fill('> GET / HTTP/1.1 {GET /}'),
      ...['< HTTP/1.1 200 OK {"a":"\\"}","b":[1]} @GET /', '< {"c":2}'],
      ...['< HTTP/1.1 200 OK password=pw @GET /', '< HTTP/1.1 200 OK <p>hi @GET /'],
    ],
  },
  'a secret path, with later chunks, and a secret that is only a parameter': {
    turns: [
      client('PUT /kv/db%2Fpassword HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n', chunks('p', 'w', '')),
      client('GET /a?token=1 HTTP/1.1\r\n\r\n'),
      server(CHUNKED, '\r\n', chunks('p', 'w', ''), CHUNKED, '\r\n', chunks('x', '')),
    ],
    lines: [
      ...['> PUT /kv/db%2Fpassword HTTP/1.1 [REDACTED] {PUT /kv/db%2Fpassword}', '> [REDACTED]'],
      ...['> GET /a?token=1 HTTP/1.1 {GET /a}', '< HTTP/1.1 200 OK [REDACTED] @PUT /kv/db%2Fpassword'],
      ...['< [REDACTED]', '< HTTP/1.1 200 OK x @GET /a'],
    ],
  },
  'a body in zstd': {
    turns: [
      client(GET),
      server(CHUNKED, 'Content-Encoding: zstd\r\n\r\n', chunks(ZSTD.slice(0, 9), ZSTD.slice(9), '')),
    ],
    lines: ['> GET / HTTP/1.1 {GET /}', '< HTTP/1.1 200 OK {"stock":"apples apples apples apples"} @GET /'],
  },
  'gRPC in zstd, with a secret method, a secret key and an answer after a reset': {
    turns: [
      client(PREFACE, grpcCall(1, '/a.B/Put', ZSTD, { 'grpc-encoding': 'zstd' })),
      client(grpcCall(3, '/a.B/GetSecretValue', '\n\x02db'), grpcCall(5, '/a.B/Get', '\n\x0bdb/password')),
      client(cancel(3)),
      server(grpcAnswer(1, '\n\x02ok'), grpcAnswer(3, '\n\x02pw'), grpcAnswer(5, '\n\x02pw')),
      server(headers(5, { 'grpc-status': '3', 'grpc-message': 'bad value "pw"' }, true)),
    ],
    lines: [
      '> gRPC /a.B/Put {"stock":"apples apples apples apples"} {/a.B/Put}',
      ...[
        '> gRPC /a.B/GetSecretValue [REDACTED] {/a.B/GetSecretValue}',
        '> gRPC /a.B/Get db/password {/a.B/Get}',
      ],
      ...['> RST_STREAM CANCEL', '< ok', '< [REDACTED]', '< [REDACTED]'],
      '< gRPC INVALID_ARGUMENT bad value [REDACTED] (rejected) @/a.B/Get',
    ],
  },
  'frames of HTTP/2 in both directions': {
    turns: [
      client(
        PREFACE,
        headers(1, { ':method': 'POST', ':path': '/raft' }),
        frame(0, 0, 1, '\0one'),
        frame(0, 0, 1, '\0two'),
      ),
      server(
        headers(1, { ':status': '200' }),
        frame(0, 0, 1, '{"a":'),
        frame(0, 0, 1, '1}'),
        frame(0, 1, 1, '\0end'),
      ),
    ],
    lines: ['> POST /raft HTTP/2 one {POST /raft}', '> two', '< HTTP/2 200 {"a":1} @POST /raft', '< end'],
  },
};
