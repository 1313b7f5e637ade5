/**
 * Resolves paths and classifies them by the policy that dsdebug sends. A file is shared if operations on it are to be
 * reported. Code belongs to the user's project, a library, or a tool such as a test runner. The policy's folder rules
 * start with `+` to include a folder or `-` to exclude it, and the first match wins.
 */

import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isUint8Array } from 'node:util/types';
import type { Policy } from '../protocol.ts';
import { field } from './wrap.ts';

/** A test may replace `process.cwd`, or count its calls. */
const { cwd } = process;
const { native: realpath } = fs.realpathSync;
const { statSync } = fs;
const home = `${absolute('.') ?? ''}/`;
let policy: Policy = { folders: [], packages: [], tools: [] };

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

/**
 * The real working folder, or undefined if it was removed. Unlike `process.cwd`, this follows a folder that was
 * renamed.
 */
export function workingFolder(): string | undefined {
  return realPathOf('.');
}

export function realPathOf(path: string): string | undefined {
  try {
    return realpath(path);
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

/**
 * Returns a function that later gives the path of the folder that is the working folder now, even after a rename if
 * the program is still in it.
 */
export function keepFolder(): () => string {
  const identity = (): number | undefined => statSync('.', { throwIfNoEntry: false })?.ino;
  const [folder = absolute('.') ?? '', before] = [workingFolder(), identity()];
  return () => (absolute('.') === folder && identity() === before && workingFolder()) || folder;
}

export function setPolicy(given: Policy): void {
  policy = given;
}

/** Whether operations on this file are to be reported. */
export function isShared(path: string): boolean {
  return ruleOf(path)[0] === '+' && inPackages(path) === undefined;
}

export function ownerOfCode(file: string): 'project' | 'library' | 'tool' {
  const name = inPackages(file);
  if (name === undefined) return 'project';
  return policy.tools.some((tool) => name.startsWith(tool)) ? 'tool' : 'library';
}

function ruleOf(path: string): string {
  return policy.folders.find((rule) => `${path}/`.startsWith(rule.slice(1))) ?? '+/';
}

/** The rest of a path after its last package folder, such as `node_modules`. Undefined if there is none. */
function inPackages(path: string): string | undefined {
  const rest = `${path}/`.slice(ruleOf(path).length - 2);
  const folder = policy.packages.find((name) => rest.includes(name));
  return folder && rest.slice(rest.lastIndexOf(folder) + folder.length);
}
