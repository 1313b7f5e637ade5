// How requests end that get no reply, or a late one. The clock is the test's.
import { afterEach, expect, it, vi } from 'vitest';
import { Journal } from '#experiments/events/journal';
import { Connection, newNetwork } from '#experiments/protocols/connection';
import type { Side } from '#experiments/protocols/dissector';
import { WireLog } from '#experiments/recording/wire-log';
import { client, server, type Turn } from './conversation.ts';
import { CHUNKED, command, PREFACE } from './samples.ts';
import { cancel, grpcAnswer, grpcCall, grpcData, headers } from './stream-samples.ts';

/** Bytes, a pause in milliseconds, or the side that closes the connection. */
type Step = Turn | number | Side;

afterEach(() => void vi.restoreAllMocks());

/** The suffixes of the replies in the log. */
function endsOf(steps: readonly Step[]): string[] {
  let [now, log] = [0, ''];
  for (const clock of [Date, performance]) vi.spyOn(clock, 'now').mockImplementation(() => now);
  const journal = new Journal();
  const connection = new Connection(newNetwork(journal), { client: 'app', server: 'db' });
  const wireLog = new WireLog((lines) => {
    log += lines;
  });
  journal.watch({ onDeparture: (event) => wireLog.add(event) });
  for (const step of steps) {
    if (typeof step === 'number') now += step;
    else if (typeof step === 'string') connection.close(step);
    else
      for (const message of connection.dissector.read(...step))
        connection.depart(connection.arrive(step[0], message), message);
  }
  wireLog.flush();
  return Array.from(
    log.matchAll(/\((\w+ (?:in|after)) [\d.]+ ms: (.*)\)$/gm),
    ([, end, what]) => `${end} ${what}`,
  );
}

const redis = (...lines: string[]): Turn => client(...lines.map((line) => command(...line.split(' '))));
const get = (target: string, field = ''): Turn => client(`GET ${target} HTTP/1.1\r\n${field}\r\n`);
const call = (method: string, timeout?: string): Turn =>
  client(PREFACE, grpcCall(1, `/a/${method}`, 'k', timeout ? { 'grpc-timeout': timeout } : {}));
const upload = client('PUT /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n');
const h2 = client(PREFACE, headers(1, { ':method': 'GET', ':path': '/a' }, true));
const [CANCEL, PART, OK] = [
  client(cancel(1)),
  server(grpcAnswer(1, 'v')),
  server(headers(1, { 'grpc-status': '0' }, true)),
];

it.each<[string, Step[], string[]]>([
  ['a command to a server that never answers', [redis('GET a'), 500, 'client'], ['failed in GET']],
  ['a command whose client does not wait', [redis('SET a 1'), 5, 'client'], []],
  [
    'a pop at exit',
    [redis('BLPOP q 0', 'GET a'), 9000, 'client'],
    ['canceled after BLPOP', 'canceled after GET'],
  ],
  ['a pop long past its timeout', [redis('BLPOP q 1'), 9000, 'client'], ['failed after BLPOP']],
  ['a pop whose server goes away', [redis('BLPOP q 0'), 500, 'server'], ['failed after BLPOP']],
  [
    'a command after an answered pop',
    [redis('BLPOP q 1'), 1000, server('*-1\r\n'), redis('GET a'), 500, 'client'],
    ['answered after BLPOP', 'failed in GET'],
  ],
  ['a read that blocks', [redis('XREAD BLOCK 0 STREAMS s $'), 500, 'client'], ['canceled after XREAD']],
  ['a read that does not block', [redis('XREAD STREAMS block 0'), 500, 'client'], ['failed in XREAD']],
  ['goodbyes of Redis', [redis('SHUTDOWN', 'QUIT'), 500, 'server'], []],
  ['commands with replies off', [redis('CLIENT REPLY OFF', 'SET a 1'), 500, 'client'], []],
  ['quiet commands of memcached', [client('md a q\r\ndelete a noreply\r\nquit\r\n'), 500, 'server'], []],
  ['the end of their batch', [client('md a q\r\nmn\r\n'), 500, 'server'], ['failed in mn']],
  ['lines to a server that never answers any', [client('cpu 7\n'), 500, 'client'], []],
  ['the goodbye of SMTP', [server('220 mx\r\n'), client('QUIT\r\n'), 500, 'server'], []],
  [
    'an idle client of IMAP',
    [server('* OK\r\n'), client('a IDLE\r\n'), 500, 'client'],
    ['canceled after IDLE'],
  ],
  ['a long poll', [get('/a?watch=true'), 500, 'client'], ['canceled after GET /a']],
  ['no long poll', [get('/a?watch=false'), 500, 'client'], ['failed in GET /a']],
  ['silent events', [get('/a', 'Accept: text/event-stream\r\n'), 500, 'client'], ['canceled after GET /a']],
  ['a silent stream', [get('/a'), server(CHUNKED, '\r\n'), 500, 'client'], ['canceled after GET /a']],
  [
    'a late first chunk',
    [get('/a'), server(CHUNKED, '\r\n'), 500, server('1\r\na\r\n')],
    ['answered after GET /a'],
  ],
  ['a late head', [get('/a'), 500, server(CHUNKED, '\r\n1\r\na\r\n')], ['answered in GET /a']],
  [
    'a document that stalls',
    [get('/a'), server(CHUNKED, 'Content-Type: application/json\r\n\r\n1\r\n{\r\n'), 500, 'client'],
    ['failed in GET /a'],
  ],
  ['an upload that goes on', [upload, 500, client('1\r\nb\r\n'), 'client'], ['canceled after PUT /a']],
  ['an upload that has ended', [upload, client('1\r\nb\r\n0\r\n\r\n'), 500, 'client'], ['failed in PUT /a']],
  ['an aborted request of HTTP/2', [h2, 300, CANCEL, 5000, 'client'], ['canceled in GET /a']],
  ['one that was given up', [h2, 3000, CANCEL, 'client'], ['failed in GET /a']],
  ['a silent watch', [call('Watch'), 9000, CANCEL], ['canceled after /a/Watch']],
  ['a stream by any name', [call('Prices'), PART, 9000, CANCEL], ['canceled after /a/Prices']],
  [
    'a stream that ends',
    [call('Prices'), 500, PART, server(grpcData(1, 'w')), OK],
    ['answered after /a/Prices'],
  ],
  ['a slow call', [call('Get'), 500, PART, OK], ['answered in /a/Get']],
  ['a call canceled before its deadline', [call('Get', '30S'), 3000, CANCEL], ['canceled in /a/Get']],
  ['a call canceled at its deadline', [call('Get', '50m'), 48, CANCEL], ['failed in /a/Get']],
])('logs the end of %s', (_, steps, ends) => {
  expect(endsOf(steps)).toEqual(ends);
});
