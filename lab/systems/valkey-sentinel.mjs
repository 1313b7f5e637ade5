// Valkey 9 with Sentinel: a primary and two replicas, a sentinel beside each.
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { installFromConda } from '../conda.mjs';
import { system as redis } from './redis-sentinel.mjs';

/** Valkey in the place of the Redis of a system, under its names, as `make install` puts it. */
export const valkeyFor = (system) => ({
  ...system,
  name: system.name.replace('redis', 'valkey'),
  packages: ['conda-forge::valkey-server'],
  prepare(lab) {
    const folder = installFromConda('valkey-server=9');
    const links = join(lab.dir, 'bin');
    mkdirSync(links);
    for (const program of ['server', 'sentinel', 'cli', 'benchmark'])
      symlinkSync(`${folder}/bin/valkey-${program}`, join(links, `redis-${program}`));
    lab.usePrograms([links]);
    return system.prepare(lab);
  },
});

export const system = valkeyFor(redis);
