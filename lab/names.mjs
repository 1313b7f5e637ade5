// Name resolution that fails on one host.
import { readFileSync } from 'node:fs';
import { misconfigured } from './changes.mjs';
import { run, writeFile } from './network.mjs';

/** A host (see `shareNames`) resolves no name but its own. */
export function forgetNames(host) {
  writeFile(host, '/etc/hosts.good', readFileSync(`${host.dir}/etc/hosts`));
  writeFile(host, '/etc/hosts', `127.0.0.1 localhost\n${host.ip} ${host.name}\n`);
}

/** Undoes `forgetNames`. */
export function recallNames(host) {
  writeFile(host, '/etc/hosts', readFileSync(`${host.dir}/etc/hosts.good`));
}

/** A member is restarted on a host that resolves no names; options as for `misconfigured`. */
export const namesLost = (pick, more) =>
  misconfigured(
    pick,
    {
      what: 'its host resolves no name but its own',
      make: (_lab, host) => forgetNames(host),
      undo: (_lab, host) => recallNames(host),
    },
    { pattern: 'dns-failure', seconds: 25, ...more },
  );

/** A `setUp`: in the file at `path` of the hosts `names`, their names stand in place of their addresses. */
export const byNames = (names, path) => (lab) => {
  const hosts = names.map(lab.host);
  const script = hosts.map((host) => `s/${host.ip}:/${host.name}:/g`).join(';');
  lab.shareNames();
  for (const host of hosts) run(host, ['sed', '-i', script, path]);
};
