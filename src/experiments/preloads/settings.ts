/**
 * How one variable both loads a preload and tells it all that it needs, so that a parent which passes on only
 * `NODE_OPTIONS`, `PYTHONPATH` or `PATH` loses nothing. The settings are part of the preload's path:
 *
 *     NODE_OPTIONS=--require "HOME/.dsdebug/CODE/../../node.cjs"
 *     PYTHONPATH=HOME/.dsdebug/CODE/../../python
 *     PATH=…:HOME/.dsdebug/CODE
 *
 * `HOME` is the installed folder of the preloads, and `.dsdebug` does not exist. Both runtimes shorten such a path before
 * they open it. So a value that a script has stored names no temporary code, and does nothing once the gate has gone.
 * `python/_dsdebug_start.py` reads the same form. The core and the preload for Node.js share this file.
 */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { dirname } from 'node:path';
import { LANGUAGES, type Language, PYTHON } from './languages.ts';

export interface Settings {
  /** The path of the gate: the socket on which the `dsdebug` process (the core) receives reports. */
  readonly gate: string;
  /** The user who has made the gate's folder. */
  readonly owner: number;
  /** The folder in which launchers are kept. Empty if there is none. */
  readonly launchers: string;
  /** The name of the service that the process belongs to. Empty for the processes of the command. */
  readonly service: string;
}

/** `home` is the installed folder of the preloads, and `code` is the `Settings` in hexadecimal (see `encode`). */
export interface Preload {
  readonly home: string;
  readonly code: string;
}

export type Environment = Readonly<Record<string, string | undefined>>;

/** The path segment that precedes the encoded settings, by which a variable's entry is recognized as `dsdebug`'s. */
export const BEFORE_CODE = '/.dsdebug/';
/**
 * A suffix of the code, which marks an entry that was restored after a parent dropped it. The child's preload removes
 * such an entry again, so the program sees only the value that its parent gave it.
 */
export const PUT_BACK = '+';

const { lstatSync } = fs;

export function encode({ gate, owner, launchers, service }: Settings): string {
  return Buffer.from([gate, owner, launchers, service].join('\0')).toString('hex');
}

export function decode(code: string): Settings {
  const [gate = '', owner, launchers = '', service = ''] = Buffer.from(code, 'hex').toString().split('\0');
  return { gate, owner: Number(owner), launchers, service };
}

export function codesIn(value: string): string[] {
  return value
    .split(BEFORE_CODE)
    .slice(1)
    .map((rest) => rest.split(/[/:]/, 1)[0] ?? '');
}

/**
 * Whether the `dsdebug` that made this code still runs. The gate's folder must exist and have the right owner, because
 * anyone could create a folder of that name afterward.
 */
export function isLive(code: string): boolean {
  const { gate, owner } = decode(code);
  try {
    return [owner, process.geteuid?.()].includes(lstatSync(dirname(gate)).uid);
  } catch (error) {
    // Under `--permission`, only connecting can tell.
    return Reflect.get(Object(error), 'code') === 'ERR_ACCESS_DENIED';
  }
}

export function markOf({ home, code }: Preload): string {
  return home + BEFORE_CODE + code;
}

export function scriptOf(preload: Preload): string {
  return `${markOf(preload)}/../../node.cjs`;
}

/**
 * Adds the preload at the front of a variable's value. The program's own preloads then see the wrapped functions, and
 * the program's `sitecustomize` cannot hide the preload's.
 */
export function withPreload(language: Language, value: string, preload: Preload): string {
  const own = withoutPreload(language, value, preload.home);
  return language.load(`${markOf(preload)}/../..`) + (own && language.separator + own);
}

export function withoutPreload({ load, separator }: Language, value: string, home: string): string {
  return codesIn(value).reduce((rest, code) => {
    const part = load(`${markOf({ home, code })}/../..`);
    return rest === part ? '' : rest.replaceAll(part + separator, '').replaceAll(separator + part, '');
  }, value);
}

/** Whether this value loads a preload that reports to a running core, which may be a nested `dsdebug`. */
export function loadsPreload(language: Language, value: string): boolean {
  return codesIn(language === PYTHON ? (value.split(':', 1)[0] ?? '') : value).some(isLive);
}

/** The variables in which a parent has put a preload back, each with the value that the program was given. */
export function withoutPutBack(env: Environment, { home, code }: Preload): [string, string][] {
  return LANGUAGES.flatMap((language) => {
    const value = env[language.variable] ?? '';
    return codesIn(value).includes(code + PUT_BACK)
      ? [[language.variable, withoutPreload(language, value, home)]]
      : [];
  });
}
