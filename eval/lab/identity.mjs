// Mistakes of identity and of state, as scenarios and changes like those of `changes.mjs`: a member that comes back
// as part of another cluster, under the id of a peer, or with less than it had; and planned work that looks alike.
import { execFileSync } from 'node:child_process';
import { failsAgain, misconfigured } from './changes.mjs';
import { planned } from './faults.mjs';
import { run, signal } from './network.mjs';
import { terminate } from './operations.mjs';

/** Where the right data wait while a host runs with wrong ones. */
export const KEPT = '/srv/kept';
const BACKUP = '/srv/old';
const shell = (host, script) => run(host, ['sh', '-c', script]);
const outside = (host, path) => `/proc/${host.holder.pid}/root${path}`;
const empty = (host, data) => run(host, ['find', data, '-mindepth', '1', '-delete']);

/** The folder `data`, which may be a mount, is emptied, and `fill` makes it `what` it is; it is restored in the end. */
export const refilled = (data, what, fill) => ({
  what: `${data} ${what}`,
  make: (lab, host) => {
    run(host, ['cp', '-a', data, KEPT]);
    empty(host, data);
    return fill?.(lab, host);
  },
  undo: (_lab, host) => {
    empty(host, data);
    shell(host, `cp -a ${KEPT}/. ${data} && rm -r ${KEPT}`);
  },
});

/** The folder `data` is a new volume. */
export const lost = (data) => refilled(data, 'is empty');

/** The folder `data` is a copy of that on the host `name`, as on a cloned machine. */
export const clonedFrom = (name, data) =>
  refilled(data, `is a copy of that of ${name}`, (lab, host) =>
    snapshot(lab.host(name), data, outside(host, data)),
  );

/** A file that holds an id is a copy of that on the host `name`. */
export const idOf = (name, path) => ({
  what: `${path} is a copy of that of ${name}`,
  make: (lab, host) => {
    run(host, ['cp', '-a', path, KEPT]);
    execFileSync('cp', [outside(lab.host(name), path), outside(host, path)]);
  },
  undo: (_lab, host) => run(host, ['mv', KEPT, path]),
});

/** After the `change` the member belongs to another cluster; with `ends`, it ends at each start. */
export const otherCluster = (pick, change, { ends, also = [], ...more } = {}) =>
  (ends ? failsAgain : misconfigured)(pick, change, {
    pattern: 'cluster-id-mismatch',
    also: ends ? ['crash-loop', 'node-crash', ...also] : also,
    ...more,
  });

/** After the `change` the member has the id of its `twin`; with `ends`, it ends at each start. */
export const sameId = (pick, twin, change, { ends, also = [], ...more } = {}) =>
  (ends ? failsAgain : misconfigured)(pick, change, {
    pattern: 'duplicate-node-id',
    also: ends ? ['crash-loop', 'node-crash', ...also] : also,
    culpritsAccepted: [pick, twin],
    notes: `${pick} and ${twin} run under one id.`,
    ...more,
  });

/** The member comes back with its folder `data` as it was 20 s before its stop; with `ends`, it ends at each start. */
export function restored(pick, data, { ends, meanwhile, ...more } = {}) {
  const change = refilled(data, 'is restored from an older snapshot', (_lab, host) =>
    run(host, ['cp', '-a', `${BACKUP}/.`, data]),
  );
  const scenario = (ends ? failsAgain : misconfigured)(pick, change, { before: 6, ...more });
  return {
    ...scenario,
    leadUp: async (lab, [host]) => {
      snapshot(host, data, outside(host, BACKUP));
      await meanwhile?.(lab);
      await lab.sleep(20);
      await scenario.leadUp(lab, [host]);
    },
  };
}

/** A `scenario` whose mistake stays: the right data are gone. */
export const unmended = (scenario) => ({
  ...scenario,
  fault: scenario.fault.replace('later mended', 'it is not mended'),
  after: 1,
  heal: () => {},
});

/** No fault: the member on the host `name` is taken out (`leave`) and wiped, and comes as a new one (`join`). */
export const replaced = (
  name,
  data,
  { leave = terminate, join = (lab, host) => lab.startHost(host), ...more },
) =>
  planned(
    `${name} taken out of the cluster in order, wiped, and added as a new member`,
    async (lab) => {
      const host = lab.host(name);
      await leave(lab, host);
      empty(host, data);
      await lab.sleep(6);
      await join(lab, host);
    },
    more,
  );

/** No fault: new hosts (`names`) come, and `found` (a function of the lab and them) makes a cluster of them. */
export const secondCluster = (names, found) =>
  planned(`a second, separate cluster of ${names.join(', ')} started beside the first`, async (lab) => {
    await lab.addHosts(names, { own: ['/srv'] });
    for (const name of names) lab.node(name, lab.host(name));
    await found(lab, names.map(lab.host));
  });

/** The host stands still for the moment of the copy, so that its files fit each other. */
function snapshot(host, data, to) {
  signal(host, 'SIGSTOP');
  execFileSync('cp', ['-a', `${outside(host, data)}/.`, to]);
  signal(host, 'SIGCONT');
}
