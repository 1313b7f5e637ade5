// Faults that are there before the first start and are never healed, as scenarios like those of `faults.mjs`.
// `pick` must be names. `startsAt` says after how many seconds a host starts, where that is not at once;
// `patience` how long each wait of the system lasts before it goes on without what it waits for.
import { blockPorts, losePackets } from './grey-faults.mjs';
import { forgetNames } from './names.mjs';

const NEVER = Number.POSITIVE_INFINITY;
const LOADED_SECONDS = 25;

const fromStart = (pick, fault, pattern, more) => ({ fromStart: true, pick, fault, pattern, ...more });

/** A firewall drops all to and from a host. */
export const walledOff = (pick, more) =>
  fromStart(pick, 'all packets to and from {culprits} dropped', 'network-partition', {
    inject: losePackets(pick, 100).inject,
    ...more,
  });

/** A firewall drops what others send to `ports` of a host. */
export const portsClosed = (pick, ports, more) =>
  fromStart(pick, `packets to port ${ports.join(', ')} of {culprits} dropped`, 'asymmetric-partition', {
    also: ['network-partition'],
    inject: blockPorts(pick, ports).inject,
    ...more,
  });

/** Nothing is started on the picked hosts: they are up, and their logs are empty. */
export const absent = (pick, more) =>
  fromStart(pick, '{culprits} not started', 'node-crash', {
    startsAt: Object.fromEntries([pick].flat().map((name) => [name, NEVER])),
    ...more,
  });

/** The picked hosts, a majority, are not started. */
export const majorityAbsent = (pick, more) =>
  absent(pick, { pattern: 'quorum-loss', also: ['node-crash'], ...more });

/** After a `change` (see `changes.mjs`; it needs no `undo`) others do not accept a host's secret. */
export const wrongSecret = (pick, change, more) =>
  fromStart(pick, `on {culprits}, ${change.what}`, 'tls-auth-failure', {
    inject: (lab, [host]) => change.make(lab, host),
    ...more,
  });

/** A host resolves no name but its own, or some name fails after another `change`. */
export const unresolved = (pick, { change = NO_NAMES, ...more } = {}) =>
  wrongSecret(pick, change, { pattern: 'dns-failure', ...more });

const NO_NAMES = { what: 'no name of another host resolves', make: (_lab, host) => forgetNames(host) };

/** No fault: a host starts `late` seconds after the others, and joins. */
export const lateMember = (pick, late, more) =>
  fromStart(pick, `none: {culprits} first started ${late} s after the others`, 'none', {
    startsAt: { [pick]: late },
    seconds: late + 38,
    ...more,
  });

/** Injects the fault, starts the hosts, sets up what can be, and starts `loads`. Returns what was done. */
export async function runFromStart(system, lab, loads) {
  const { scenario } = lab;
  const hosts = [scenario.pick].flat().map(lab.host);
  const names = hosts.map((host) => host.name);
  const lasting = scenario.pattern === 'none' ? '' : 'from the first start on, never healed: ';
  const fault = lasting + scenario.fault.replaceAll('{culprits}', names.join(', '));
  lab.say(`fault: ${fault}`);
  await scenario.inject?.(lab, hosts);
  lab.until = waitAtMost(lab, scenario.patience ?? 10);
  const start = new Date();
  const over = lab.sleep(scenario.seconds ?? 50);
  await startHosts(lab, scenario.startsAt ?? {});
  try {
    await system.ready?.(lab);
  } catch (error) {
    lab.say(`set-up given up: ${error.message.slice(0, 80)}`);
  }
  lab.say('load started');
  for (let i = 0; i < loads; i += 1) await lab.startLoad();
  await Promise.all([over, lab.sleep(LOADED_SECONDS)]);
  const culprits = scenario.culprits ?? names;
  return { faults: [{ scenario, fault, culprits, start, end: new Date() }], upMs: start.getTime() };
}

async function startHosts(lab, startsAt) {
  for (const host of lab.hosts()) {
    const seconds = startsAt[host.name];
    if (seconds === undefined) await lab.startHost(host);
    else if (seconds === NEVER) leaveEmptyLogs(lab, host);
    else
      lab.sleep(seconds).then(() => {
        lab.say(`late start of ${host.name}`);
        return lab.startHost(host);
      });
  }
}

function leaveEmptyLogs(lab, host) {
  for (const { ip, log } of Object.values(lab.nodes))
    if (ip === host.ip) lab.start(host, ['true'], { log: log.replace('logs/', '') });
}

/** A `lab.until` that answers undefined after `seconds`, where the usual one throws. */
const waitAtMost = (lab, seconds) => async (what, ready) => {
  for (const endMs = Date.now() + seconds * 1000; Date.now() < endMs; await lab.sleep(0.5)) {
    const answer = await ready();
    if (answer) return answer;
  }
  lab.say(`not within ${seconds} s: ${what}`);
};
