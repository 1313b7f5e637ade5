// A post room's dispatcher: looks up the address of a branch twice a second, as it would before each delivery.
//   node postrooms.mjs ZONE NAME-SERVER...         Ends by itself after ten minutes.
import { Resolver } from 'node:dns/promises';

const [zone, ...servers] = process.argv.slice(2);
const log = (level, text) => process.stdout.write(`${new Date().toISOString()} ${level} ${text}\n`);

async function lookUp(name) {
  const resolver = new Resolver({ timeout: 3000, tries: 1 });
  resolver.setServers(servers);
  const started = performance.now();
  try {
    const [address] = await resolver.resolve4(name);
    log('INFO', `${name} is ${address} (${Math.round(performance.now() - started)} ms)`);
  } catch (error) {
    log('ERROR', `lookup failed: ${error.message}`);
  }
}

log('INFO', `started, name servers ${servers.join(', ')}`);
setInterval(() => lookUp(`branch${1 + Math.floor(Math.random() * 40)}.${zone}`), 500);
setTimeout(() => process.exit(0), 600_000);
