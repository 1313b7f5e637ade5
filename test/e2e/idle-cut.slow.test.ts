// A cut that delivers its message first, or keeps new connections waiting, through a tap and both preloads.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { freePort } from '#experiments/taps/loopback';
import { spawnCommand } from './built-program.ts';
import { hasPython } from './instrumented.ts';
import { manifestIn, RECORD } from './recording.ts';
import { NODE_START, PYTHON_START, sessionSystem } from './session-system.ts';

const AFTER_REPLY = { action: 'cut', on: 'GET balance', reply: true, after: true };
const FOR_EVER = 3_600_000;

async function record(file: string, source: string, fault: object, hasTap = false) {
  const cwd = sessionSystem(file, source, await freePort(), hasTap);
  const args = [...RECORD, '--system', 'system.yaml', '--fault', JSON.stringify(fault)];
  const { status, stdout, stderr } = spawnCommand(args, { cwd, timeout: 60_000 });
  expect(status, stdout + stderr).toBe(0);
  const read = (name: string) => readFileSync(join(cwd, 'run', name), 'utf8');
  return { cwd, said: stdout.match(/^> .*/gm)?.join(' '), wire: read('wire.log'), db: read('db.log') };
}

describe.runIf(process.platform === 'linux').each([
  ['a tap', true],
  ['the preload for Node.js', false],
])('through %s', (_, hasTap) => {
  const run = (body: string, fault: object) => record('client.mjs', NODE_START + body, fault, hasTap);

  it('delivers the reply, drops the idle connection, and lets the next one wait', async () => {
    const { said, wire, cwd } = await run(
      `const [first, start] = [open(), performance.now()];
      const closed = once(first, 'close');
      console.log('>', await ask(first, 'GET', 'balance'), ...(await closed));
      console.log('>', await ask(open(), 'PING'), performance.now() - start >= 390);
      process.exit(0);`,
      { ...AFTER_REPLY, ms: 400 },
    );
    expect(said).toBe('> GET false > PING true');
    expect(wire).toMatch(/db -> client #\d+: GET \(answered in [\d.]+ ms: GET\) \(then cut\)\n/);
    expect(manifestIn(cwd).faults).toMatchObject([{ after: true, ms: 400, fired: true }]);
  });

  it('delivers a request that has no reply, and nothing after it', async () => {
    const { said, db } = await run(
      `const first = open().resume();
      await ask(first, 'PING');
      first.write(encode('NOTE', 'a'), () => first.write(encode('SET', 'a', '1')));
      await new Promise((done) => first.on('close', done));
      console.log('>', await ask(open(), 'GET', 'a'));
      process.exit(0);`,
      { action: 'cut', on: 'NOTE', after: true },
    );
    expect([said, db.match(/got \w+/g)]).toEqual(['> GET', ['got PING', 'got NOTE', 'got GET']]);
  });

  it('spares open connections and the event loop while new connections wait', async () => {
    const { said, db } = await run(
      `const [first, other] = [open(), open()];
      await ask(other, 'PING');
      console.log('>', await ask(first, 'GET', 'balance'));
      const next = open();
      console.log('>', await Promise.race([ask(next, 'WATCH', 'a'), sleep(200, 'waits')]), await ask(other, 'PING'));
      ${hasTap ? '' : "console.log('>', next.readyState);"}
      next.destroy();
      other.destroy();`,
      { action: 'cut', on: 'GET balance', ms: FOR_EVER },
    );
    expect(said).toBe(`> closed > waits PING${hasTap ? '' : ' > opening'}`);
    expect(db).not.toContain('got GET');
  });
});

describe.runIf(process.platform === 'linux' && hasPython)('through the preload for Python', () => {
  const run = (body: string, fault: object) => record('client.py', PYTHON_START + body, fault);

  it('delivers the reply, drops the idle connection, and lets the next one wait', async () => {
    const { said, wire } = await run(
      `first, start = socket.create_connection(address), time.monotonic()
first.sendall(encode("GET", "balance"))
print(">", first.recv(2), first.recv(99), first.recv(99))
second = socket.create_connection(address)
print(">", time.monotonic() - start >= 0.39)
second.sendall(encode("PING"))
print(">", second.recv(99))`,
      { ...AFTER_REPLY, ms: 400 },
    );
    expect(said).toBe(String.raw`> b'+G' b'ET\r\n' b'' > True > b'+PING\r\n'`);
    expect(wire).toContain('(then cut)\n');
  });

  it('delivers a request that has no reply', async () => {
    const { said, db } = await run(
      `first = socket.create_connection(address)
first.sendall(encode("NOTE", "a"))
print(">", first.recv(99))
second = socket.create_connection(address)
second.sendall(encode("PING"))
second.recv(99)`,
      { action: 'cut', on: 'NOTE', after: true },
    );
    expect([said, db.match(/got \w+/g)?.sort()]).toEqual(["> b''", ['got NOTE', 'got PING']]);
  });

  it('lets the limits for connecting run out, with and without an event loop', async () => {
    const { said } = await run(
      `async def main():
    reader, writer = await asyncio.open_connection(*address)
    writer.write(encode("GET", "balance"))
    print(">", await reader.read())
    try:
        await asyncio.wait_for(asyncio.open_connection(*address), 0.1)
    except asyncio.TimeoutError:
        print("> the loop went on")
asyncio.run(main())
try:
    socket.create_connection(address, 0.1)
except TimeoutError as error:
    print(">", error)`,
      { ...AFTER_REPLY, ms: FOR_EVER },
    );
    expect(said).toBe(String.raw`> b'+GET\r\n' > the loop went on > timed out`);
  });
});

it.runIf(process.platform === 'linux')('passes over a file operation, which has no connection', async () => {
  const { said, wire } = await record(
    'client.mjs',
    `${NODE_START}(await import('node:fs')).writeFileSync('balance', '1');
    const socket = open();
    await ask(socket, 'GET', 'balance');
    console.log('> done');
    process.exit(0);`,
    { action: 'cut', on: 'balance', after: true },
  );
  expect([said, wire.match(/: \w+ balance.*cut\)/g)?.map((line) => line.split(' ')[1])]).toEqual([
    '> done',
    ['GET'],
  ]);
});
