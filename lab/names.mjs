// Name resolution that fails on one host.
import { readFileSync } from 'node:fs';
import { writeFile } from './network.mjs';

/** A host (see `shareNames`) resolves no name but its own. */
export function forgetNames(host) {
  writeFile(host, '/etc/hosts.good', readFileSync(`${host.dir}/etc/hosts`));
  writeFile(host, '/etc/hosts', `127.0.0.1 localhost\n${host.ip} ${host.name}\n`);
}

/** Undoes `forgetNames`. */
export function recallNames(host) {
  writeFile(host, '/etc/hosts', readFileSync(`${host.dir}/etc/hosts.good`));
}
