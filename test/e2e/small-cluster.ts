// Three replicas of one value. Replica 1 leads, and copies each write to the others.
import { NODE } from './counter-system.ts';

const REPLICA = `import { createServer, get } from 'node:http';
const [index, port, peers] = process.argv.slice(2);
let value = '0';
const copy = (peer) => new Promise((done) => get(\`http://\${peer}/copy/\${value}\`, (reply) => done(reply.resume().statusCode)).on('error', done));
createServer(async (request, response) => {
  const [, verb, argument] = request.url.split('/');
  if (verb === 'copy' || verb === 'value' && request.method === 'PUT') value = argument;
  if (request.method === 'PUT') {
    const copies = Promise.all(peers.split(',').slice(1).map(copy));
    await (process.env.SAFE ? copies : Promise.race([copies, new Promise((done) => setTimeout(done, 1000))]));
  }
  if (verb !== 'call') return response.end(value);
  get(\`http://\${peers.split(',')[argument - 1]}/from/\${index}\`, { agent: false }, () => response.end('answered')).on('error', () => response.end('reset'));
}).listen(port, '127.0.0.1', () => console.log(index === '1' ? 'became leader' : 'became follower'));`;

const SCENARIO = `const [leader, ...others] = process.argv[2].split(',');
for (const value of ['1', '2', '3']) {
  await fetch(\`http://\${leader}/value/\${value}\`, { method: 'PUT', signal: AbortSignal.timeout(2500) });
  for (const replica of others)
    if ((await (await fetch(\`http://\${replica}/value\`)).text()) !== value) throw new Error('stale read');
}`;

export const replicas = (more = {}, peers = '{{http}}') => ({
  replicas: 3,
  ports: ['http'],
  run: `${NODE} {{folder}}/replica.mjs {{index}} {{http.listen.port}} {{each db}}${peers}{{end}}`,
  ready: 'became',
  ...more,
});

/** The files of a system, whose `system.yaml` is written as JSON. */
export const clusterFiles = (db = replicas(), more = {}) => ({
  'replica.mjs': REPLICA,
  'scenario.mjs': SCENARIO,
  'system.yaml': JSON.stringify({
    services: { db },
    command: `${NODE} scenario.mjs {{each db}}{{http}}{{end}}`,
    ...more,
  }),
});
