import { expect, it } from 'vitest';
import { finalOrigins } from '../../src/analysis/final-origins.ts';
import { scanLines } from '../scan/scan-lines.ts';

it('names all streams of a file that wrote a template, and no other', () => {
  const lines = ['db1 db: session opened', 'db2 db: session opened', 'db3 db: checkpoint is complete'];
  const { scan } = scanLines(
    lines.map((line) => `Mar  1 10:00:00 ${line}`),
    false,
  );
  const nodes = [...finalOrigins(scan).values()].map(({ streams }) =>
    [...streams].map((key) => key.slice(-3)),
  );
  expect(nodes).toEqual([['db1', 'db2'], ['db3']]);
});
