// A system in virtual time: processes that are generators, and one store. It is a source of events like any other, so the
// real faults act on it. A search of it takes a fraction of a second.

import { setImmediate as settled } from 'node:timers/promises';
import { seededRandom } from '#common/random';
import { answerOf, conclusionOf, proofOf } from '#experiments/answers/search-answer';
import { Journal } from '#experiments/events/journal';
import { KINDS, TIMING_KINDS } from '#experiments/events/kinds';
import type { Source } from '#experiments/events/source';
import { containing } from '#experiments/faults/matcher';
import { Queue } from '#experiments/preloads/queue';
import { ofStep } from '#experiments/preloads/steps';
import { respDecoder } from '#experiments/protocols/resp-meaning';
import { Injection } from '#experiments/runs/injection';
import { progressSchema } from '#experiments/strategies/progress';
import { Search } from '#experiments/strategies/search';
import { NO_SYSTEM } from '#experiments/system/spec';
import { useVirtualClock } from './virtual-clock.ts';

/** A process yields a number to sleep, or a command such as `GET stock`, and gets `{ value, ms }`. `{ step, at }` is a step that moves no data. */
class Simulation implements Source {
  readonly kinds = [KINDS.message, TIMING_KINDS.timer];
  running = 0;
  journal: Journal;
  data: Map<string, unknown>;

  async start(journal: Journal) {
    this.journal = journal;
  }

  unseen() {
    return [];
  }

  /** `app#2` is a second connection of `app`. */
  spawn(name: string, process: Generator) {
    const actor = this.journal.newActor(name.split('#')[0]);
    const resume = (answer = undefined) => {
      const { value: words, done } = process.next(answer);
      if (done) this.running--;
      else if (typeof words === 'number') setTimeout(resume, words);
      else if (words.step) this.step(actor, words, resume);
      else this.ask(actor, words, resume);
    };
    this.running++;
    resume();
  }

  ask(actor, words, resume) {
    const [operation, key, stored] = words.split(' ');
    const decode = respDecoder()(operation, words.split(' '));
    this.send({ actor, from: actor.process, to: 'db', words, operation, decode }, (request) => {
      if (operation === 'SET') this.data.set(key, stored);
      if (operation === 'INCR') this.data.set(key, Number(this.data.get(key) ?? 0) + 1);
      const value = this.data.get(key);
      const reply = { actor, from: 'db', to: actor.process, isFromServer: true, words: `${value}`, request };
      this.send(reply, () => resume({ value, ms: Date.now() - request.timeMs }));
    });
  }

  step(actor, { step: name, at: site, kind = 'timer', ...more }, resume) {
    this.send({ ...ofStep({ kind, name }), actor, from: actor.process, site, ...more }, ({ timeMs }) =>
      resume({ ms: Date.now() - timeMs }),
    );
  }

  /** The network takes a millisecond. */
  send(facts, deliver) {
    const event = this.journal.arrive({ kind: KINDS.message, ...facts });
    new Queue(this.journal).add([event], (fate) => {
      this.journal.depart(event, fate);
      setTimeout(deliver, 1, event);
    });
  }
}

/** `scenario(world)` gives the processes of one run by their names, and `verdict()` if the run can fail. */
async function simulate(scenario, faults, world) {
  const { verdict, ...processes } = scenario(world);
  const [journal, source] = [new Journal(), Object.assign(new Simulation(), { data: world.data })];
  const host = { journal, services: [], children: [], beginRun() {}, onArmed() {}, save() {} };
  using clock = useVirtualClock();
  await source.start(journal);
  await using injection = new Injection(host, containing, true);
  for (const fault of faults) injection.arm(fault);
  for (const [name, process] of Object.entries(processes)) source.spawn(name, process());
  while (source.running > 0) {
    clock.runNextTimer();
    // A fault ends in a promise.
    if (injection.firings.some(({ endMs }) => endMs === undefined)) await settled();
  }
  const { list, firings } = injection;
  return { ...list, kinds: source.kinds, firings, line: verdict?.(), ms: list.events.at(-1)?.timeMs ?? 0 };
}

/**
 * The world has the store's `data` and the number of its `uses`, which a restart resets, and a `disk` that stays.
 * `after` is the result of a search to resume, `signalAt` the run that a signal cuts short, and `alter` changes each run.
 */
export async function searchSimulated(
  scenario,
  {
    seed = 1,
    failsWith = undefined,
    maxRuns = 400,
    maxMs = 3_000_000,
    marginMs = 1_000,
    slots = 1,
    mostSlots = 1,
    after = undefined,
    signalAt = 0,
    alter = (_run, _plan) => ({}),
  } = {},
) {
  const options = { actions: ['hold'], failsWith, seed, maxRuns, maxMs, marginMs, onFound() {} };
  const search = new Search({
    ...options,
    slots,
    mostSlots,
    onShortage() {},
    onSeen() {},
    services: new Set(['db']),
    isNamed: failsWith !== undefined,
    earlier: after && progressSchema.parse(JSON.parse(JSON.stringify(after.saved))),
  });
  const [steps, runs] = [search.steps(), [...(after?.all ?? [])]];
  const world = after?.world ?? { random: seededRandom(1_000_003 * seed), disk: { runs: 0 } };
  Object.assign(world, { data: new Map(), uses: 0 });
  let next = steps.next();
  let endedMs = 0;
  const perform = async (plan) => {
    const { faults, services } = plan;
    if (services === 'new') Object.assign(world, { data: new Map(), uses: 0 });
    const uses = world.uses++;
    world.disk.runs++;
    Object.assign(world, {
      isPlain: faults.length === 0,
      isBeside: plan.slots > 1,
      isWatched: plan.findsUnseen === true,
    });
    const { line, ms, ...seen } = await simulate(scenario, faults, world);
    const limitMs = Number(/timed out after (\d+)/.exec(line)?.[1]) || undefined;
    const failure = line
      ? { line, kind: line, isWanted: line.includes(failsWith ?? ''), isTimeout: Boolean(limitMs), limitMs }
      : undefined;
    const number = runs.length + 1;
    endedMs += ms + 100;
    const rest = {
      crashed: [],
      records: [],
      children: new Set(),
      failedTests: [],
      runners: [],
      programs: [],
      addresses: new Set(),
      cpuMs: 1,
      unseen: [],
      bypasses: [],
      commandMs: ms,
      totalMs: ms + 100,
      endedMs,
      folder: { path: `run-${number}` },
    };
    const run = { ...seen, ...rest, number, faults, failure, uses, hasNewServices: uses === 0 };
    runs.push({ ...run, ...alter(run, plan) });
  };
  while (!next.done && runs.length + 1 !== signalAt) {
    const before = runs.length;
    for (const plan of next.value) if (endedMs <= (plan.notAfterMs ?? Infinity)) await perform(plan);
    next = steps.next(runs.slice(before));
  }
  const spec = { ...NO_SYSTEM, services: [{ name: 'db', command: 'db', tap: { port: 6379 } }] };
  const { found } = search.findings;
  const context = {
    ...options,
    spec,
    seconds: 0,
    isInterrupted: !next.done,
    proofs: [...(after?.proofs ?? []), ...found.map((one) => proofOf(one, search, spec, 'out'))],
    commandOf: (_, { isFresh }) => (isFresh ? 'record --fresh' : 'record'),
    resumeCommand: 'resume',
  };
  const isVoid = conclusionOf(search, context).outcome === 'void';
  const { proofs } = context;
  return { ...answerOf(search, context), all: runs, found, isVoid, proofs, world, saved: search.saved };
}
