// Posts what the module REQUESTS makes to the hosts, at random times; a single request when PER_SECOND is 0.
//   node customers.mjs REQUESTS PER_SECOND HOST,HOST KIND
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [module, perSecond, hosts, kind] = process.argv.slice(2);
const { path, bodyOf } = await import(module);

function post([host, ...others], body) {
  const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) };
  const call = request({ host, port: 8000, path, method: 'POST', headers, agent: false }, (answer) =>
    answer.resume(),
  );
  call.on('error', ({ code }) => code === 'ECONNREFUSED' && others.length > 0 && post(others, body));
  call.setTimeout(10_000, () => call.destroy());
  call.end(body);
}

for (let turn = 0, due = Date.now(); ; turn += 1) {
  const names = hosts.split(',');
  post(turn % 2 ? names : names.toReversed(), JSON.stringify(bodyOf(kind)));
  if (Number(perSecond) === 0) break;
  due += (-Math.log(1 - Math.random()) * 1000) / Number(perSecond);
  await sleep(Math.max(0, due - Date.now()));
}
