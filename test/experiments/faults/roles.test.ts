import { describe, expect, it } from 'vitest';
import { Leaders } from '#experiments/faults/leaders';
import { resolveSides } from '#experiments/faults/targets';
import { sampleEvent } from '../events/sample-event.ts';

const groups = new Map([['db', ['db1', 'db2', 'db3']]]);

/** A step is `db1: a line`, or `db1>db2: a message`. The last is the one at which a fault fires. */
function leaderAfter(steps) {
  const leaders = new Leaders(groups);
  const events = steps.map((step, i) => {
    const [, from, to, words] = /^(\w+)(?:>(\w+))?: (.*)$/.exec(step);
    return sampleEvent(i + 1, { from, to, words, isBetweenReplicas: to !== undefined && from !== 'test' }, i);
  });
  for (const event of events) leaders.onArrival(event);
  const { name, why } = leaders.leaderOf('db', events.at(-1));
  return `${name}, ${why}`;
}

describe('the leader', () => {
  const WRITE = 'test>db1: put color red';
  const beats = (from) => Array(6).fill(`${from}>db1: beat`);

  it.each([
    [['db2: {"msg":"8e9e05c5 became leader at term 2"}', ...beats('db3')], 'db2, as it logged'],
    [['db2: became leader', 'db3: became leader'], 'db3, as it logged'],
    [['db3: became leader', 'db2: became leader', 'db2: stepped down'], 'db3, as it logged'],
    [
      [
        'db2: Self is new JetStream cluster metadata leader',
        "db3: JetStream cluster new stream leader for 'KV'",
      ],
      'db3, as it logged',
    ],
    [
      ['db1: entering standby mode', 'db3: entering standby mode'],
      'db2, since all others logged that they follow',
    ],
    [
      [WRITE, 'db2>db1: copy color', 'db2>db3: copy color', ...beats('db3')],
      'db2, since it passed the last write on to its peers',
    ],
    [
      ['db1: became follower at term 1', ...beats('db3').slice(5)],
      'db2, only since it is the first: nothing shows who leads',
    ],
    [beats('db3'), 'db3, since it sent its peers the most messages'],
    [
      ['db2: became leader', 'db2: stepped down', ...beats('db3'), ...beats('db2')],
      'db1, since it got the last write',
    ],
  ])('after %j is %s', (steps, leader) => expect(leaderAfter([...steps, WRITE])).toBe(leader));

  it('is called a guess if nothing shows it', () => {
    expect(leaderAfter(['db2: listening'])).toMatch(/^db1, .*nothing shows who leads/);
  });
});

describe('the sides of a partition', () => {
  it.each([
    [{ target: 'db.leader' }, ['db2'], undefined],
    [{ target: 'db.follower' }, ['db3'], undefined],
    [{ target: 'db.follower', others: 'db.follower' }, ['db3'], ['db1']],
    [{ target: ['db.leader', 'db.follower'] }, ['db2', 'db3'], undefined],
    [{ target: 'db.follower', others: 'db3' }, ['db1'], ['db3']],
    [{ target: 'db.leader', others: 'db' }, ['db2'], ['db1', 'db3']],
    [{ target: 'api', others: 'db' }, ['api'], ['db1', 'db2', 'db3']],
  ])('%j', (fault, target, others) => {
    expect(resolveSides(fault, { groups, leaderOf: () => 'db2', spared: 'db1' })).toEqual({ target, others });
  });
});
