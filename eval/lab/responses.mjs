// What people and supervisors do while a fault lasts: each function takes a scenario and adds a response.
// The truth stays that of the fault. The response begins after `waitSeconds`; the fault lasts `lastsSeconds`.
// A restart sends the signal `by` to the processes whose command line holds `main`, kills those with `match`
// that outlive the grace, and calls `start` (with the lab and the host). Other options go into the scenario.
import { pidsOn, signal } from './network.mjs';

const GRACE_SECONDS = 10;
const startHost = (lab, host) => lab.startHost(host);

/** The afflicted member is restarted so many `times`; if it is down after the healing, it is started. */
export const restartedInVain = (scenario, { times = 2, ...options } = {}) => ({
  ...meanwhile(
    scenario,
    `{culprits} restarted in order ${times === 1 ? 'once' : `${times} times`}, in vain`,
    async (lab, hosts, how) => {
      for (let i = 0; i < times; i += 1) {
        if (i > 0) await lab.sleep(12);
        await restart(lab, hosts, how);
      }
    },
    { waitSeconds: 15, ...options },
  ),
  heal: async (lab, hosts) => {
    const { match = ' ', start = startHost } = options;
    await scenario.heal(lab, hosts);
    await lab.sleep(2);
    for (const host of hosts.filter((one) => pidsOn(one, match).length === 0)) {
      lab.say(`${host.name} is down, and is started`);
      await start(lab, host);
    }
  },
});

/** The first host of `names` that is not afflicted is restarted. */
export const wrongOneRestarted = (scenario, names, options) =>
  meanwhile(
    scenario,
    `${names.length === 1 ? names[0] : 'another member'}, which is healthy, restarted in order`,
    (lab, hosts, how) => restart(lab, [names.map(lab.host).find((host) => !hosts.includes(host))], how),
    options,
  );

/** Those of `names` that run are restarted, one after the other or `atOnce`; a dead one stays dead. */
export const allRestarted = (scenario, names, { atOnce = false, ...options } = {}) =>
  meanwhile(
    scenario,
    `all that run of ${names.join(', ')} restarted in order, ${atOnce ? 'at once' : 'one after the other'}`,
    async (lab, _hosts, how) => {
      const running = names.map(lab.host).filter((host) => pidsOn(host, how.match).length > 0);
      for (const group of atOnce ? [running] : running.map((host) => [host])) {
        await restart(lab, group, how);
        await lab.sleep(Math.min(8, 24 / running.length));
      }
    },
    { waitSeconds: 24, lastsSeconds: 58, ...options },
  );

/** A paused member is never continued: it is killed and started again, as a liveness probe has it done. */
export const killedByProbe = (scenario, more) => ({
  ...scenario,
  fault: 'SIGSTOP on {culprits}, later killed by SIGKILL as by a liveness probe, and started again',
  also: withCrash(scenario),
  seconds: 26,
  after: 28,
  ...more,
  heal: async (lab, [host]) => {
    kill(lab, host);
    // The parent (`nsenter`) has stopped along with its child, and must go on to take the zombie away.
    for (const child of host.network.children) child.kill('SIGCONT');
    await lab.sleep(2);
    await lab.startHost(host);
  },
});

/** A member that is cut off is killed, and started again once the network is back. */
export const fenced = (scenario, options) => ({
  ...meanwhile(
    scenario,
    '{culprits} fenced by SIGKILL, and started once the network is back',
    (lab, [host]) => kill(lab, host),
    { also: withCrash(scenario), after: 22, lastsSeconds: 50, ...options },
  ),
  heal: async (lab, hosts) => {
    await scenario.heal(lab, hosts);
    await lab.sleep(2);
    await lab.startHost(hosts[0]);
  },
});

const withCrash = ({ also = [] }) => [...new Set([...also, 'node-crash'])];

/** The scenario, during whose fault `respond` is called with the lab, the picked hosts and how to restart. */
function meanwhile(scenario, what, respond, options = {}) {
  const { waitSeconds = 20, lastsSeconds = 52, ...rest } = options;
  const { by = 'SIGTERM', match = ' ', main = match, start = startHost, ...more } = rest;
  return {
    ...scenario,
    fault: `${scenario.fault}; meanwhile ${what}`,
    seconds: 0,
    ...more,
    inject: async (lab, hosts) => {
      await scenario.inject(lab, hosts);
      const lasting = lab.sleep(lastsSeconds);
      await lab.sleep(waitSeconds);
      await respond(lab, hosts, { by, match, main, start });
      await lasting;
    },
  };
}

async function restart(lab, hosts, { by, match, main, start }) {
  const running = () => hosts.filter((host) => pidsOn(host, match).length > 0);
  for (const host of hosts) {
    lab.say(`response: ${running().includes(host) ? `${by} to ${host.name}` : `${host.name} is found down`}`);
    signal(host, by, main);
  }
  const deadline = Date.now() + GRACE_SECONDS * 1000;
  while (running().length > 0 && Date.now() < deadline) await lab.sleep(0.25);
  for (const host of running()) kill(lab, host, match);
  await lab.sleep(2);
  for (const host of hosts) {
    lab.say(`response: start of ${host.name}`);
    await start(lab, host);
  }
}

function kill(lab, host, match) {
  lab.say(`response: SIGKILL to ${host.name}`);
  signal(host, 'SIGKILL', match);
}
