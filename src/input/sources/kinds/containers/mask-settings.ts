/** Masks the credentials in what a container is started with, before it is written to a capture. */

import { elementsOf } from '../../../../common/json.ts';
import { isSecretField, maskFields, maskSecrets } from '../../../../common/safety/mask-secrets.ts';
import { REDACTED } from '../../../../common/safety/secrets/redaction.ts';
import { isSecretName } from '../../../../common/safety/secrets/secret-names.ts';

/** `STRIPE_KEY`, `DB_PASSWORD_PROD`. In log text such names are often harmless, but among settings they seldom are. */
const SECRET_SETTING = /(?:^|[_.-])(?:key|salt)$|password|passwd|secret|(?:^|[_.-])token[_.-]/i;
/** The endings of names that say where a secret is, or how long it lasts: `SECRET_STORE_URL`, `TOKEN_TTL`. */
const ABOUT_SECRET =
  /(?:host|addr|address|port|ur[il]|endpoint|server|service|file|path|dir|name|ttl|timeout|seconds|enabled)s?$/i;
const ASSIGNED_NAME = /^[\w.-]{1,200}(?==)/;

/** The value of a variable, flag or header: none if its name is a secret's, else with its credentials masked. */
export function maskSetting(name: string, value: string): string {
  const isSecret =
    isSecretName(name) ||
    isSecretField(name, value) ||
    (SECRET_SETTING.test(name) && !ABOUT_SECRET.test(name));
  return isSecret && value !== '' ? REDACTED : maskSecrets(value);
}

/** Masks `NAME=value` or `--name=value` as a setting, and anything else as text. */
export function maskAssignment(text: string): string {
  const name = ASSIGNED_NAME.exec(text)?.[0];
  return name === undefined ? maskSecrets(text) : `${name}=${maskSetting(name, text.slice(name.length + 1))}`;
}

/** Masks each word in the context of the others: `["--password", "x"]`. If a mask spans words, one word is returned. */
export function maskCommandLine(words: readonly unknown[]): string[] {
  return elementsOf(maskFields({ words }).words).map((word) => maskAssignment(String(word)));
}
