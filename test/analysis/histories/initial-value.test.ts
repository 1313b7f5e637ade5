import { describe, expect, it } from 'vitest';
import { checkText, sequential } from './check-text.ts';

const failed = (operation: string) => `1 :invoke ${operation}\n1 :fail ${operation}`;
const START = sequential('0 read 0', '1 write 5', '0 read 5');

describe('the first value of a register', () => {
  it.each([
    ['a later write of it fails', `${START}\n${failed(':write 0')}`],
    ['a later cas to it fails', `${START}\n${failed(':cas [3 0]')}`],
    ['it is written later', `${START}\n${sequential('1 write 0', '0 read 0')}`],
    ['only a cas finds it', sequential('0 cas [0 1]', '1 read 1')],
  ])('is assumed, and said to be, if %s', async (_, history) => {
    const answer = await checkText(history);
    expect(answer.verdict).toBe('valid');
    expect(JSON.stringify(answer)).toContain('0 is assumed to be the initial value');
  });

  it.each([
    ['stale-read', `${START}\n${sequential('0 read 0')}`, {}],
    ['aborted-read', `${failed(':write 0')}\n${START}`, {}],
    ['future-read', sequential('0 read nil', '0 read 2', '1 write 2'), {}],
    ['unwritten-read', `${START}\n${failed(':write 0')}`, { initial_value: 1 }],
  ])('does not hide a %s', async (type, history, request) => {
    expect(await checkText(history, request)).toMatchObject({ verdict: 'invalid', anomalies: [{ type }] });
  });

  it('is no aborted read in transactions, unless the failed write came first', async () => {
    const read = '0 :invoke :txn [[:r :x nil]]\n0 :ok :txn [[:r :x 0]]';
    const write = failed(':txn [[:w :x 0]]');
    expect((await checkText(`${read}\n${write}`, { model: 'rw-register' })).verdict).not.toBe('invalid');
    expect((await checkText(`${write}\n${read}`, { model: 'rw-register' })).anomalies?.[0]?.type).toBe('G1a');
  });
});
