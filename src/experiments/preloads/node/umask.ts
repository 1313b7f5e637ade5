/**
 * If the program changes its umask while a fault holds (delays) a file operation, gives the files and folders that
 * the operation creates the mode that they would have had without the delay.
 */

import fs from 'node:fs';
import { dirname } from 'node:path';
import { unwatched } from './unwatched.ts';
import { after, field, isObject } from './wrap.ts';

const { chmodSync, existsSync } = fs;
/** The held operations during which the mask has not changed yet. */
const unchanged = new Set<{ mask?: number }>();

export function watchUmask(): void {
  after(process, 'umask', (previous, _self, [mask]) => {
    if (mask === undefined) return;
    for (const held of unchanged) held.mask = Number(previous);
    unchanged.clear();
  });
}

/**
 * To be called when a hold begins. Call the returned function with the path before the work, and its result after
 * the work.
 * @param options the argument that is the mode, or has it
 */
export function keepUmask(name: string, options: unknown): (path: string) => () => void {
  const held: { mask?: number } = {};
  const given = isObject(options) ? field(options, 'mode') : name.endsWith('File') ? undefined : options;
  const mode = typeof given === 'string' ? Number.parseInt(given, 8) : given;
  unchanged.add(held);
  return (path) => {
    unchanged.delete(held);
    const { mask } = held;
    if (mask === undefined) return () => {};
    const created: string[] = [];
    for (let each = path; !unwatched(() => existsSync(each)); each = dirname(each)) created.push(each);
    const wanted = typeof mode === 'number' ? mode : name === 'mkdir' ? 0o777 : 0o666;
    return () => {
      for (const each of created) unwatched(() => chmodSync(each, wanted & ~mask));
    };
  };
}
