// Planned operations that several systems share, as scenarios like those of `faults.mjs`; none is a fault.
// `stop` (else SIGTERM) and `start` are functions of the lab and a host; other options go into the scenario.
import { planned, stopGently } from './faults.mjs';
import { pidsOn, run, signal } from './network.mjs';

/** A `stop` that signals a host's processes (those whose command line holds `match`) and waits for their end. */
export const stopBy = (name, match) => (lab, host) => {
  signal(host, name, match);
  return lab.until(`the end of ${host.name}`, () => pidsOn(host, match).length === 0, 60);
};

/** The usual `stop`. A blank is in the command line of every process but zombies, which may stay for ever. */
export const terminate = stopBy('SIGTERM', ' ');
const startHost = (lab, host) => lab.startHost(host);
const stopClient = (lab) => terminate(lab, lab.host('client'));

/** Something is done (`act`) to the picked host, for which `{culprits}` in `what` stands. */
export const plannedOn = (pick, what, act, more) =>
  planned(what, (lab, [host]) => act(lab, host), { pick, ...more });

/** The load is stopped, then the picked hosts in their order; they start in reverse, the load once `isUp` holds. */
export const fullRestart = (
  pick,
  { isUp, stopLoad = stopClient, stop = terminate, start = startHost, ...more },
) =>
  planned(
    'the application stopped, then {culprits} in this order; 20 s later all started again in reverse',
    async (lab, hosts) => {
      await stopLoad(lab);
      for (const host of hosts) {
        await lab.sleep(2);
        lab.say(`planned stop of ${host.name}`);
        await stop(lab, host);
      }
      await lab.sleep(20);
      lab.say('planned start of all');
      for (const host of hosts.toReversed()) await start(lab, host);
      await lab.until('the cluster is up again', () => isUp(lab), 80);
      await lab.startLoad();
    },
    { pick, ...more },
  );

/** The members of a new cluster start one by one, with long waits between them. */
export const staggeredStart = (names) =>
  planned(`${names.join(', ')} first started 25 s apart`, () => {}, {
    startDelays: Object.fromEntries(names.slice(1).map((name) => [name, 25])),
    seconds: 0,
  });

/** A member is stopped, and started again a minute later. */
export const maintenance = (pick, { stop = terminate, ...more } = {}) => ({
  ...plannedOn(pick, '{culprits} stopped in order for a minute of maintenance', stop, {
    seconds: 60,
    ...more,
  }),
  heal: (lab, [host]) => lab.startHost(host),
});

/** A member is stopped, and is not back when the logs end. */
export const leftStopped = (pick, { stop = terminate, ...more } = {}) =>
  plannedOn(pick, '{culprits} stopped in order for maintenance that outlasts the logs', stop, {
    seconds: 30,
    ...more,
  });

/** A member goes for good: `leave` stops it and has the others forget it. */
export const decommission = (pick, leave, more) =>
  plannedOn(pick, '{culprits} decommissioned for good', leave, { seconds: 20, ...more });

/** A member is stopped, its folder `data` emptied, and it gets all anew from its peers. */
export const rebuild = (pick, data, { stop = terminate, start = startHost, ...more } = {}) =>
  plannedOn(
    pick,
    '{culprits} stopped in order, wiped, and rebuilt from its peers',
    async (lab, host) => {
      await stop(lab, host);
      run(host, ['find', data, '-mindepth', '1', '-delete']);
      await lab.sleep(8);
      await start(lab, host);
    },
    more,
  );

/**
 * A fault while another host is away: `stopped` in order or `dead` by SIGKILL half a minute before, and started again after
 * the fault is healed. `pattern` is what the two amount to together; the fault's `pick` must be names.
 */
export const whileAway = (scenario, { stopped, dead, pattern = scenario.pattern }) => ({
  ...scenario,
  fault: `${stopped ? `${stopped} stopped in order` : `kill -9 on ${dead}`}, and 30 s later: ${scenario.fault}`,
  pattern,
  also: [...new Set([scenario.pattern, ...(scenario.also ?? []), ...(dead ? ['node-crash'] : [])])].filter(
    (other) => other !== pattern,
  ),
  ...(dead && { culprits: [scenario.pick, dead].flat() }),
  culpritsAccepted: [scenario.pick, stopped ?? dead].flat(),
  leadUp: async (lab, hosts) => {
    if (stopped) await stopGently(lab.host(stopped));
    else signal(lab.host(dead), 'SIGKILL');
    await lab.sleep(30);
    await scenario.leadUp?.(lab, hosts);
  },
  heal: async (lab, hosts) => {
    await scenario.heal(lab, hosts);
    await lab.sleep(10);
    await lab.startHost(lab.host(stopped ?? dead));
  },
});
