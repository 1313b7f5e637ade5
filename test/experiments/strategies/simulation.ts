// A system in virtual time: processes that are generators, one store, and holds. A search of it takes milliseconds.
import { untilOf } from '#common/fault';
import { answerOf, conclusionOf, proofOf } from '#experiments/answers/search-answer';
import { Event } from '#experiments/events/event';
import { News } from '#experiments/events/news';
import { durationOf } from '#experiments/faults/actions';
import { progressSchema } from '#experiments/strategies/progress';
import { seededRandom } from '#experiments/strategies/random';
import { Search } from '#experiments/strategies/search';
import { NO_SYSTEM } from '#experiments/system/spec';
import { respDecoder } from '#experiments/taps/protocols/resp-meaning';

/**
 * `scenario(world)` gives the processes of one run by their names (`app#2` is a task of `app`), and `verdict()` if the run can fail. A process yields a
 * number to sleep, or a command such as `GET stock`, and gets `{ value, ms }`.
 */
function simulate(scenario, faults, world) {
  const { verdict, ...processes } = scenario(world);
  const [events, firings, queue, waiting] = [[], [], [], []];
  const matches = faults.map(() => 0);
  let now = 0;
  const at = (time, step) => queue.push({ time, step });
  const news = new News();
  /** The hold that lasts until things are quiet, and when something new last happened. */
  let [active, newsMs] = [undefined, 0];

  function add(facts) {
    const event = new Event(events.length + 1, facts, now);
    events.push(event);
    if (news.add(event)) newsMs = now;
    return event;
  }

  function deliver(event, go) {
    const [fault] = faults.filter((one, i) => {
      const subject = one.reply ? event.request : event;
      return (
        subject?.text.includes(one.on) &&
        (one.from ?? subject.from) === subject.from &&
        ++matches[i] === (one.nth ?? 1)
      );
    });
    const isOverlapped = fault?.quiet_ms && active && faults.indexOf(active.fault) < faults.indexOf(fault);
    if (fault === undefined || isOverlapped) return at(now + 1, go);
    const firing = { fault, event: event.number, hit: [event.from, event.to], startMs: now };
    const release = (until, hasGivenWay = false) => {
      if (firing.endMs !== undefined) return;
      Object.assign(firing, { endMs: now, until, hasGivenWay });
      if (active?.fault === fault) active = undefined;
      at(now + 1, go);
    };
    const endIfQuiet = () =>
      now >= newsMs + fault.quiet_ms ? release() : at(newsMs + fault.quiet_ms, endIfQuiet);
    firings.push(firing);
    if (fault.until) waiting.push({ ...untilOf(fault), seen: 0, after: event.number, release });
    if (fault.quiet_ms) {
      active?.release(undefined, true);
      news.beginPeriod();
      [active, newsMs] = [{ fault, release }, now];
      endIfQuiet();
    }
    return at(now + durationOf(fault), release);
  }

  function resume(from, connection, process, answer) {
    const { value: words, done } = process.next(answer);
    const next = (result) => resume(from, connection, process, result);
    if (done) return;
    if (typeof words === 'number') return void at(now + words, next);
    const [operation, key, stored] = words.split(' ');
    const decode = respDecoder()(operation, words.split(' '));
    const request = add({ from, to: 'db', connection, words, operation, decode });
    deliver(request, () => {
      if (operation === 'SET') world.data.set(key, stored);
      if (operation === 'INCR') world.data.set(key, Number(world.data.get(key) ?? 0) + 1);
      const value = world.data.get(key);
      const reply = add({ from: 'db', to: from, connection, isFromServer: true, words: `${value}`, request });
      for (const hold of waiting)
        if (request.number > hold.after && words.includes(hold.on) && ++hold.seen === (hold.nth ?? 1))
          hold.release(request.number);
      deliver(reply, () => next({ value, ms: now - request.timeMs }));
    });
  }

  for (const [i, [name, process]] of Object.entries(processes).entries())
    resume(name.split('#')[0], i + 1, process());
  while (queue.length > 0) {
    const [{ time, step }] = queue.sort((a, b) => a.time - b.time).splice(0, 1);
    now = time;
    step();
  }
  firings.sort((a, b) => faults.indexOf(a.fault) - faults.indexOf(b.fault));
  return { events, firings, line: verdict?.(), ms: events.at(-1)?.timeMs ?? 0 };
}

/**
 * The world has the store's `data` and the number of its `uses`, which a restart resets, and a `disk` that stays.
 * `after` is the result of a search to resume, `signalAt` the run that a signal cuts short, and `alter` changes each run.
 */
export function searchSimulated(
  scenario,
  {
    seed = 1,
    failsWith = undefined,
    maxRuns = 400,
    after = undefined,
    signalAt = 0,
    alter = (_run, _plan) => ({}),
  } = {},
) {
  const options = { actions: ['hold'], failsWith, seed, maxRuns, maxMs: 300_000, onFound() {} };
  const search = new Search({
    ...options,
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
  for (; !next.done && runs.length + 1 !== signalAt; next = steps.next(runs.slice(-1))) {
    const [plan] = next.value;
    const { faults, services } = plan;
    if (services === 'new') Object.assign(world, { data: new Map(), uses: 0 });
    const uses = world.uses++;
    world.disk.runs++;
    Object.assign(world, { isPlain: faults.length === 0, isWatched: plan.findsUnseen === true });
    const { line, ms, ...seen } = simulate(scenario, faults, world);
    const failure = line ? { line, kind: line, isWanted: line.includes(failsWith ?? '') } : undefined;
    const number = runs.length + 1;
    const rest = {
      crashed: [],
      records: [],
      children: new Set(),
      unseen: [],
      bypasses: [],
      commandMs: ms,
      totalMs: ms + 100,
      folder: { path: `run-${number}` },
    };
    const run = { ...seen, ...rest, number, faults, failure, uses, hasNewServices: uses === 0 };
    runs.push({ ...run, ...alter(run, plan) });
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
