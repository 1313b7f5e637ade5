// A store that keeps a WATCH for each connection, and clients that lose it if their connection drops while it is idle.
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { NODE } from './counter-system.ts';

/** Each write of a client is one command. */
const STORE = `import { createServer } from 'node:net';
createServer((socket) => {
  let isWatching = false;
  socket.on('error', () => {}).on('close', () => console.log('closed'));
  socket.on('data', (bytes) => {
    const [, , name] = String(bytes).split('\\r\\n');
    console.log('got', name);
    isWatching ||= name === 'WATCH';
    if (name !== 'NOTE') socket.write(name === 'SET' && !isWatching ? '+unguarded\\r\\n' : '+' + name + '\\r\\n');
  });
}).listen(process.env.PORT ?? process.argv[2], '127.0.0.1');`;

export const NODE_START = `import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
const open = () => connect(process.argv[2], '127.0.0.1').setEncoding('utf8').on('error', () => {});
const encode = (...words) => '*' + words.length + '\\r\\n' + words.map((word) => '$' + word.length + '\\r\\n' + word + '\\r\\n').join('');
const ask = (socket, ...words) => new Promise((done) => {
  socket.once('data', (text) => done(text.slice(1, -2))).once('close', () => done('closed')).write(encode(...words));
});
`;

export const PYTHON_START = `import asyncio, socket, sys, time
address = ("127.0.0.1", int(sys.argv[1]))
def encode(*words):
    return (f"*{len(words)}\\r\\n" + "".join(f"\${len(word)}\\r\\n{word}\\r\\n" for word in words)).encode()
`;

/** Each learns that its WATCH is lost only once it is connected again. A request that fails ends it without harm. */
export const FORGETFUL = {
  'client.mjs': `${NODE_START}
let socket, ready, isLost = false;
function start() {
  socket = open().on('close', () => { start(); ready.then(() => { isLost = true; }); });
  ready = ask(socket, 'PING');
}
async function call(...words) {
  const reply = (await ready) === 'closed' ? 'closed' : await ask(socket, ...words);
  if (reply === 'closed') process.exit(0);
  return reply;
}
start();
await call('WATCH', 'balance');
await call('GET', 'balance');
await sleep(30);
if (!isLost && (await call('SET', 'balance', '1')) === 'unguarded') {
  console.error('an unguarded write');
  process.exit(1);
}
process.exit(0);`,
  'client.py': `${PYTHON_START}
class Client(asyncio.Protocol):
    is_lost, reply = False, None
    def start(self):
        self.ready = asyncio.ensure_future(asyncio.get_running_loop().create_connection(lambda: self, *address))
    def data_received(self, data):
        self.reply.set_result(data[1:-2].decode())
    def connection_lost(self, error):
        if self.reply and not self.reply.done():
            self.reply.set_result("closed")
        self.start()
        self.ready.add_done_callback(lambda _: setattr(self, "is_lost", True))
    async def call(self, *words):
        transport, _ = await self.ready
        self.reply = asyncio.get_running_loop().create_future()
        transport.write(encode(*words))
        return await self.reply
async def main():
    client = Client()
    client.start()
    if "closed" in (await client.call("WATCH", "balance"), await client.call("GET", "balance")):
        return None
    await asyncio.sleep(0.03)
    if not client.is_lost and await client.call("SET", "balance", "1") == "unguarded":
        return "an unguarded write"
sys.exit(asyncio.run(main()))`,
};

/** A folder with `system.yaml`. Without a tap, the system is instrumented. */
export function sessionSystem(file: string, source: string, port: number, hasTap: boolean): string {
  const system = {
    services: { db: { run: `${NODE} store.mjs ${port}`, [hasTap ? 'tap' : 'ready']: port } },
    instrument: !hasTap,
    command: `${file.endsWith('.py') ? 'python3' : NODE} ${file} ${port}`,
  };
  return temporaryFolder({ 'store.mjs': STORE, [file]: source, 'system.yaml': JSON.stringify(system) });
}
