import { describe, expect, it } from 'vitest';
import { diagnoseFiles, timeAt } from './diagnose-files.ts';

const ROUNDS = 16;
const NODES = ['api-1', 'api-2', 'api-3', 'api-4'];

/** A word without digits that no other number has. */
const wordOf = (number: number) =>
  `z${[...String(number).padStart(4, '0')].map((digit) => 'bcdfghjklm'[Number(digit)]).join('')}`;

/** It keeps the kinds in small families, whose words do not become slots. */
const punctuationOf = (number: number) =>
  [...(number % 64).toString(4)].map((digit) => ',;!?'[Number(digit)]).join('');

type Member = string | number;

/** 1,200 kinds that each recur throughout, with what `extraAt` adds to each round. */
function crowdWith(extraAt: (round: number) => Record<string, Member>[]): Record<string, string> {
  const lines = Array.from({ length: ROUNDS }, (_, round) => {
    const usual = Array.from({ length: 1_200 }, (_, i) => ({
      msg: `${wordOf(i)}${punctuationOf(i)} ${wordOf(i + 2_000)} ${wordOf(i + 4_000)} took ${40 + ((7 * round + i) % 20)} ms`,
    }));
    return [...usual, ...usual.slice(0, 300), ...extraAt(round)].map((members, i) =>
      JSON.stringify({
        time: timeAt(30 * round + i / 60),
        level: 'info',
        host: NODES[(round + i) % 4],
        ...members,
      }),
    );
  });
  return { 'api.jsonl': `${lines.flat().join('\n')}\n` };
}

describe('among more than a thousand kinds', { timeout: 60_000 }, () => {
  it('tells nothing of those that stay as they are', async () => {
    const { page } = await diagnoseFiles(crowdWith(() => []));
    expect(page).not.toMatch(/median|Errors and warnings|Left out/);
  });

  it('tells of a rare kind whose duration rises', async () => {
    const { page } = await diagnoseFiles(
      crowdWith((round) => [{ msg: `price lookup took ${(round < 10 ? 20 : 900) + (round % 3)} ms` }]),
    );
    expect(page).toMatch(/median of .* in: price lookup took 9\d\d ms/);
  });

  it('tells of a node that is slower than its peers', async () => {
    const { page } = await diagnoseFiles(
      crowdWith((round) =>
        NODES.map((host) => ({
          host,
          msg: `price lookup took ${(host === 'api-3' ? 400 : 3) + (round % 3)} ms`,
        })),
      ),
    );
    expect(page).toMatch(/median .*: api-3 40\d ms/);
  });

  it('shows a single error, and a failure that only a value reports', async () => {
    const { page } = await diagnoseFiles(
      crowdWith((round) => [
        { msg: `batch done failed=${round < 12 ? 0 : 450}` },
        ...(round === 12 ? [{ level: 'error', msg: 'ledger is corrupt' }] : []),
      ]),
    );
    expect(page).toContain('ledger is corrupt');
    expect(page).toContain('failed: 0 in 12, 450 in 4');
  });

  it('finds a code in a member that elsewhere holds an HTTP status', async () => {
    const { page } = await diagnoseFiles(
      crowdWith((round) => [
        { msg: 'page served', status: 200 },
        ...Array.from({ length: 3 }, () => ({ msg: 'export ended', status: round < 12 ? 0 : 3 })),
      ]),
    );
    expect(page).toContain('status: 0 in 36, 3 in 12');
  });

  it('reads the status of a known message', async () => {
    const { page } = await diagnoseFiles(
      crowdWith((round) => [{ msg: 'page served', status: round < 12 ? 200 : 503 }]),
    );
    expect(page).toMatch(/4x.*page served status=503/);
  });

  it.each([
    ['a value', { failed: 7 }, 'failed=7'],
    ['a phrase', { reason: 'no space left on device' }, 'no space left on device'],
  ])('shows a known message that comes with %s of failure in another member', async (_, members, shown) => {
    const { page } = await diagnoseFiles(
      crowdWith((round) => [
        { msg: 'job finished' },
        ...(round > 11 ? [{ msg: 'job finished', ...members }] : []),
      ]),
    );
    expect(page).toMatch(new RegExp(`Errors and warnings.*\n.*job finished.*${shown}`));
  });
});

it('names what the failed requests of one among hundreds of services share', {
  timeout: 60_000,
}, async () => {
  const requestOf = (service: number, second: number) => {
    const tenant = `shop-${second % 4}`;
    const status = service === 299 && second >= 60 && tenant === 'shop-1' ? 503 : 200;
    const members = { service: wordOf(service), method: 'GET', path: '/orders', status, tenant };
    return JSON.stringify({ time: timeAt(second), level: 'info', msg: 'served', ...members });
  };
  const lines = Array.from({ length: 160 }, (_, second) =>
    Array.from({ length: 300 }, (_, service) =>
      service === 299 || second % 5 === 0 ? `${requestOf(service, second)}\n` : '',
    ),
  );
  const { page } = await diagnoseFiles({ 'all.jsonl': lines.flat().join('') });
  expect(page).toMatch(new RegExp(`^Requests\\n.*${wordOf(299)}.*shop-1`, 'm'));
});
