// Makes operations whose line is not on the stack, and some that are not to be reported.
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { DatabaseSync } from 'node:sqlite';
import { text } from 'node:stream/consumers';
import test from 'node:test';

const require = createRequire(import.meta.url);
const listen = async (server) => {
  server.on('connection', (socket) => socket.unref());
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${server.address().port}`;
};

test('origins', async () => {
  await require('later').write('by-library');
  const url = await listen(http.createServer((_request, response) => response.end()));
  await (await fetch(`${url}/first`)).text();
  await (await fetch(`${url}/second`)).text();
  await (await import('./typed.ts')).write();
  require('./settings.json');
  fs.readFileSync('settings.json');
  for (const path of ['/proc/self/stat', '/dev/null', '/etc/hosts', 'node_modules/later'])
    fs.existsSync(path);
  fs.rmdirSync(await fs.promises.mkdtemp(`${tmpdir()}/origins-`));
  await fs.promises.mkdir('tree/branch', { recursive: true });
  await fs.promises.rm('tree', { recursive: true });
  await text(fs.createReadStream('settings.json'));
  const statement = new DatabaseSync(':memory:').prepare('SELECT :b, :a, ?');
  statement.setAllowUnknownNamedParameters(true);
  statement.get({ a: 1n, b: null, unused: 'left out' }, Buffer.from('blob'));
  const session = http2.connect(await listen(http2.createServer((_request, response) => response.end())));
  await text(session.request().end());
  session.close();
});
