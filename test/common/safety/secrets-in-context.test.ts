import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { maskFields, maskSecrets } from '#common/safety/mask-secrets';
import { readResourceAttributes } from '#telemetry/spans/readers/span-annotations';
import { writeFiles } from '../../analysis/state/compare-files.ts';
import { runCommand } from '../../app/run-command.ts';
import { withMasks, withSecrets } from './secret-samples.ts';

const WORD = 'madeUpWord1';
const ENCODED = btoa(WORD);
const CARD = '4111111111111111';
const SECRET = { apiVersion: 'v1', data: { stripe: ENCODED }, kind: 'Secret', metadata: { name: 'shop' } };
const CONFIG = { apiVersion: 'v1', data: { level: 'info' }, kind: 'ConfigMap' };
const LEAK = new RegExp(`madeUp|${btoa('madeUp')}|${CARD}`);

describe('secrets that only their context reveals', () => {
  it.each([
    `card=«${CARD}» order=${CARD}`,
    `invalid card «${CARD}».`,
    'charging «378282246310005» failed',
    'got «5555-5555-5555-4444» and «3782 822463 10005»',
    'got «4111 1111 1111 1111» 12/29 cvv=«123»',
    '{"creditCardNumber":"«4111111111111112»"}',
    `{"card":{"brand":"x","number":"«${CARD}»"}}`,
    `{"key":"payment.pan","value":{"stringValue":"«${CARD}»"}}`,
    '["user","app","password","«swordfish»","n","1"]',
    `[('api_key', '«${WORD}»'), (b'password', b'«${WORD}»')]`,
    `"HSET" "u:1" "password" "«${WORD}»"`,
    `1) "password"\n2) "«${WORD}»"`,
    `args=[hset u password «${WORD}»]`,
    `- DB_PASSWORD\n- «${WORD}»\n`,
    '["Cookie","«sid=abc»"]',
    `[{"value":"«${WORD}»","name":"DB_PASS"},{"value":"db","name":"DB_HOST"}]`,
    `{"value":{"bytesValue":"«${ENCODED}»"},"key":"db.password"}`,
    `{"key":"api_key","value":{"arrayValue":{"values":[{"stringValue":"«${WORD}»"}]}}}`,
    `{"key":"${btoa('/db/password')}","mod_revision":4,"value":"«${ENCODED}»"}`,
    `[{"stringValue":"password"},{"stringValue":"«${WORD}»"}]`,
    `tls.key=«${ENCODED}» --tls.key=/etc/tls/server.pem`,
    `password_b64=«${ENCODED}»`,
    `url=«${btoa(`pg://app:${WORD}@db`)}» twice=«${btoa(btoa(`password=${WORD}`))}»`,
    '{"kind":"Secret","stringData":{"a":"«x y»","b":"«z»"},"type":"Opaque"}',
    `{"apiVersion":"v1","data":{"a":"«${ENCODED}»"`,
    `map[apiVersion:v1 data:map[a:«${ENCODED}» b:«MTA=»] kind:Secret]`,
    '&Secret{Data:map[string][]byte{a: «[109 97]»,b: «[1 2]»,},Type:Opaque}',
    'kind: Secret\nstringData:\n  a: «x y»\n  b: |\n    «k: v»\ntype: Opaque\n---\nkind: ConfigMap\ndata:\n  a: MTA=',
  ])('are masked in %j', (text) => {
    expect(maskSecrets(withSecrets(text))).toBe(withMasks(text));
    expect(maskSecrets(withMasks(text))).toBe(withMasks(text));
  });

  it.each([
    CARD,
    `applied ${CARD} on n1`,
    ...['id', 'card_id', 'spanId', 'offset', 'ts', 'shard', 'discarded'].map(
      (name) => `payment card declined ${name}=${CARD}`,
    ),
    `payment consumer at offset ${CARD}`,
    `payment-service INFO committed ${CARD} to the log`,
    'card 1798906490123 1798906490123456 1798906490123456789',
    `payment took 0.${CARD}`,
    'card 4111111111111112',
    'card 00000000-4111-1111-1111-111100000000',
    'sizes 4096 4111 1111 1111 1111',
    '["username","password","email","api_key","created_at"]',
    '["pass","fail","token","33","secret","configmap"]',
    '{"grant":"password","user1":"x"}',
    '[loading secret db-1 failed]',
    '{"name":"password","rule":{"value":"short"}}',
    `cursor=${btoa('page 2 of the list of users')}`,
    'auth=auth-service:8080',
    '{"msg":"secret rotated","data":{"name":"shop","n":"1"}}',
  ])('are not seen in %j', (text) => expect(maskSecrets(text)).toBe(text));

  it.each([
    dump,
    (list) => dump(list, { seqNoIndent: true }),
    JSON.stringify,
    (list) => JSON.stringify(list, null, 2),
    (list) => JSON.stringify({ log: dump(list) }),
    (list) => JSON.stringify({ log: JSON.stringify(list) }),
  ])('are told from a ConfigMap in one list (%#)', (write) => {
    const text = write({ apiVersion: 'v1', items: [CONFIG, SECRET, CONFIG, SECRET], kind: 'List' });
    expect(maskSecrets(text)).toBe(text.replaceAll(ENCODED, '[REDACTED]'));
  });

  it('are masked in the attributes of spans', () => {
    const attributes = { args: ['password', WORD], 'card.number': CARD, 'order.id': CARD };
    const values = readResourceAttributes({ resource: { attributes } }, {}).map(([, value]) => value);
    expect(values).toEqual(['password', '[REDACTED]', '[REDACTED]', CARD]);
  });

  const OBJECTS = [
    SECRET,
    { hash: ['password', WORD] },
    { env: [{ value: WORD, name: 'DB_PASSWORD' }] },
    { card: { number: Number(CARD) } },
  ];

  it.each(OBJECTS)('are masked in the fields of %j', (object) => {
    expect(JSON.stringify(maskFields(object))).not.toMatch(LEAK);
  });

  it.each(OBJECTS)('reach no answer, report or memory from %j', async (object) => {
    const time = (second) => new Date(Date.UTC(2026, 10, 2, 10, 0, second)).toISOString();
    const routine = Array.from({ length: 200 }, (_, i) => `${time(i)} INFO served\n`).join('');
    const cwd = writeFiles({
      'logs/json.log':
        routine + JSON.stringify({ time: time(200), level: 'error', msg: 'sync failed', object }),
      'logs/text.log': `${routine}${time(200)} ERROR apply failed: ${JSON.stringify(object)}`,
      'logs/yaml.log': `${routine}${time(200)} ERROR load failed:\n${object.card || object.env ? '' : dump(object)}`,
    });
    const env = { DSDEBUG_DB: join(cwd, 'memory.db') };
    for (const args of [
      ['analyze', '--logs', 'logs', '--detail', 'full', '--report', 'report.md'],
      ['query', '--logs', 'logs', '--levels', 'error'],
      ['query', '--logs', 'logs', '--levels', 'error', '--format', 'lines'],
      [
        'query',
        '--logs',
        'logs',
        '--levels',
        'error',
        '--fields',
        'object,object.data,object.data.stripe,object.card,object.card.number,object.hash,object.hash.1,object.env,object.env.0.value',
      ],
      ['query', '--logs', 'logs', '--group-by', 'template'],
      ['query', '--logs', 'logs', '--group-by', 'field:object.data.stripe'],
      ['query', '--logs', 'logs', '--group-by', 'field:object.card.number'],
      ['memory', 'create', '--type', 'episodic', '--content', JSON.stringify(object)],
      ['memory', 'create', '--type', 'episodic', '--content', `Found:\n${dump(object)}`],
    ]) {
      const { status, stdout, stderr } = await runCommand(args, { cwd, env });
      expect(status, stderr).toBe(0);
      expect.soft(stdout, args.join(' ')).not.toMatch(LEAK);
    }
    const stored = readFileSync(env.DSDEBUG_DB, 'latin1');
    expect(stored).toContain('[REDACTED]');
    expect(LEAK.test(stored)).toBe(false);
    expect(readFileSync(join(cwd, 'report.md'), 'utf8')).not.toMatch(LEAK);
  });
});
