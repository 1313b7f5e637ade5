import { expect, it, onTestFinished, vi } from 'vitest';
import { matcherOf, recordOf } from './signals-fixture.ts';

const matcher = matcherOf({ failure: ['out of memory'] });

it.each([
  'the worker may run out of memory',
  'If the heap is small, the worker runs out of memory',
  'spilling to avoid running out of memory',
  'job failed. Please see that it does not run out of memory',
  'job failed. This could be due to: a wrong port. Or it ran out of memory',
  'job failed. Possible reasons:\n1. wrong port,\n   or host\n2. out of memory',
  'job failed\nThis can happen because\n- it ran out of memory',
  'the option is deprecated. Workers that are out of memory now exit',
  'store.exit_on_oom:true\t- Exit once out of memory',
  'usage:\n  --dump-path string   Written once out of memory',
  'loaded config={"on": "out of memory"}',
])('finds no event in %j', (text) => {
  expect(matcher.match(recordOf(text))).toEqual([]);
});

it.each([
  'out of memory. Please raise the limit',
  'out of memory. This can happen because the heap is small',
  'could not sort because the worker ran out of memory',
  'failed to check if the table exists: out of memory',
  'results may be incomplete, the worker ran out of memory',
  'May 3 worker out of memory',
  '{"msg":"job failed, this can happen under load","reason":"out of memory"}',
  'job failed. Possible reasons:\n- wrong port\nCaused by: out of memory',
  '2 errors occurred:\n* out of memory',
  'deprecated-api: out of memory',
  '{"config":{"heap":1},"msg":"out of memory"}',
])('finds the event in %j', (text) => {
  expect(matcher.match(recordOf(text))).toHaveLength(1);
});

it('searches a line for its asides once, however many phrases it has', () => {
  const record = recordOf(JSON.stringify(Array(500).fill({ title: 'out of memory' })));
  const { exec } = RegExp.prototype;
  let searchedChars = 0;
  const spy = vi.spyOn(RegExp.prototype, 'exec').mockImplementation(function (this: RegExp, text) {
    if (!this.sticky) searchedChars += text.length;
    return exec.call(this, text);
  });
  onTestFinished(() => spy.mockRestore());
  const matches = matcher.match(record);
  const searched = searchedChars;
  expect(matches).toHaveLength(1);
  expect(searched).toBeLessThan(50 * record.raw.length);
});
