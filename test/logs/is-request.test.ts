import { expect, it } from 'vitest';
import { isRequest } from '../../src/logs/is-request.ts';

it.each(['10.0.0.9 - - "GET /cart HTTP/1.1" 200', 'TCP_MISS/200 14019 GET http://www/68.txt'])(
  'takes %s for a request',
  (text) => {
    expect(isRequest({ text })).toBe(true);
  },
);

it.each(['TARGET /srv/data is mounted', 'GET requests are cached'])('does not take %s for one', (text) => {
  expect(isRequest({ text })).toBe(false);
});

it.each([
  ['2001:db8::9 - - [15/Jan/2024 10:30:45] code 400, message Bad request syntax', true],
  ['2024-01-15 10:30:45,123 - INFO [main] closed for today', false],
])('knows a request that could not be read by the caller at its head: %s', (text, is) => {
  expect(isRequest({ text })).toBe(is);
});
