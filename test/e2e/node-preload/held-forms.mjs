// Runs each form while `exists release` is asked again and again: by this thread, unless the form blocks it.
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { FORMS, hasEffect, sendAndLeave } from './forms.mjs';

const blocking = process.argv.slice(2);
const results = {};
const poll = "setInterval(() => process.getBuiltinModule('fs').existsSync('release'), 5)";
const worker = new Worker(poll, { eval: true });
for (const name of blocking) await FORMS[name](name);
await worker.terminate();
const timer = setInterval(() => existsSync('release'), 5);
for (const [name, form] of Object.entries(FORMS)) if (!blocking.includes(name)) await form(name);
clearInterval(timer);
for (const name of Object.keys(FORMS)) results[name] = hasEffect(name);

for (const kind of ['tcp', 'tls']) {
  results[`ended-${kind}`] = await sendAndLeave(`ended-${kind}`, (socket) => socket.end().resume());
  results[`destroyed-${kind}`] = await sendAndLeave(`destroyed-${kind}`, (socket) =>
    once(socket.destroy(), 'close'),
  );
}
writeFileSync('results.json', JSON.stringify(results));
