import { describe, expect, it } from 'vitest';
import { isSecretField, maskFields, maskSecrets } from '#common/safety/mask-secrets';
import { SecretPairs } from '#common/safety/secrets/secret-names';
import { INDIRECT_NEAR_MISSES, INDIRECT_SECRETS } from './indirect-samples.ts';
import { withMasks, withSecrets } from './secret-samples.ts';

/** As a log is read and then quoted. */
function maskLineByLine(text: string): string {
  const pairs = new SecretPairs();
  return text
    .split('\n')
    .map((line) => maskSecrets(pairs.mask(line)))
    .join('\n');
}

describe.each([maskSecrets, maskLineByLine])('%o', (mask) => {
  it.each(INDIRECT_SECRETS)('masks %j', (sample) => {
    expect(mask(withSecrets(sample))).toBe(withMasks(sample));
    expect(mask(withMasks(sample))).toBe(withMasks(sample));
  });

  it.each(INDIRECT_NEAR_MISSES)('keeps %j', (text) => {
    expect(mask(text)).toBe(text);
  });
});

it('masks the values of a parsed object under the name of a secret, but not what describes them', () => {
  const usage = { tokens: { input: 15120 } };
  expect(maskFields({ secrets: { db: { name: 'shop', old: ['swordfish', 73920184] } }, usage })).toEqual({
    secrets: { db: { name: 'shop', old: ['[REDACTED]', '[REDACTED]'] } },
    usage,
  });
});

it.each([
  ['secrets.stripe', true],
  ['app.credentials.value', true],
  ['api_keys.0', true],
  ['credentials.user', false],
  ['password.encoder', false],
])('judges a word in the field %s: %s', (name, isSecret) => {
  expect(isSecretField(name, 'swordfish')).toBe(isSecret);
});
