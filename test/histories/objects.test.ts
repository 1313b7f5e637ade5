import { describe, expect, it } from 'vitest';
import type { HistoryRequest } from '../../src/histories/request.ts';
import { checkText, oneByOne } from './check-text.ts';

interface Case {
  name: string;
  history: string;
  request?: Partial<HistoryRequest>;
  /** The type of the first anomaly. */
  type?: string;
}

const VALID: Case[] = [
  { name: 'reads give the last write', history: oneByOne('0 write 1', '1 read 1', '1 write 2', '0 read 2') },
  {
    name: 'a read beside a write gives the old or the new value',
    history: `${oneByOne('0 write 1')}
0 :invoke :write 2
1 :invoke :read nil
2 :invoke :read nil
1 :ok :read 1
2 :ok :read 2
0 :ok :write 2`,
  },
  {
    name: 'a write without an end takes effect late',
    history: `0 :invoke :write 1
0 :info :write 1
${oneByOne('1 write 2', '1 read 2', '2 read 1')}`,
  },
  {
    name: 'a failed write had no effect',
    history: `${oneByOne('0 write 1')}
0 :invoke :write 2
0 :fail :write 2
${oneByOne('1 read 1')}`,
  },
  { name: 'a cas finds what it expects', history: oneByOne('0 write 1', '1 cas [1 2]', '0 read 2') },
  {
    name: 'a read of nil is a lost answer where that is its meaning',
    history: oneByOne('0 write 1', '1 read nil', '1 read 1'),
    request: { nilRead: 'unknown' },
  },
  {
    name: 'each key is for itself',
    history: `${oneByOne('0 write [a 1]', '1 write [b 2]')}
0 :invoke :read [a nil]
1 :invoke :read [b nil]
0 :ok :read [a 1]
1 :ok :read [b 2]`,
  },
  {
    name: 'pairs hold key and value, and reads begin with the key',
    history: `${oneByOne('0 put [a 1]', '1 put [b 2]')}
0 :invoke :get a
0 :ok :get 1
1 :invoke :get b
1 :ok :get [b 2]`,
  },
  { name: 'the lock is free again', history: oneByOne('0 acquire nil', '0 release nil', '1 acquire nil') },
  {
    name: 'a store grows by what is appended',
    history: `{:process 0, :type :invoke, :f :append, :key "k", :value "x"}
{:process 0, :type :ok, :f :append, :key "k", :value "x"}
{:process 1, :type :invoke, :f :get, :key "k", :value nil}
{:process 1, :type :ok, :f :get, :key "k", :value "x"}`,
  },
];

const INVALID: Case[] = [
  {
    name: 'a read gives an older value',
    history: oneByOne('0 write 1', '1 read 1', '0 write 2', '1 read 2', '2 read 1'),
    type: 'stale-read',
  },
  {
    name: 'an acknowledged write is never seen',
    history: oneByOne('0 write 1', '0 write 2', '1 read 1', '2 read 1'),
    type: 'lost-update',
  },
  {
    name: 'a read gives what only a failed write wrote',
    history: `${oneByOne('0 write 1')}
0 :invoke :write 2
0 :fail :write 2
${oneByOne('1 read 2')}`,
    type: 'aborted-read',
  },
  {
    name: 'a read gives what nobody wrote',
    history: oneByOne('0 write 1', '1 read 7'),
    request: { initialValue: 0 },
    type: 'unwritten-read',
  },
  {
    name: 'a read knows the future',
    history: oneByOne('0 write 1', '1 read 2', '0 write 2'),
    type: 'future-read',
  },
  {
    name: 'a cas succeeds on another value',
    history: oneByOne('0 write 1', '1 cas [3 2]', '0 read 2'),
    type: 'not-linearizable',
  },
  {
    name: 'a read of nil means that the value is gone',
    history: oneByOne('0 write 1', '1 read 1', '1 read nil'),
    type: 'stale-read',
  },
  {
    name: 'reads go back in time while a write is under way',
    history: `${oneByOne('0 write 1')}\n0 :invoke :write 2\n${oneByOne('1 read 2', '2 read 1')}`,
    type: 'stale-read',
  },
  { name: 'two hold the lock', history: oneByOne('0 acquire nil', '1 acquire nil'), type: 'double-acquire' },
  {
    name: 'one key of many is stale',
    history: ['a', 'b']
      .flatMap((key) => [
        `{"process":0,"type":"invoke","f":"write","key":"${key}","value":1}`,
        `{"process":0,"type":"ok","f":"write","key":"${key}","value":1}`,
        `{"process":1,"type":"invoke","f":"read","key":"${key}","value":null}`,
        `{"process":1,"type":"ok","f":"read","key":"${key}","value":${key === 'a' ? 1 : null}}`,
      ])
      .join('\n'),
    type: 'stale-read',
  },
];

describe('objects', () => {
  it.each(VALID)('are sound where $name', async ({ history, request }) => {
    expect(await checkText(history, request)).toMatchObject({ verdict: 'valid', anomalies: [] });
  });

  it.each(INVALID)('are broken where $name', async ({ history, request, type }) => {
    const answer = await checkText(history, request);
    expect(answer.verdict).toBe('invalid');
    expect(answer.anomalies?.[0]?.type).toBe(type);
    expect(answer.summary).not.toBe('');
  });

  it('say what contradicts what, and no more', async () => {
    const history = oneByOne('0 write 1', '1 read 1', '1 cas [1 3]', '0 write 2', '1 read 2', '2 read 1');
    const answer = await checkText(history);
    expect(answer.smallest_counterexample).toEqual([
      { line: 7, end_line: 8, process: '0', operation: 'write 2' },
      { line: 11, end_line: 12, process: '2', operation: 'read -> 1' },
    ]);
    expect(answer.visualization).toBe(
      ['process 0  | write 2 |', 'process 2             | read -> 1 <!> |'].join('\n'),
    );
  });
});
