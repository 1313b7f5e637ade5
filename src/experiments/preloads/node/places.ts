/** Tells from a path whose file it is. */

import { Buffer } from 'node:buffer';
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
const home = `${absolute('.') ?? ''}/`;

/** The absolute path that an argument of `node:fs` names, if it names one. */
export function absolute(name: unknown): string | undefined {
  try {
    if (isUint8Array(name)) return absolute(Buffer.from(name).toString());
    if (field(name, 'protocol') === 'file:') return absolute(fileURLToPath(name as URL));
    if (typeof name !== 'string' || name === '') return undefined;
    return isAbsolute(name) ? resolve(name) : resolve(cwd(), name);
  } catch {
    // The URL is invalid, or the working folder was removed.
    return undefined;
  }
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
