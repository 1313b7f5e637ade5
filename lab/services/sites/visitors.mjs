// Visitors of a site: requests at random moments, whether or not earlier ones were answered. They log nothing.
//   node visitors.mjs PER_SECOND '{"GET /path/#": WEIGHT, …}' [AGENT]   (# is a number; with AGENT, all come from one address)
import { request } from 'node:http';
import { networkInterfaces } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const AGENTS = [
  'Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:128.0) Gecko/20100101 Firefox/128.0',
  'Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) Mobile/15E148 Safari/604.1',
  'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 Chrome/126.0.0.0 Safari/537.36',
];
const [perSecond, weights, agent] = process.argv.slice(2);
const pages = Object.entries(JSON.parse(weights)).flatMap(([page, weight]) => Array(weight).fill(page));
const addresses = networkInterfaces()
  .eth0.filter(({ family }) => family === 'IPv4')
  .map(({ address }) => address);
const below = (count) => Math.floor(Math.random() * count);

for (let i = 0; i < 5000; i += 1) {
  const [method, path] = pages[below(pages.length)].replace('#', 1 + below(40)).split(' ');
  const who = agent ? 0 : 1 + below(addresses.length - 1);
  const headers = { 'User-Agent': agent ?? AGENTS[who % AGENTS.length] };
  const options = { host: 'www', method, path, headers, localAddress: addresses[who], agent: false };
  request({ ...options, signal: AbortSignal.timeout(45_000) }, (answer) => answer.resume())
    .on('error', () => {})
    .end();
  await sleep(((0.3 + 1.4 * Math.random()) * 1000) / Number(perSecond));
}
