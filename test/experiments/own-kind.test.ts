// A source with a kind of event of its own. The search, the verdicts and the system know nothing of either.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { EventKind } from '#experiments/events/kinds';
import type { Source } from '#experiments/events/source';
import { Queue } from '#experiments/preloads/queue';
import { prepareSearch } from '#experiments/provoke';
import { NO_SYSTEM } from '#experiments/system/spec';
import { openWorkspace } from '#experiments/system/workspace';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const MEMORY: EventKind = {
  name: 'accesses to memory',
  canBeHeld: true,
  isLogged: false,
  news: 'data',
  needsConflict: true,
};

/** A program says `TASK load NAME` or `TASK store NAME` before it does so, and waits for the end of the connection. */
function memorySource(): Source {
  const [server, actors] = [createServer(), new Map()];
  return {
    kinds: [MEMORY],
    async start(journal) {
      server.on('connection', (socket) =>
        socket
          .on('error', () => {})
          .once('data', (bytes) => {
            const [task, verb, name] = String(bytes).split(' ');
            const actor = actors.getOrInsertComputed(task, () => journal.newActor('bank', actors.size));
            const decode = (head) => ({
              access: verb === 'load' ? 'read' : 'write',
              keys: [name],
              head,
              form: head,
            });
            const event = journal.arrive({
              kind: MEMORY,
              actor,
              from: 'bank',
              words: `${verb} ${name}`,
              decode,
            });
            new Queue(journal).add([event], (fate) => {
              journal.depart(event, fate);
              socket.end();
            });
          }),
      );
      await once(server.listen(0, '127.0.0.1'), 'listening');
    },
    extend: (launch) => ({ ...launch, env: { ...launch.env, GATE: String(server.address().port) } }),
    unseen: () => [],
    [Symbol.dispose]: () => server.close(),
  };
}

const BANK = `import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
const gate = (words) => { const socket = connect(process.env.GATE, '127.0.0.1').resume(); socket.write(words); return once(socket, 'end'); };
let balance = 0;
async function deposit(task) {
  await gate(task + ' store note' + task);
  await gate(task + ' load balance');
  const before = balance;
  await gate(task + ' store balance');
  balance = before + 1;
}
const first = deposit('A');
await Promise.race([first, sleep(300)]);
await Promise.all([first, deposit('B')]);
if (balance !== 2) { console.log('Error: a deposit was lost'); process.exit(1); }`;

it('has its race found, proved and explained', async () => {
  const cwd = temporaryFolder({ 'bank.mjs': BANK });
  const folder = join(cwd, 'search');
  const spec = {
    ...NO_SYSTEM,
    instrument: false,
    command: { run: [process.execPath, 'bank.mjs'], folder: cwd },
  };
  const workspace = openWorkspace(spec, {
    out: folder,
    isRepeated: true,
    say() {},
    newSources: () => [memorySource()],
  });
  const { experiment, run, answer } = prepareSearch(workspace, {
    ...{ actions: ['hold'], failsWith: 'was lost', seed: 1, maxRuns: 80, maxMs: 240_000 },
    ...{ folder, origin: { cwd, options: {} }, options: [], operands: [], isInCwd: true, advise() {} },
  });
  await run(() => experiment.advance());
  const { failures, points } = answer();
  // The notes count too, since they can be late although nothing else touches them.
  expect(points.total).toBe(6);
  expect(failures).toMatchObject([{ failed: '4 of 4', without: '0 of 4', overtaken: true }]);
  expect(failures[0].order).toMatch(
    /^hold bank\/a's store balance (?:until|for \d+ ms, in which) bank\/b's \w+ balance/,
  );
  expect(failures[0].sequence).toContain('bank/a and bank/b are threads of bank.');
  expect(() => readFileSync(join(failures[0].folder, 'failed/run-001/wire.log'))).toThrow('ENOENT');
});
