// A tap in this process, between sockets of the test's own.
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Journal } from '#experiments/events/journal';
import { findListener, freePort } from '#experiments/taps/loopback';
import { findOwner, pidInNetstat } from '#experiments/taps/socket-owner';
import { Tap } from '#experiments/taps/tap';
import { Wire } from '#experiments/taps/wire';

async function tapped(serve: (socket: Socket) => void) {
  const server = createServer({ allowHalfOpen: true }, (socket) => serve(socket.on('error', () => {})));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const [journal, delivered] = [new Journal(), []];
  journal.watch({ onDeparture: (event, fate) => delivered.push({ ...event, fate }) });
  const wire = new Wire();
  await wire.start(journal);
  const tap = new Tap('db', await freePort(), wire, async () => 'app');
  await tap.open({ host: '127.0.0.1', port: server.address().port });
  onTestFinished(() => {
    tap.close();
    server.close();
  });
  const open = () => connect({ port: tap.port, host: '127.0.0.1', allowHalfOpen: true, noDelay: true });
  return { wire, journal, tap, delivered, open, server };
}

const echo = (socket: Socket) => socket.pipe(socket);
const digest = (bytes: Buffer) => createHash('sha256').update(bytes).digest('hex');
const command = (...words: string[]) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

/** A server that only collects what it gets. */
async function collecting() {
  const got = { text: '' };
  const parts = await tapped((socket) =>
    socket.on('data', (chunk) => {
      got.text += chunk;
    }),
  );
  return { ...parts, got };
}

describe('a tap', () => {
  it.each([
    ['random bytes', () => randomBytes(8 << 20)],
    [
      'a protocol that breaks off',
      () => Buffer.concat([Buffer.from('*2\r\n$3\r\nGET\r\n$x'), randomBytes(1 << 20)]),
    ],
    ['many small messages', () => Buffer.from(command('GET', 'a').repeat(20_000))],
  ])('forwards %s unchanged, with or without a watcher', async (_, make) => {
    const { journal, open } = await tapped(echo);
    for (const onTurn of [undefined, () => {}]) {
      journal.watch({ onTurn });
      const [bytes, client] = [make(), open()];
      client.end(bytes);
      expect(digest(await buffer(client))).toBe(digest(bytes));
    }
  });

  it('keeps the other direction open after one has ended', async () => {
    const { open } = await tapped((socket) => socket.resume().on('end', () => socket.end('bye\n')));
    expect(await text(open().end('hello\n'))).toBe('bye\n');
  });

  it('stops reading from a sender whose receiver does not read', async () => {
    const { open } = await tapped(() => {});
    const client = open().on('error', () => {});
    const chunk = randomBytes(1 << 20);
    let sent = 0;
    const isTaken = () =>
      Promise.race([new Promise((done) => client.write(chunk, () => done(true))), quiet()]);
    const quiet = () => new Promise((done) => setTimeout(done, 500, false));
    while (sent < 500 && (await isTaken())) sent++;
    expect(sent).toBeLessThan(100);
  });

  it('passes on a reset', async () => {
    const { open } = await tapped((socket) => socket.once('data', () => socket.resetAndDestroy()));
    const client = open();
    client.resume().write('hello\n');
    expect((await once(client, 'error'))[0].code).toBe('ECONNRESET');
  });

  it('refuses connections while its service is down', async () => {
    const { tap } = await tapped(echo);
    tap.refuse();
    expect(await findListener(tap.port)).toBeUndefined();
  });

  it('holds one message of a pipeline and what follows it, and delivers them although the sender has gone', async () => {
    const { journal, open, got, delivered } = await collecting();
    let release: (() => void) | undefined;
    journal.watch({
      onTurn({ words }, gate) {
        if (words === 'SET b 2') release = gate.hold();
      },
    });
    const sent = [command('SET', 'a', '1'), command('SET', 'b', '2'), command('SET', 'c', '3')];
    open().end(sent.join(''));
    await vi.waitUntil(() => release && got.text !== '', 60_000);
    expect(got.text).toBe(sent[0]);
    release?.();
    await vi.waitUntil(() => got.text === sent.join(''), 60_000);
    expect(delivered.map(({ fate }) => fate)).toEqual([undefined, 'held', 'held']);
  });

  it('delivers what came before a message that is cut, and nothing after it', async () => {
    const { journal, open, got, delivered } = await collecting();
    journal.watch({ onTurn: ({ words }, gate) => words === 'SET b 2' && gate.cut() });
    const client = open().on('error', () => {});
    client.resume().write(command('SET', 'a', '1') + command('SET', 'b', '2') + command('SET', 'c', '3'));
    await vi.waitUntil(() => got.text !== '' && (client.readableEnded || client.destroyed), 60_000);
    expect([got.text, delivered.filter(({ request }) => !request).map(({ fate }) => fate)]).toEqual([
      command('SET', 'a', '1'),
      [undefined, 'cut'],
    ]);
  });

  it('does not wait for the rest of a message that never comes', async () => {
    const { journal, open, got } = await collecting();
    journal.watch({ onTurn() {} });
    const start = 'POST /upload HTTP/1.1\r\nContent-Length: 9\r\n\r\nabc';
    open().write(start);
    await expect(vi.waitUntil(() => got.text === start, 60_000)).resolves.toBe(true);
  });

  it('holds the new connections of an isolated process too', async () => {
    const { wire, open, server, got } = await collecting();
    const isolation = wire.partition({ inside: ['app'], outside: undefined });
    open().write(command('PING'));
    await once(server, 'connection');
    await new Promise((done) => setTimeout(done, 100));
    expect(got.text).toBe('');
    isolation[Symbol.dispose]();
    await vi.waitUntil(() => got.text === command('PING'), 60_000);
  });
});

describe('the owner of a connection', () => {
  it.runIf(process.platform === 'linux')('is found in /proc', async () => {
    const { open } = await tapped(echo);
    const client = open();
    await once(client, 'connect');
    const owner = await findOwner({ local: client.localPort, remote: client.remotePort });
    expect(owner?.pid).toBe(process.pid);
    expect(await findOwner({ local: 1, remote: 2 })).toBeUndefined();
  });

  it('is read from netstat, in any language', () => {
    const listing = [
      '  Proto  Lokale Adresse         Remoteadresse          Status           PID',
      '  TCP    127.0.0.1:6379         127.0.0.1:50712        HERGESTELLT      88',
      '  TCP    127.0.0.1:50712        127.0.0.1:6379         HERGESTELLT      4120',
      '  TCP    [::1]:50713            [::1]:6379             WARTEND          0',
    ].join('\r\n');
    expect([50712, 50713].map((local) => pidInNetstat(listing, { local, remote: 6379 }))).toEqual([
      4120,
      undefined,
    ]);
  });
});
