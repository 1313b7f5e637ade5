// Runs `perform.mjs` in the folder `work`, serves its sockets, and prints all that it has left behind.
import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import tls from 'node:tls';

const received = [];
function collect(socket) {
  const chunks = [];
  socket.on('data', (chunk) => chunks.push(chunk)).on('error', () => {});
  const closed = new Promise((resolve) => socket.on('close', resolve));
  received.push(closed.then(() => Buffer.concat(chunks)).then((all) => `${all.length} ${hash('sha1', all)}`));
  socket.write('hello\n');
}

const secure = { ciphers: 'PSK', maxVersion: 'TLSv1.2', pskCallback: () => Buffer.alloc(16, 1) };
const servers = [net.createServer(collect), tls.createServer(secure, collect)];
for (const server of servers) await once(server.listen(0, '127.0.0.1').unref(), 'listening');
const ports = servers.map((server) => server.address().port);
// A file from before the run would be put back if its remover is killed just after a hold.
cpSync('start', 'work', { recursive: true });
const child = spawn(process.execPath, ['../perform.mjs', process.argv[2], ...ports], { cwd: 'work' });
const [seen, errors, end] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
const outcome = {
  seen: seen.replaceAll(process.cwd(), '').split('\n'),
  error: errors.match(/^\w*Error.*/m)?.[0],
  end,
  received: await Promise.all(received),
};
writeFileSync('outcome.json', JSON.stringify(outcome));
