/**
 * Learns the secrets that are known before a program runs, from its variables, `.env` files and command, so that
 * recordings can mask them. To spare a word is to exempt it from masking: a password `postgres` must not hide every
 * mention of the user `postgres`.
 */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, isAbsolute, join } from 'node:path';
import { parseEnv } from 'node:util';
import { MIB } from '#common/quantity';
import { isSecretField } from '#common/safety/mask-secrets';
import { maskSetting } from '#common/safety/mask-settings';
import { looksChosen, looksOpaque } from '#common/safety/secrets/cued-values';
import { REDACTED } from '#common/safety/secrets/redaction';
import { isSecretName } from '#common/safety/secrets/secret-names';
import { runSecrets } from '../events/run-secrets.ts';
import { orUndefined } from '../machine/or-undefined.ts';

/** A variable that holds the name of a user or a database: `PGUSER`, `POSTGRES_DB`. */
const OF_NAME = /(?:USER(?:_?NAME)?|LOGNAME|DATABASE(?:_NAME)?|(?:^|_)DB(?:_?NAME)?)$/i;
const MAX_ENV_BYTES = MIB;
const WORD = /^[\w.-]{1,64}$/;
/** A line of a longer value that is a secret by itself, unlike `-----END KEY-----` or a member of JSON. */
const KEY_LINE = /^[\w+/=.-]{8,200}$/;

export function learnVariables(variables: Readonly<Record<string, string | undefined>>): void {
  const secrets = runSecrets();
  for (const [name, value = ''] of Object.entries(variables)) {
    const masked = maskSetting(name, value);
    if (OF_NAME.test(name) && masked === value) secrets.spare(value);
    const url = value.includes('@') ? URL.parse(value) : null;
    for (const part of url ? [url.username, url.hostname, url.pathname.slice(1)] : []) secrets.spare(part);
    if (masked === value || namesFile(value)) continue;
    secrets.learnFrom(value, true);
    if (masked !== REDACTED) continue;
    if (isSecretName(name) || isSecretField(name, value)) secrets.learn(value, 'named', true);
    // `APP_KEY` holds a secret, and `ROUTING_KEY` does not.
    else if (looksChosen(value) || looksOpaque(value)) secrets.learn(value, 'near', true);
    for (const line of value.split(/\r?\n/))
      if (KEY_LINE.test(line) && line !== value) secrets.learn(line, 'named', true);
  }
}

/** Whether a value is the path of a file, or the name of a program or of something in the working folder. */
function namesFile(value: string): boolean {
  if (isAbsolute(value) || value.startsWith('./')) return existsSync(value);
  if (!WORD.test(value) || looksOpaque(value)) return false;
  const folders = [process.cwd(), ...(process.env.PATH ?? '').split(delimiter)];
  const exists = folders.some((folder) => existsSync(join(folder, value)));
  if (exists) runSecrets().spare(value);
  return exists;
}

/** @param command a program with its arguments, or a line for the shell */
export function learnCommand(command: readonly string[]): void {
  for (const text of [JSON.stringify(command), ...command]) runSecrets().learnFrom(text, true);
}

/** Learns the secrets of this process's environment, and spares the names of its folders. */
export function learnSurroundings(): void {
  for (const name of [process.cwd(), homedir(), tmpdir()].flatMap((path) => path.split(/[\\/]/)))
    runSecrets().spare(name);
  learnVariables(process.env);
  learnEnvFiles(process.cwd());
}

/** Learns the variables of the files that a program in this folder may load, such as `.env.test`. */
export function learnEnvFiles(folder: string): void {
  for (const name of orUndefined(() => readdirSync(folder)) ?? []) {
    if (!name.startsWith('.env') && !name.endsWith('.env')) continue;
    const path = join(folder, name);
    // A virtual environment may have such a name, and so may a pipe that gives its content only once.
    const status = orUndefined(() => statSync(path));
    if (status?.isFile() && status.size <= MAX_ENV_BYTES)
      learnVariables(parseEnv(orUndefined(() => readFileSync(path, 'utf8')) ?? ''));
  }
}
