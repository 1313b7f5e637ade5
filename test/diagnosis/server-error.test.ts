import { expect, it } from 'vitest';
import { quotesServerError } from '../../src/diagnosis/server-error.ts';

it.each(['got 503 from shop', '"statusCode":504,', 'status=500', '"GET / HTTP/1.1" 502 17'])(
  'finds a status in %s',
  (text) => {
    expect(quotesServerError({ text })).toBe(true);
  },
);

it.each(['13#13: *503 upstream timed out', 'sshd[503]: lost', 'main.go:503 lost', 'gave up after 500 ms'])(
  'finds none in %s',
  (text) => {
    expect(quotesServerError({ text })).toBe(false);
  },
);
