import { once } from 'node:events';
import { createServer, type IncomingMessage, request } from 'node:http';
import { connect, createServer as createHttp2Server } from 'node:http2';
import { text } from 'node:stream/consumers';
import * as grpc from '@grpc/grpc-js';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { listen, relayTo } from './conversation.ts';

describe("Node's http", () => {
  it('has its requests and replies worded', async () => {
    const board = createServer(async (incoming, response) => {
      const body = await text(incoming);
      response.writeHead(body ? 200 : 404).end(body);
    });
    const { port, lines } = await relayTo(await listen(board));
    const options = { host: '127.0.0.1', port, path: '/tasks/lint/owner?v=1' };
    const put = request({ ...options, method: 'PUT', headers: { authorization: 'Bearer pw' } });
    await text((await once(put.end('{"owner": "a"}'), 'response'))[0]);
    await text((await once(request(options).end(), 'response'))[0]);
    const post = request({ ...options, method: 'POST', headers: { expect: '100-continue' } });
    await text(
      (
        await once(
          post.on('continue', () => post.end('late')),
          'response',
        )
      )[0],
    );
    expect(lines()).toEqual([
      '> PUT /tasks/lint/owner?v=1 HTTP/1.1 {"owner": "a"} {PUT /tasks/lint/owner}',
      '< HTTP/1.1 200 OK {"owner": "a"} @PUT /tasks/lint/owner',
      '> GET /tasks/lint/owner?v=1 HTTP/1.1 {GET /tasks/lint/owner}',
      '< HTTP/1.1 404 Not Found (rejected) @GET /tasks/lint/owner',
      '> POST /tasks/lint/owner?v=1 HTTP/1.1 {POST /tasks/lint/owner}',
      '< HTTP/1.1 100 Continue',
      '> late',
      '< HTTP/1.1 200 OK late @POST /tasks/lint/owner',
    ]);
  });

  it('has server-sent events worded as they come', async () => {
    const feed = createServer();
    const { port, lines } = await relayTo(await listen(feed));
    const asking = request({ host: '127.0.0.1', port }).end();
    const [, response] = await once(feed, 'request');
    response.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
    const events: IncomingMessage = (await once(asking, 'response'))[0];
    expect(lines().at(-1)).toBe('< HTTP/1.1 200 OK @GET /');
    response.write('event: price\ndata: 7\n\n');
    await once(events, 'data');
    expect(lines().at(-1)).toBe('< event: price data: 7');
    events.destroy();
  });
});

describe('ws', () => {
  it.each([false, true])('has its messages worded, with compression %s', async (isCompressed) => {
    const perMessageDeflate = isCompressed && { threshold: 0 };
    const server = createServer();
    new WebSocketServer({ server, perMessageDeflate }).on('connection', (peer) =>
      peer.on('message', (data) => peer.send(`got ${data}`)),
    );
    const { port, lines } = await relayTo(await listen(server));
    const socket = new WebSocket(`ws://127.0.0.1:${port}/feed`, { perMessageDeflate });
    await once(socket, 'open');
    socket.send('price of oil');
    await once(socket, 'message');
    socket.send('price of ', { fin: false });
    socket.send('oil again');
    await once(socket, 'message');
    socket.ping('hi');
    await once(socket, 'pong');
    socket.close(1000, 'done');
    await once(socket, 'close');
    expect(lines()).toEqual([
      '> GET /feed HTTP/1.1 {GET /feed}',
      '< HTTP/1.1 101 Switching Protocols @GET /feed',
      ...['> price of oil', '< got price of oil', '> price of oil again', '< got price of oil again'],
      ...['> Ping hi', '< Pong hi', '> Close 1000 done', '< Close 1000 done'],
    ]);
  });
});

describe("Node's http2", () => {
  it('has replies paired by their streams', async () => {
    const server = createHttp2Server();
    const { port, lines } = await relayTo(await listen(server));
    const session = connect(`http://127.0.0.1:${port}`).on('error', () => undefined);
    onTestFinished(() => session.destroy());
    const slow = session.request({ ':path': '/slow?a=1' });
    const [, slowResponse] = await once(server, 'request');
    server.on('request', async (incoming, response) => response.writeHead(500).end(await text(incoming)));
    for (const body of ['one', 'two'])
      await text(session.request({ ':method': 'PUT', ':path': '/docs' }).end(body));
    slowResponse.writeHead(200, { 'content-type': 'text/event-stream' }).write('data: 1\n\n');
    await once(slow, 'data');
    expect(lines()).toEqual([
      '> GET /slow?a=1 HTTP/2 {GET /slow}',
      ...['> PUT /docs HTTP/2 one {PUT /docs}', '< HTTP/2 500 one (failed) @PUT /docs'],
      ...['> PUT /docs HTTP/2 two {PUT /docs}', '< HTTP/2 500 two (failed) @PUT /docs'],
      ...['< HTTP/2 200 @GET /slow', '< data: 1'],
    ]);
  });
});

describe('@grpc/grpc-js', () => {
  const encode = (value: string): Buffer =>
    Buffer.concat([Buffer.of(0x0a, value.length), Buffer.from(value)]);
  const decode = (bytes: Buffer): string => bytes.toString('utf8', 2);

  it.each([0, 2])('has its calls and statuses worded, with compression %i', async (algorithm) => {
    const server = new grpc.Server();
    const get: grpc.handleUnaryCall<string, string> = ({ request: key }, reply) =>
      key === 'apple'
        ? reply(null, 'red')
        : reply({ code: key === 'pear' ? 5 : 14, details: `no ${key} 100%` });
    const chat: grpc.handleBidiStreamingCall<string, string> = (call) =>
      call.on('data', (word) => call.write(`re ${word}`)).on('end', () => call.end());
    server.register('/shop.Stock/Get', get, encode, decode, 'unary');
    server.register('/shop.Stock/Chat', chat, encode, decode, 'bidi');
    const serverPort = await new Promise<number>((resolve, reject) =>
      server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (error, bound) =>
        error ? reject(error) : resolve(bound),
      ),
    );
    onTestFinished(() => server.forceShutdown());
    const { port, lines } = await relayTo(serverPort);
    const options = { 'grpc.default_compression_algorithm': algorithm, 'grpc.enable_http_proxy': 0 };
    const stub = new grpc.Client(`127.0.0.1:${port}`, grpc.credentials.createInsecure(), options);
    onTestFinished(() => stub.close());
    for (const key of ['apple', 'pear', 'plum'])
      await new Promise((resolve) => stub.makeUnaryRequest('/shop.Stock/Get', encode, decode, key, resolve));
    const call = stub.makeBidiStreamRequest('/shop.Stock/Chat', encode, decode);
    for (const word of ['one', 'two']) {
      call.write(word);
      await once(call, 'data');
    }
    await once(call.end(), 'status');
    expect(lines()).toEqual([
      ...['> gRPC /shop.Stock/Get apple {/shop.Stock/Get}', '< red', '< gRPC OK @/shop.Stock/Get'],
      '> gRPC /shop.Stock/Get pear {/shop.Stock/Get}',
      '< gRPC NOT_FOUND no pear 100% (rejected) @/shop.Stock/Get',
      '> gRPC /shop.Stock/Get plum {/shop.Stock/Get}',
      '< gRPC UNAVAILABLE no plum 100% (failed) @/shop.Stock/Get',
      ...['> gRPC /shop.Stock/Chat one {/shop.Stock/Chat}', '< re one', '> two', '< re two'],
      '< gRPC OK @/shop.Stock/Chat',
    ]);
  });
});
