import { describe, expect, it } from 'vitest';
import { compare, compareFiles, outline } from './compare-files.ts';

const pair = (a, b) => compareFiles({ 'a.txt': a, 'b.txt': b });
const shown = ({ differences = [] }) =>
  differences.map(({ path, values }) => [path, ...values.map(({ value }) => value)]);
const range = (entries) => ({
  header: { revision: 2 },
  kvs: entries.map(([key, value]) => ({ key: btoa(key), mod_revision: 2, value: btoa(value) })),
});

describe('the output of clients', () => {
  it.each([
    ['owner\nw7\nnote\n\n', 'owner', 'w7'],
    ['job:1\nw7\njob:2\nw1\n', 'job:1', 'w7'],
    ['node\nw7\ntries\n1\n', 'node', 'w7'],
    ['Warning: Using a password with -a is unsafe.\nowner\nw7\n', 'owner', 'w7'],
    ['owner w7\nnote \n', 'owner', 'w7'],
    ['1) "note"\n2) "\\xc3\\xa9 \\"7\\""\n', 'note', 'é "7"'],
    ['"note","a,\\"7\\"","gone",NULL\n', 'note', 'a,"7"'],
    ['1# "owner" => "w7"\n2# "n" => (integer) 1\n', 'owner', 'w7'],
    ['1# "job" => \n   1# "owner" => "w7"\n2# "n" => (nil)\n', 'job.owner', 'w7'],
    ['1) 1) "1-1"\n   2) 1) "a"\n      2) "1"\n2) (integer) 7\n', '[1]', 7],
    ['user:7\nuser:1\n', '$', '["user:7","user:1"]'],
    ['7\n', '$', '["7"]'],
    ['/cfg\na: 1\nb: 7\n/empty\n\n/path\n/var/x\n', '/cfg', 'a: 1↵b: 7'],
    [
      '"ClusterID" : 1\n"Key" : "/x"\n"Value" : "w7"\n"Key" : "/y"\n"Value" : ""\n"Count" : 2\n',
      'kvs[Key=/x].Value',
      'w7',
    ],
    ['[{"Endpoint":"h7:1","HashKV":{"header":{"member_id":7},"hash":7}}]', 'hash', 7],
    [
      '+----------+------+\n| ENDPOINT | HASH |\n+----------+------+\n| h7:1     |    7 |\n+----------+------+\n',
      'HASH',
      7,
    ],
    ['3|w7\n', '[0].column_2', 'w7'],
    [' count \n-------\n     7\n(1 row)\n', '[0].count', 7],
    ['+---+\n| n |\n+---+\n| 7 |\n+---+\n1 row in set (0.00 sec)\n', '[0].n', 7],
    ['-[ RECORD 1 ]\nid | 1\nv  | a|7\n-[ RECORD 2 ]\nid | 2\nv  | \n', '[id=1].v', 'a|7'],
    ['*************************** 1. row ***************************\nid: 1\n v: 7\n', '[id=1].v', 7],
  ])('is read: %j', async (text, path, value) => {
    expect(shown(await pair(text, text.replaceAll('7', '8')))).toEqual([[path, value, expect.anything()]]);
    expect((await pair(text, text.replaceAll('\n', '\r\n'))).verdict).toBe('equal');
  });

  it.each(['\n', '(empty array)\n'])('may be the empty reply %j', async (empty) => {
    expect(outline(await pair(empty, 'owner\nw1\n'))).toEqual(['owner unknown']);
  });

  it.each(['red\ngreen\nblue\n', 'red\nblue\ngreen\npink\n'])(
    'is a plain list if any file is: %j',
    async (other) => {
      expect(outline(await pair('red\ngreen\nblue\npink\n', other))).toEqual(['$ unknown']);
    },
  );

  it('is a list of keys, even if most files look like key:value text', async () => {
    const keys = 'user:1\ncart:2\n';
    expect((await compareFiles({ a: keys, b: keys, c: `${keys}user:2\n` })).groups).toEqual([
      ['a', 'b'],
      ['c'],
    ]);
  });

  it('shows the members that a set in another order lacks', async () => {
    const members = Array.from({ length: 30 }, (_, i) => `m${i}`);
    expect(shown(await pair(members.join('\n'), members.toSpliced(9, 2).reverse().join('\n')))).toEqual([
      ['$', '["m10","m9"]', '[]'],
    ]);
  });

  it.each([
    'Error: context deadline exceeded\n',
    'NOAUTH Authentication required.\n\n',
    '(error) ERR no such key\n',
  ])('is no state if it is %j', async (text) => {
    await expect(pair(text, text)).rejects.toThrow('holds an error message');
  });

  it('is decoded from base64, unless it is binary or was decoded before', async () => {
    const answer = await compare(
      [1, 2].map((n) =>
        range([
          ['/owner', `w${n}`],
          ['/blob', `\0${n}`],
        ]),
      ),
    );
    expect(shown(answer)).toEqual([
      ['kvs[key=/owner].value', 'w1', 'w2'],
      ['kvs[key=/blob].value', 'base64:ADE=', 'base64:ADI='],
    ]);
    const decoded = await compare(
      ['blue', 'pink'].map((value) => [{ key: '/color', mod_revision: 1, value }]),
    );
    expect(shown(decoded)).toEqual([['[key=/color].value', 'blue', 'pink']]);
  });
});

describe('secrets by position', () => {
  const secretOf = (value) => ({ data: { stripe: btoa(value) }, kind: 'Secret', metadata: { name: 'x' } });

  it.each([
    secretOf,
    (value) => ({ kind: 'Secret', stringData: { stripe: value } }),
    (value) => ({ kind: 'List', items: value.endsWith('1') ? [secretOf(value)] : [] }),
    (value) => ({ kind: 'SecretList', items: [{ data: { stripe: value } }] }),
    (value) => ({ annotations: { applied: JSON.stringify(secretOf(value)) } }),
    (value) => range([['/db/password', value]]),
    (value) => range([['/db/url', `pg://app:${value}@db`]]),
    (value) => range([['/registry/secrets/shop/db', `\0\0\0${value}`]]),
    (value) => [{ Key: 'db/password', Flags: 0, Value: btoa(value) }],
    (value) => [{ id: 1, name: 'smtp_password', value, n: value.at(-1) }],
    (value) => ({ hash: [...'abcdefghij', 'password', value] }),
    (value) => ({ hash: [...'abcdefghij', 'password', value, ...(value.endsWith('1') ? 'k' : '')] }),
    (value) => `0\npassword\n${value}\nx\n`,
    (value) => `user,password,2024\nann,${value},5\n`,
    (value) => `1,password,${value}\n2,pool,4\n`,
    (value) => `password,${value}\nmode,fast\n`,
  ])('are compared but not shown (%#)', async (snapshot) => {
    const answer = JSON.stringify(await pair(snapshot('madeUpWord1'), snapshot('madeUpWord2')));
    expect(answer).toContain('[REDACTED]');
    expect(answer).not.toMatch(new RegExp(`madeUp|${btoa('madeUp')}`));
  });

  it('include card numbers, but not ids or the data of a ConfigMap', async () => {
    const answer = await compare(
      [4111111111111111, 4012888888881881].map((n) => ({
        kind: 'ConfigMap',
        card: { number: n },
        data: { id: n },
      })),
    );
    expect(shown(answer)).toEqual([
      ['card.number', '[REDACTED]', '[REDACTED]'],
      ['data.id', 4111111111111111, 4012888888881881],
    ]);
  });
});
