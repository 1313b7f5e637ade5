// Changes that an operator makes, as scenarios like those of `faults.mjs`: some go wrong, some go well.
// A wrong change is `what` it is in words, and how to `make` and to `undo` it on a host whose member is stopped.
// `stop` (else SIGTERM) and `start` are functions of the lab and a host; other options go into the scenario.
import { supervise } from './damage.mjs';
import { planned } from './faults.mjs';
import { pidsOn, run, signal } from './network.mjs';
import { terminate } from './operations.mjs';

const startHost = (lab, host) => lab.startHost(host);
const shell = (host, script) => run(host, ['sh', '-c', script]);

/** Another program, a web server, listens on a port, by IPv4 and IPv6. */
export const portTaken = (port) => ({
  what: `another process holds its port ${port}`,
  make: (lab, host) => {
    const server = ['/usr/bin/python3', '-m', 'http.server', '-b', '::', '-d', '/var/empty', String(port)];
    lab.start(host, server, { log: null });
    return lab.until(`port ${port} is taken`, () => lab.ask(host, ['ss', '-ltnH', 'sport', String(port)]));
  },
  undo: (lab, host) => {
    signal(host, 'SIGKILL', 'http.server');
    return lab.sleep(1);
  },
});

/** A folder of `user` belongs to root, as after a copy made by root. */
export const ownedByRoot = (path, user) => ({
  what: `${path} belongs to root`,
  make: (_lab, host) => run(host, ['chown', '-R', 'root', path]),
  undo: (_lab, host) => run(host, ['chown', '-R', user, path]),
});

/** A folder is mounted read-only. */
export const readOnly = (path) => ({
  what: `${path} is mounted read-only`,
  make: (_lab, host) => shell(host, `mount --bind ${path} ${path} && mount -o remount,bind,ro ${path}`),
  undo: (_lab, host) => run(host, ['umount', path]),
});

/** In a file of settings, `to` stands in place of `from` (as `sed` takes them). */
export const edited = (path, from, to) => ({
  what: `${path} has "${to}" in place of "${from}"`,
  make: (_lab, host) => run(host, ['sed', '-i.good', `s|${from}|${to}|`, path]),
  undo: (_lab, host) => run(host, ['mv', `${path}.good`, path]),
});

/** The command line has other `settings`; the system's `startHost` must heed `host.settings`. */
export const startedWith = (settings) => ({
  what: `its command line has ${JSON.stringify(settings)}`,
  make: (_lab, host) => Object.assign(host, { settings }),
  undo: (_lab, host) => Object.assign(host, { settings: undefined }),
});

/** Besides another `change`, the folder `data` is empty; it is restored in the end. */
export const wiped = (data, change) => ({
  what: `${data} is empty and ${change.what}`,
  make: (lab, host) => {
    shell(host, `cp -a ${data} ${data}.good && find ${data} -mindepth 1 -delete`);
    return change.make(lab, host);
  },
  undo: (lab, host) => {
    shell(host, `rm -r ${data} && mv ${data}.good ${data}`);
    return change.undo(lab, host);
  },
});

/** A member is stopped in order and runs again after a wrong `change`; `match` is in its command line. */
export const misconfigured = (
  pick,
  change,
  { stop = terminate, start = startHost, match = ' ', ...truth } = {},
) => ({
  fault: `{culprits} stopped in order and started after a change: ${change.what}; later mended`,
  pick,
  seconds: 35,
  ...truth,
  leadUp: async (lab, [host]) => {
    lab.say(`planned stop of ${host.name}`);
    await stop(lab, host);
    await change.make(lab, host);
    await lab.sleep(2);
  },
  inject: (lab, [host]) => start(lab, host),
  heal: async (lab, [host]) => {
    if (pidsOn(host, match).length > 0) await stop(lab, host);
    await change.undo(lab, host);
    await start(lab, host);
  },
});

/** After the `change` the member runs and reaches its peers, but they do not reach it. */
export const unreachable = (pick, change, more) =>
  misconfigured(pick, change, { pattern: 'asymmetric-partition', also: ['network-partition'], ...more });

/** After the `change` the member is started once, and ends. */
export const failsOnce = (pick, change, more) =>
  misconfigured(pick, change, { pattern: 'node-crash', also: ['crash-loop'], seconds: 30, ...more });

/** After the `change` the member ends at each start; a supervisor looks after it so many `times`. */
export const failsAgain = (pick, change, { times = 7, everySeconds = 5, ...more } = {}) => ({
  ...misconfigured(pick, change, { pattern: 'crash-loop', also: ['node-crash'], seconds: 0, ...more }),
  fault: `{culprits} stopped in order and started again and again in vain: ${change.what}; later mended`,
  inject: (lab, [host]) =>
    supervise(lab, host, { start: more.start, match: more.match, times, everySeconds }),
});

/** A rolling restart of three members stops the second of `pick` while the first is still away. */
export const restartedTooFast = (pick, { stop = terminate, ...truth } = {}) => ({
  fault:
    'a rolling restart stops {culprits} in order, the second before the first is back; later both started',
  pattern: 'quorum-loss',
  pick,
  seconds: 35,
  after: 22,
  ...truth,
  leadUp: async (lab, [first]) => {
    lab.say(`planned stop of ${first.name}`);
    await stop(lab, first);
    await lab.sleep(5);
  },
  inject: (lab, [, second]) => stop(lab, second),
  heal: async (lab, hosts) => {
    for (const host of hosts) await lab.startHost(host);
  },
});

/** No fault: `act` (a function of the lab and a step) does the `steps`, a few seconds apart. */
export const inSteps = (what, act, steps, { apartSeconds = 3, ...more } = {}) =>
  planned(
    what,
    async (lab) => {
      for (const step of steps) {
        const answer = await act(lab, step);
        lab.say(`step${answer === undefined ? ' (refused)' : ''}: ${JSON.stringify(step)}`);
        await lab.sleep(apartSeconds);
      }
    },
    { seconds: 0, ...more },
  );

/** A planned `scenario` on hosts (`names`) that have `paths` read-only from the start, as hardened containers do. */
export const hardened = (names, paths, scenario) => ({
  ...scenario,
  fault: `${scenario.fault}; ${paths.join(' and ')} read-only from the start on ${names.join(', ')}, the data writable`,
  setUp: (lab) => {
    for (const host of names.map(lab.host))
      for (const path of paths)
        if (path === '/') shell(host, 'mount -o remount,bind,ro /');
        else readOnly(path).make(lab, host);
  },
});

/** No fault: a new host comes, and `join` (a function of the lab and that host) makes it a member. */
export const memberAdded = (name, join, more) =>
  planned(
    `${name} added as a new member under load`,
    async (lab) => {
      await lab.addHosts([name], { own: ['/srv'] });
      lab.shareNames();
      lab.node(name, lab.host(name));
      await join(lab, lab.host(name));
    },
    more,
  );

/** No fault of the cluster: the programs on the host `name` are replaced twice, the old ones by SIGKILL. */
export const clientRedeployed = (name, start = (lab) => lab.startLoad()) =>
  planned(`the programs on ${name} redeployed twice: kill -9, and started anew at once`, async (lab) => {
    for (let i = 0; i < 2; i += 1) {
      lab.say(`redeployment on ${name}`);
      signal(lab.host(name), 'SIGKILL');
      await lab.sleep(1);
      await start(lab);
      await lab.sleep(10);
    }
  });
