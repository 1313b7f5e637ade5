/** Tells from a path whose file it is. */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isUint8Array } from 'node:util/types';
import { field } from './wrap.ts';

const PACKAGES = '/node_modules/';
const SYSTEM =
  /^\/(?:proc|sys|dev(?!\/shm\/)|etc|s?bin|lib(?:64)?|System|Library|nix\/store|usr\/(?:local\/)?(?:s?bin|lib(?:64|exec)?|share|include))\//;
/** Test runners, and what compiles or measures code for them. */
const TOOL =
  /^(?:@(?:vitest|jest|babel|swc|swc-node|istanbuljs|cspotcode|tapjs)\/|(?:jest|istanbul|babel)-|(?:vitest|vite|vite-node|tinypool|jest|mocha|ava|tap|c8|nyc|tsx|ts-node|ts-jest|jiti|esbuild|rolldown|pirates|source-map-support|v8-compile-cache)\/)/;

/** A test may replace `process.cwd`, or count its calls. */
const { cwd } = process;
const { native: realpath } = fs.realpathSync;
const { statSync } = fs;
const home = `${absolute('.') ?? ''}/`;

/** The absolute path that an argument of `node:fs` names, if it names one. */
export function absolute(name: unknown): string | undefined {
  try {
    if (isUint8Array(name)) return absolute(Buffer.from(name).toString());
    if (field(name, 'protocol') === 'file:') return absolute(fileURLToPath(name as URL));
    if (typeof name !== 'string' || name === '' || name.includes('\0')) return undefined;
    return isAbsolute(name) ? resolve(name) : resolve(cwd(), name);
  } catch {
    // The URL is invalid, or the working folder was removed.
    return undefined;
  }
}

/** Undefined if it was removed. Unlike `process.cwd`, it follows a folder that was renamed. */
export function workingFolder(): string | undefined {
  try {
    return realpath('.');
  } catch {
    return undefined;
  }
}

/** Whether the working folder is the one in which the thread began. */
export function isAtHome(): boolean {
  try {
    return `${cwd()}/` === home;
  } catch {
    return false;
  }
}

/** Returns a function that tells where the present working folder is by then. */
export function keepFolder(): () => string {
  const identity = (): number | undefined => statSync('.', { throwIfNoEntry: false })?.ino;
  const [folder = absolute('.') ?? '', before] = [workingFolder(), identity()];
  return () => (absolute('.') === folder && identity() === before && workingFolder()) || folder;
}

/** Whether a race can be about this file. The working folder counts wherever it lies. */
export function isShared(path: string): boolean {
  const rest = belowHome(`${path}/`);
  if (rest !== undefined) return !rest.includes(PACKAGES);
  return !(`${path}/`.includes(PACKAGES) || SYSTEM.test(`${path}/`) || path === process.execPath);
}

export function ownerOfCode(file: string): 'project' | 'library' | 'tool' {
  const path = belowHome(file) ?? file;
  const at = path.lastIndexOf(PACKAGES);
  if (at < 0) return 'project';
  return TOOL.test(path.slice(at + PACKAGES.length)) ? 'tool' : 'library';
}

function belowHome(path: string): string | undefined {
  return home !== '//' && home !== '/' && path.startsWith(home) ? path.slice(home.length - 1) : undefined;
}
