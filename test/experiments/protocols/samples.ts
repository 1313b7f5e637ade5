// Conversations, byte for byte, and the messages in them.
import { gzipSync } from 'node:zlib';
import { client, server, type Turn } from './conversation.ts';

const int32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
export const command = (...words: string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
export const pg = (type: string, content = ''): string =>
  `${type}${int32(content.length + 4).toString('latin1')}${content}`;
export const frame = (type: number, flags: number, id: number, content = ''): string =>
  Buffer.concat([int32(content.length).subarray(1), Buffer.of(type, flags), int32(id)]).toString('latin1') +
  content;

const GET = 'GET / HTTP/1.1\r\n\r\n';
const ZIPPED = gzipSync('{"zipped":true}');
export const CHUNKED = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n';
export const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
export const STARTUP = client(int32(18), int32(0x30000), 'user\0ann\0\0');
export const READY = pg('Z', 'I');
export const WEBSOCKET = [
  client(GET),
  server('HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n\r\n'),
];
const UPGRADED = ['> GET / HTTP/1.1 {GET /}', '< HTTP/1.1 101 Switching Protocols @GET /'];
const STARTED = ['> StartupMessage user ann {StartupMessage}', '< AuthenticationOk @StartupMessage'];

export const SAMPLES: Record<string, { turns: Turn[]; lines: string[] }> = {
  'pipelined HTTP, with replies that have no body': {
    turns: [
      client('HEAD /a HTTP/1.1\r\n\r\nQUERY /b?c=d HTTP/1.1\r\n\r\n\r\nGET /c HTTP/1.1\r\n\r\n', GET),
      server('HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n'),
      server('HTTP/1.1 304 Not Modified\r\nContent-Length: 9\r\n\r\nHTTP/1.0 503 Busy\r\n\r\ntry\r\n  later'),
    ],
    lines: [
      '> HEAD /a HTTP/1.1 {HEAD /a}',
      '> QUERY /b?c=d HTTP/1.1 {QUERY /b}',
      '> GET /c HTTP/1.1 {GET /c}',
      '> GET / HTTP/1.1 {GET /}',
      '< HTTP/1.1 200 OK @HEAD /a',
      '< HTTP/1.1 204 No Content @QUERY /b',
      '< HTTP/1.1 304 Not Modified @GET /c',
      '< HTTP/1.0 503 Busy try later (failed) @GET /',
    ],
  },
  'HTTP bodies in chunks, compressed and in UTF-8': {
    turns: [
      client(GET.repeat(3)),
      server(CHUNKED, '\r\n2;x=y\r\nZ\xc3\r\n5\r\n\xbcrich\r\n0\r\nA: b\r\n\r\n'),
      server(`HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: ${ZIPPED.length}\r\n\r\n`, ZIPPED),
      server(CHUNKED, '\r\n4\r\none\n\r\n4\r\ntwo\n\r\n0\r\n\r\n'),
    ],
    lines: [
      ...Array(3).fill('> GET / HTTP/1.1 {GET /}'),
      '< HTTP/1.1 200 OK Zürich @GET /',
      '< HTTP/1.1 200 OK {"zipped":true} @GET /',
      '< HTTP/1.1 200 OK one @GET /',
      '< two',
    ],
  },
  'an HTTP reply that overtakes its request': {
    turns: [
      client('PUT /a HTTP/1.1\r\nContent-Length: 2\r\n\r\na'),
      server('HTTP/1.1 401 No\r\nContent-Length: 0\r\n\r\n'),
      client('b', GET),
      server('HTTP/1.1 204 OK\r\n\r\n'),
    ],
    lines: [
      '< HTTP/1.1 401 No (rejected)',
      '> PUT /a HTTP/1.1 ab {PUT /a}',
      '> GET / HTTP/1.1 {GET /}',
      '< HTTP/1.1 204 OK @GET /',
    ],
  },
  'server-sent events without chunks': {
    turns: [
      client(GET),
      server('HTTP/1.0 200 OK\r\nContent-Type: text/event-stream\r\n\r\nid: 1\ndata: a\n\ndata: b'),
    ],
    lines: ['> GET / HTTP/1.1 {GET /}', '< HTTP/1.0 200 OK @GET /', '< id: 1 data: a', '< data: b'],
  },
  'WebSocket fragments around a ping, and a login': {
    turns: [
      ...WEBSOCKET,
      server('\x01\x03Hel\x89\x01p\x80\x02lo\x82\x01\0'),
      client('\x81\x14CONNECT {"pass":"x"}'),
    ],
    lines: [...UPGRADED, '< Ping p', '< Hello', '< 1 byte', '> CONNECT [REDACTED]'],
  },
  'HTTP/2 with padding, a continued header block and a server that speaks first': {
    turns: [
      server(frame(4, 0, 0)),
      client(PREFACE, frame(1, 0x28, 1, '\x01\0\0\0\0\x10\x83\0'), frame(9, 4, 1, '\x84')),
      client(frame(1, 5, 3, '\x82\x85'), frame(0, 9, 1, '\x02hixx')),
      server(frame(1, 5, 3, '\x8d'), frame(3, 0, 1, '\0\0\0\x07')),
    ],
    lines: [
      '> GET /index.html HTTP/2 {GET /index.html}',
      '> POST / HTTP/2 hi {POST /}',
      '< HTTP/2 404 (rejected) @GET /index.html',
      '< RST_STREAM REFUSED_STREAM (failed) @POST /',
    ],
  },
  'RESP 3 types, and a push between a command and its reply': {
    turns: [
      client(command('hgetall', 'a'), command('GET', 'b')),
      server('>2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nk\r\n%2\r\n+x\r\n,1.5\r\n=5\r\ntxt:y\r\n_\r\n'),
      server('|1\r\n+ttl\r\n:3\r\n!6\r\nERR no\r\n'),
    ],
    lines: [
      '> hgetall a {HGETALL}',
      '> GET b {GET}',
      '< invalidate k',
      '< x 1.5 y (nil) @HGETALL',
      '< ttl 3 ERR no (failed) @GET',
    ],
  },
  'inline RESP, a list that looks like a push, and a skipped reply': {
    turns: [
      client('PING\r\nLRANGE l 0 9\r\nCLIENT REPLY SKIP\r\nINCR a\r\nGET a\n'),
      server('+PONG\r\n', command('message', 'a', 'b'), '$-1\r\n'),
    ],
    lines: [
      '> PING {PING}',
      '> LRANGE l 0 9 {LRANGE}',
      '> CLIENT REPLY SKIP',
      '> INCR a',
      '> GET a {GET}',
      '< PONG @PING',
      '< message a b @LRANGE',
      '< (nil) @GET',
    ],
  },
  'RESP credentials, and words that only look like them': {
    turns: [
      client(command('HELLO', '3', 'auth', 'ann', 'pw'), command('config', 'get', 'requirepass')),
      server(
        "-ERR unknown command 'HELLO', with args beginning with: 'pw'\r\n",
        command('requirepass', 'pw'),
      ),
      client(
        command('MIGRATE', 'h', '1', 'k', '0', '5', 'AUTH2', 'ann', 'pw'),
        command('SET', 'auth', 'yes'),
      ),
      client(
        command('CONFIG', 'SET', 'maxmemory', '1'),
        command('ACL', 'SETUSER', 'ann', '>pw'),
        'MONITOR\r\n',
      ),
      server('+OK\r\n'.repeat(5), '+1.2 [0 [::1]:5] "auth" "pw"\r\n+1.3 [0 lua] "get" "auth"\r\n'),
    ],
    lines: [
      '> HELLO 3 auth [REDACTED] {HELLO}',
      '> config get requirepass {CONFIG}',
      '< ERR unknown command [REDACTED] @HELLO',
      '< requirepass [REDACTED] @CONFIG',
      '> MIGRATE h 1 k 0 5 AUTH2 [REDACTED] {MIGRATE}',
      '> SET auth yes {SET}',
      '> CONFIG SET maxmemory 1 {CONFIG}',
      '> ACL SETUSER ann [REDACTED] {ACL}',
      '> MONITOR {MONITOR}',
      ...['MIGRATE', 'SET', 'CONFIG', 'ACL', 'MONITOR'].map((name) => `< OK @${name}`),
      '< 1.2 [0 [::1]:5] "auth" [REDACTED]',
      '< 1.3 [0 lua] "get" "auth"',
    ],
  },
  'PostgreSQL without TLS, with a wrong password': {
    turns: [
      client(int32(8), int32(80877103)),
      server('N'),
      STARTUP,
      server(pg('R', '\0\0\0\x03')),
      client(pg('p', 'pw\0')),
      server(pg('E', 'SFATAL\0C28P01\0Mno\0\0')),
    ],
    lines: [
      '> SSLRequest {SSLRequest}',
      '< N @SSLRequest',
      '> StartupMessage user ann {StartupMessage}',
      '< AuthenticationCleartextPassword @StartupMessage',
      '> PasswordMessage [REDACTED] {PasswordMessage}',
      '< FATAL 28P01 no (failed) @PasswordMessage',
    ],
  },
  'PostgreSQL with Flush, a binary parameter and an extended COPY': {
    turns: [
      STARTUP,
      server(pg('R', '\0\0\0\0'), READY),
      client(pg('P', 's\0copy t\0\0\x01\0\0\0\x17'), pg('D', 'Ss\0'), pg('H')),
      server(pg('1'), pg('t', '\0\x01\0\0\0\x17'), pg('n')),
      client(pg('B', '\0s\0\0\x01\0\x01\0\x01\0\0\0\x04\0\0\x01\0\0\0'), pg('E', '\0\0\0\0\0'), pg('S')),
      server(pg('2'), pg('G', '\0\0\0')),
      client(pg('d', 'a\tb\n'), pg('c'), pg('S'), pg('Q', 'COMMIT\0')),
      server(pg('C', 'COPY 1\0'), READY, pg('C', 'COMMIT\0'), READY),
    ],
    lines: [
      ...STARTED,
      '> copy t {COPY}',
      '< OK @COPY',
      '> copy t 256 {COPY}',
      '< CopyInResponse',
      '> CopyData a b',
      '> CopyDone',
      '> Sync',
      '> COMMIT {COMMIT}',
      '< COPY 1 @COPY',
      '< COMMIT @COMMIT',
    ],
  },
  NATS: {
    turns: [
      server('INFO {"port":1}\r\n'),
      client('CONNECT {"pass":"pw"}\r\nPUB login 7\r\nPING\r\nx\r\nPING\r\n'),
      server('MSG a.b 1 2\r\nhi\r\nPONG\r\n'),
    ],
    lines: [
      '< INFO {"port":1}',
      '> CONNECT [REDACTED]',
      '> PUB login 7 PING x',
      '> PING {PING}',
      '< MSG a.b 1 2 hi',
      '< PONG @PING',
    ],
  },
  memcached: {
    turns: [
      client('set k 0 0 2 noreply\r\nhi\r\nget k\r\nbad\r\n'),
      server('VALUE k 0 2\r\nhi\r\nEND\r\nERROR\r\n'),
    ],
    lines: [
      '> set k 0 0 2 noreply hi',
      '> get k {get}',
      '> bad {bad}',
      '< VALUE k 0 2 hi END @get',
      '< ERROR (rejected) @bad',
    ],
  },
  SMTP: {
    turns: [
      ...[server('220 mx\r\n'), client('EHLO a\r\n'), server('250-mx\r\n250 AUTH LOGIN\r\n')],
      ...[client('AUTH LOGIN\r\n'), server('334 VXNlcg==\r\n'), client('cHc\r\n'), server('235 ok\r\n')],
      ...[client('DATA\r\n'), server('354 go\r\n'), client('Pass it on\r\n.\r\n'), server('451 later\r\n')],
    ],
    lines: [
      ...['< 220 mx', '> EHLO a {EHLO}', '< 250-mx 250 AUTH LOGIN @EHLO'],
      ...['> AUTH LOGIN {AUTH}', '< 334 VXNlcg== @AUTH', '> [REDACTED] {line}', '< 235 ok @line'],
      ...['> DATA {DATA}', '< 354 go @DATA', '> Pass it on', '> . {line}', '< 451 later (failed) @line'],
    ],
  },
  IMAP: {
    turns: [
      ...[server('* OK hi\r\n'), client('a LOGIN ann {2}\r\n'), server('+ go\r\n'), client('pw\r\n')],
      ...[server('a OK in\r\n'), client('b SELECT x\r\n'), server('* 1 EXISTS\r\nb NO gone\r\n')],
    ],
    lines: [
      ...['< * OK hi', '> a LOGIN [REDACTED] {LOGIN}', '< + go', '> [REDACTED]'],
      ...['< a OK in @LOGIN', '> b SELECT x {SELECT}', '< * 1 EXISTS', '< b NO gone (rejected) @SELECT'],
    ],
  },
  POP: {
    turns: [server('+OK hi\r\n'), client('USER ann\r\nPASS pw\r\n'), server('+OK\r\n-ERR no\r\n')],
    lines: [
      '< +OK hi',
      '> USER ann {USER}',
      '> PASS [REDACTED] {PASS}',
      '< +OK @USER',
      '< -ERR no (rejected) @PASS',
    ],
  },
  'lines of JSON': {
    turns: [client('{"get":1}\n'), server('{"value":2}\n{"event":3}')],
    lines: ['> {"get":1} {line}', '< {"value":2} @line', '< {"event":3}'],
  },
};
