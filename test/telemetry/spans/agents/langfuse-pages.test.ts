import { expect, it } from 'vitest';
import { ask, at } from './fixtures.ts';

const numbered = (page: number, totalPages: number) => ({ page, totalPages });

it.each([
  [[numbered(1, 8)], /1 of the 8 pages/],
  [[numbered(3, 3), numbered(1, 3)], /2 of the 3 pages/],
  [[{ cursor: 'abc' }], /not the last page/],
  [[numbered(1, 1)], undefined],
  [[numbered(1, 2), numbered(2, 2)], undefined],
  [[{ cursor: 'abc' }, { cursor: null }], undefined],
])('the pages %j give the warning %s', async (metas, warning) => {
  const pages = metas.map((meta, i) => {
    const times = { startTime: at(i), endTime: at(i + 1) };
    const data = [{ id: `g${i}`, traceId: 't', type: 'GENERATION', parentObservationId: null, ...times }];
    return [`page-${i}.json`, JSON.stringify({ data, meta })];
  });
  const { warnings = [], verdict } = await ask('analyze_logs', Object.fromEntries(pages));
  expect(warnings).toEqual(warning ? [expect.stringMatching(warning)] : []);
  expect(verdict).toMatch(warning ? /^Partial result/ : /^No failure/);
});
