import { describe, expect, it } from 'vitest';
import { every, service } from '../../synthetic/write-log.ts';
import { analyseFiles } from './analyse-files.ts';

const sales = service('shop')(every(1, 0, 100, 'info "sold" "orderId":"o-#"'));
const times = (timesOf: (line: number) => number): string =>
  (sales.match(/.*\n/g) ?? []).map((line, i) => line.repeat(timesOf(i))).join('');

describe('records that stand twice', () => {
  it.each([
    ['all', times(() => 2)],
    ['all but those of another logger', times((line) => (line % 5 === 0 ? 1 : 2))],
    [
      'all, newest first',
      `${times(() => 2)
        .trimEnd()
        .split('\n')
        .reverse()
        .join('\n')}\n`,
    ],
  ])('count once where they are %s, and the answer says so', async (_, text) => {
    const { summary, warnings } = await analyseFiles({ 'shop.log': text });
    expect(summary.events).toBe(100);
    expect(warnings?.join()).toContain('shop.log: records appear twice');
  });

  it.each([
    ['those of a time of trouble', times((line) => (line >= 50 && line < 80 ? 2 : 1)), 130],
    ['repeated any number of times', times((line) => 1 + (line % 4)), 250],
    ['a few', times((line) => (line < 4 ? 2 : 0)), 8],
  ])('count twice where they are %s', async (_, text, events) => {
    expect((await analyseFiles({ 'shop.log': text })).summary.events).toBe(events);
  });
});

it('does not take the first and the last time of an event for a record that stands twice', async () => {
  const rows = Array.from(
    { length: 9 },
    (_, i) => `  Normal  Pulled  ${20 - 2 * i}m (x2 over ${21 - 2 * i}m)  kubelet  image ${i}\n`,
  );
  const { summary } = await analyseFiles({
    'pod.txt': `Name:  mill\nNamespace:  shop\nEvents:\n${rows.join('')}`,
  });
  expect(summary.events).toBe(18);
});
