import { describe, expect, it } from 'vitest';
import { httpRequestMeaning } from '#experiments/protocols/http-meaning';
import { planPartitions } from '#experiments/strategies/partition-plan';
import { findPoints } from '#experiments/strategies/points';
import { sampleEvent } from '../events/sample-event.ts';

const REPLICAS = ['db1', 'db2', 'db3'];
const CLUSTER = { groups: new Map([['db', REPLICAS]]), replicas: new Set(REPLICAS) };

/** `VERB KEY VALUE`, of which only `GET` reads. */
function meaningOfCommand(text: string) {
  const [verb, key] = text.split(' ');
  return { access: verb === 'GET' ? 'read' : 'write', keys: [key], head: `${verb} ${key}`, form: verb };
}

/** The requests at which the planned partitions begin. One that starts with `!` is refused, and `@db2` names its receiver. */
function triggersOf(...requests: (string | string[])[]): string[] {
  const events = [];
  const add = (facts) => events[events.push(sampleEvent(events.length + 1, facts, 10 * events.length)) - 1];
  for (const line of requests.flat()) {
    const [words, to = 'db1'] = line.replace('!', '').split(' @');
    const decode = words.includes(' /') ? httpRequestMeaning : meaningOfCommand;
    const request = add({ from: 'scenario', to, words, operation: words, decode });
    const outcome = line.startsWith('!') ? 'failed' : undefined;
    const reply = { isFromServer: true, words: `reply ${events.length}`, request, outcome };
    add({ from: to, to: 'scenario', ...reply });
  }
  const run = { events, children: new Set(), commandMs: 1_000 };
  const cast = { services: new Set(REPLICAS), isNamed: true, cluster: CLUSTER };
  const { points } = findPoints(run, run, ({ meaning }) => meaning.head, cast);
  return planPartitions(points, CLUSTER, run).map(([{ point }]) => {
    const copy = points.filter(({ event }) => event.text === point.event.text).indexOf(point);
    return point.event.text + (copy > 0 ? ` #${copy + 1}` : '');
  });
}

const thrice = (...lines: string[]) =>
  [1, 2, 3].flatMap((i) => lines.map((line) => line.replaceAll('$', String(i))));
const ORDERS = thrice('SADD orders order-$');

describe("the first partition begins at the scenario's own second write", () => {
  it.each([
    ['nothing', []],
    ['one table', ['CREATE orders']],
    ['several users', thrice('ADDUSER user$ secret')],
    ['users with names', ['ADDUSER ada', 'ADDUSER ben', 'ADDUSER cy']],
    ['users that it reads back', thrice('ADDUSER user$', 'GET user$')],
    ['users, roles and streams', [...thrice('ADDUSER user$', 'GRANT role$'), ...thrice('STREAM stream$')]],
    ['the tables that it writes to', ['CREATE orders', 'CREATE invoices']],
    ['a stream through each replica', thrice('STREAM orders @db$')],
    ['probes until there is a leader', ['!SET probe 1', '!SET probe 2', 'SET probe 3']],
    ['refused writes of the same form', thrice('!SADD orders probe-$')],
    ['keys of the same form', thrice('SADD members$ ada')],
  ])('after a set-up of %s', (_, setUp) => {
    expect(triggersOf(setUp, ORDERS)[0]).toBe('SADD orders order-2');
    expect(triggersOf(setUp, ORDERS, 'GET orders')[0]).toBe('SADD orders order-2');
  });

  it.each([
    ['deletes', thrice('DELETE /users/$'), 'PUT /jobs/2 run'],
    ['reads that are posted', thrice('POST /v3/kv/range {"key":"/jobs/$"}'), 'PUT /jobs/2 run'],
    ['a marker', ['PUT /state/done yes', 'GET /state/done'], 'PUT /jobs/2 run'],
  ])('before an end of %s', (_, end, trigger) => {
    expect(triggersOf(thrice('PUT /users/$ new'), thrice('PUT /jobs/$ run'), end)[0]).toBe(trigger);
  });

  it.each([
    [
      'changes keys that it has filled',
      thrice('SET account$ 100'),
      thrice('SET account$ 9$'),
      'SET account2 92',
    ],
    ['has no new values', thrice('SET item$ 1'), [...thrice('INCR item$'), 'GET item1'], 'INCR item2'],
    ['repeats one text', thrice('SET user$ 0'), [...thrice('INCR hits'), 'GET hits'], 'INCR hits #2'],
    [
      'has named keys',
      thrice('SET option$ on'),
      ['SET ada 1', 'SET ben 2', 'GET ada', 'GET ben'],
      'SET ben 2',
    ],
    ['has two writes in a loop', thrice('ADDUSER user$'), thrice('SET job$ a', 'RPUSH done $'), 'SET job2 a'],
    ['goes to each replica', [], thrice('SET job$ a @db1', '!SET job$ a @db2'), 'SET job2 a'],
    ['has only single writes', [], ['CREATE orders', 'SET owner ada'], 'SET owner ada'],
    ['has one write', [], ['SET owner ada'], 'SET owner ada'],
    ['only reads', [], thrice('GET key$'), 'GET key2'],
  ])('if it %s', (_, setUp, work, trigger) => {
    expect(triggersOf(setUp, work)[0]).toBe(trigger);
  });
});

describe('a wrong choice does not waste the first partitions', () => {
  it.each([
    ['ends with a report', [ORDERS, 'GET orders', thrice('SET report$ ok')], 'SADD orders order-2'],
    ['has a single write', [thrice('ADDUSER user$'), 'SET owner ada', 'GET owner'], 'SET owner ada'],
  ])('if the scenario %s', (_, requests, trigger) => {
    const triggers = triggersOf(...requests);
    expect(triggers.indexOf(trigger)).toBe(2);
    // It gets every shape in the end.
    const count = (text: string) => triggers.filter((one) => one === text).length;
    expect(count(trigger)).toBe(count(triggers[0]) - 1);
  });

  it('and with one phase, all of them begin there', () => {
    expect(new Set(triggersOf('CREATE orders', ORDERS).slice(0, 12))).toEqual(
      new Set(['SADD orders order-2']),
    );
  });

  it('and without requests there are none', () => expect(triggersOf()).toEqual([]));
});
