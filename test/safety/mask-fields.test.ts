import { describe, expect, it } from 'vitest';
import { maskFields } from '../../src/safety/mask-fields.ts';
import { withMasks, withSecrets } from './secret-samples.ts';

describe('maskFields', () => {
  it.each([
    '{"db":{"password":"«x»","host":"db1"}}',
    '{"password":["«x»","«y»"]}',
    '{"env":[{"value":"«x»","name":"DB_PASS"},{"name":"DB_HOST","value":"db1"}]}',
    '{"key":"db.password","value":{"stringValue":"«x»"}}',
    '{"args":["redis-cli","-a","«swordfish»","ping"]}',
    '{"args":["ssh","-p","22"],"token":33,"pass":3,"auth":"ok","password":null}',
    '{"secret":{"name":"db-credentials","optional":true}}',
  ])('masks exactly the secrets of %s', (json) => {
    expect(JSON.stringify(maskFields(JSON.parse(withSecrets(json))))).toBe(withMasks(json));
  });

  it('masks a number under the name of a password', () => {
    expect(maskFields({ password: 482913, port: 5432 })).toEqual({ password: '[REDACTED]', port: 5432 });
  });

  it('survives any depth', () => {
    const deep = JSON.parse(`${'{"a":'.repeat(20_000)}1${'}'.repeat(20_000)}`);
    expect(JSON.stringify(maskFields(deep))).toContain('[REDACTED]');
  });
});
