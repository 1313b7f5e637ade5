// Answers ClickHouse's HTTP queries with chdb, on loopback. Usage: node chdb-front.mjs TOOLS_FOLDER DATA_FOLDER PORT
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

const [tools, data, port] = process.argv.slice(2);
const { Session } = createRequire(join(tools, 'package.json'))('chdb');
const session = new Session(data);

async function answer(url, body) {
  const { query, database, readonly: _readonly, ...settings } = Object.fromEntries(url.searchParams);
  if (query) return (await session.queryAsync(`${query}\n${body}`)).bytes();
  const format = / FORMAT (\w+)$/.exec(body);
  const sql = format ? body.slice(0, format.index) : body;
  // Settings last for one request. `readonly` is left out, because a session cannot take it back.
  session.query(`USE ${database ?? 'default'}`);
  for (const [name, value] of Object.entries(settings)) session.query(`SET ${name} = '${value}'`);
  try {
    return (await session.queryAsync(sql, { format: format?.[1] ?? 'TabSeparated' })).bytes();
  } finally {
    for (const name of Object.keys(settings)) session.query(`SET ${name} = DEFAULT`);
  }
}

let queue = Promise.resolve();
createServer(async (request, response) => {
  const url = new URL(request.url, 'http://127.0.0.1');
  if (url.pathname === '/ping') return response.end('Ok.\n');
  const body = Buffer.concat(await request.toArray()).toString();
  queue = queue.then(async () => {
    try {
      const bytes = await answer(url, body);
      if (url.searchParams.get('enable_http_compression') !== '1') response.end(bytes);
      else response.setHeader('content-encoding', 'gzip').end(gzipSync(bytes, { level: 1 }));
    } catch (error) {
      response.writeHead(500).end(error.message);
    }
  });
}).listen(Number(port), '127.0.0.1');
