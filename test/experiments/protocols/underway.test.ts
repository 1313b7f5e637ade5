import { describe, expect, it } from 'vitest';
import { dissect } from '#experiments/protocols/dissect';

const bytes = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part, 'latin1')));
const ofPostgres = (type, text) => bytes(type, [0, 0, 0, text.length + 4], text);
const ofMysql = (sequence, text) => bytes([text.length, 0, 0, sequence], text);

describe.each([
  [
    'PostgreSQL',
    ofPostgres('p', 'proof\0'),
    ofPostgres('Q', 'DELETE FROM stock\0'),
    bytes(ofPostgres('C', 'DELETE 1\0'), ofPostgres('Z', 'I')),
    'DELETE 1',
  ],
  [
    'MySQL',
    ofMysql(3, 'proof\0'),
    ofMysql(0, '\x03DELETE FROM stock'),
    ofMysql(1, '\0\x01\0\x02\0\0\0'),
    'OK 1 row affected',
  ],
  [
    'MySQL with attributes',
    ofMysql(3, 'proof\0'),
    ofMysql(0, '\x03\0\x01DELETE FROM stock'),
    ofMysql(1, '\0\x01\0\x02\0\0\0'),
    'OK 1 row affected',
  ],
])('a connection to %s', (_name, login, query, reply, words) => {
  it.each(['after', 'during'])('is decoded if it is first seen %s its login', (when) => {
    const dissector = dissect(true);
    if (when === 'during') for (const side of ['client', 'server'] as const) dissector.read(side, login);
    const [request] = dissector.read('client', query);
    expect(request).toMatchObject({ words: 'DELETE FROM stock', operation: 'DELETE' });
    expect(dissector.read('server', reply)).toMatchObject([{ words, request }]);
  });
});
