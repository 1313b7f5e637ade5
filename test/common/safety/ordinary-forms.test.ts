import { expect, it } from 'vitest';
import { isSecretField, maskSecrets } from '#common/safety/mask-secrets';
import { ORDINARY_SECRETS, ORDINARY_TEXTS } from './ordinary-samples.ts';
import { withMasks, withSecrets } from './secret-samples.ts';

it.each(ORDINARY_SECRETS)('masks %j', (sample) => {
  expect(maskSecrets(withSecrets(sample))).toBe(withMasks(sample));
  expect(maskSecrets(withMasks(sample))).toBe(withMasks(sample));
});

it.each(ORDINARY_TEXTS)('keeps %j', (text) => {
  expect(maskSecrets(text)).toBe(text);
});

it.each([
  ['STRIPE_KEY', true],
  ['http.session_id', true],
  ['cache_key', false],
  ['request_id', false],
])('judges a random value in the field %s: %s', (name, isSecret) => {
  expect(isSecretField(name, 'Zq7vKp2mXw9Lr4TnB8')).toBe(isSecret);
});
