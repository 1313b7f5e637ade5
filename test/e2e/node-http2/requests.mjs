// Makes one request in each way, and notes its outcome and whether the server has got it.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { CLIENT, HOST, received, SECURE, WAYS } from './peers.mjs';

const require = createRequire(process.argv[2]);
const grpc = require('@grpc/grpc-js');
const undici = require('undici');

const server = new grpc.Server();
const say = ({ request }, reply) => reply(null, received.add(`/${request}`) && 'fine');
server.register('/test.Talk/Say', say, Buffer.from, String, 'unary');
const port = await promisify(server.bindAsync).call(
  server,
  `${HOST}:0`,
  grpc.ServerCredentials.createInsecure(),
);

async function viaSession(name) {
  const session = (await WAYS[name]()).on('error', () => {});
  return text(session.request({ ':path': `/${name}` })).finally(() => session.close());
}

function viaGrpc(name) {
  const client = new grpc.Client(`${HOST}:${port}`, grpc.credentials.createInsecure());
  const call = promisify(client.makeUnaryRequest).bind(client);
  return call('/test.Talk/Say', Buffer.from, String, name).finally(() => client.close());
}

async function viaUndici(name) {
  const client = new undici.Client(SECURE, { allowH2: true, connect: CLIENT });
  try {
    return await (await client.request({ method: 'POST', path: `/${name}` })).body.text();
  } finally {
    await client.destroy();
  }
}

const results = {};
for (const name of [...Object.keys(WAYS), 'grpc', 'undici']) {
  const request = { grpc: viaGrpc, undici: viaUndici }[name] ?? viaSession;
  results[name] = [await request(name).catch(({ code }) => code), received.has(`/${name}`)];
}
server.forceShutdown();
fs.writeFileSync('results.json', JSON.stringify(results));
