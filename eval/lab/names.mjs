// Name resolution that fails on one host or on all, or gives an old address.
import { readFileSync } from 'node:fs';
import { misconfigured } from './changes.mjs';
import { stopGently } from './faults.mjs';
import { moveHost, run, updateNames, writeFile } from './network.mjs';

/** A host (see `shareNames`) resolves no name but its own. */
export function forgetNames(host) {
  writeFile(host, '/etc/hosts.good', readFileSync(`${host.dir}/etc/hosts`));
  writeFile(host, '/etc/hosts', `127.0.0.1 localhost\n${host.ip} ${host.name}\n`);
}

/** Undoes `forgetNames`. */
function recallNames(host) {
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

/** Scenarios for every system whose hosts ask a name server (`--dns`); its log is not at hand. */
export const NAME_SERVER_FAULTS = {
  'name-server-silent': failNameServer('stands still', (network, fails) =>
    network.nameServer.kill(fails ? 'SIGSTOP' : 'SIGCONT'),
  ),
  'name-server-empty': failNameServer('has lost all its records', (network, fails) => {
    for (const host of network.hosts.values()) host.unlisted = fails;
    updateNames(network);
  }),
  'record-stale': {
    fault: '{culprits} restarted in order with another address; the name server goes on giving the old one',
    pattern: 'dns-failure',
    // Few logs tell the new address: then nothing sets it apart from a cut.
    also: ['network-partition'],
    pick: () => {
      throw new Error('record-stale needs --hit HOST: the one that moves');
    },
    seconds: 60,
    after: 20,
    inject: async (lab, [host]) => {
      networkOf(lab);
      await stopGently(host);
      moveHost(host);
      lab.say(`${host.name} has the address ${host.ip}`);
      await lab.startHost(host);
    },
    heal: (lab) => updateNames(networkOf(lab)),
  },
};

/** Those of `--hit` are restarted meanwhile: connections that stand need no names. */
function failNameServer(what, set) {
  return {
    fault: `the name server ${what}; restarted meanwhile: [{culprits}]`,
    pattern: 'dns-failure',
    pick: [],
    culprits: [],
    seconds: 40,
    after: 20,
    inject: async (lab, restarted) => {
      set(networkOf(lab), true);
      for (const host of restarted) {
        await lab.sleep(5);
        await stopGently(host);
        await lab.startHost(host);
      }
    },
    heal: (lab) => set(networkOf(lab), false),
  };
}

function networkOf(lab) {
  const { network } = lab.hosts()[0];
  if (network.nameServer === undefined)
    throw new Error('no name server runs: give --dns, and a system whose hosts know each other by name');
  return network;
}
