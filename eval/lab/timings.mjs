// Faults whose timing is awkward, as scenarios like those of `faults.mjs`: over in a moment, in the midst of planned
// work, one on the heels of another, on all hosts at once, again and again. Other options go into the scenario.
// Where `seconds` are asked for, give a little more than the system takes to notice a failure.
import { crash, cutOff, pause, restartEach } from './faults.mjs';
import { pidsOn, signal } from './network.mjs';

/** The calm between repeated pauses, in seconds: uneven, as that between collections of garbage is. */
const CALMS = [9, 12, 8];

/** A host's link is down for a moment. */
export const briefIsolate = (pick, seconds, more) =>
  cutOff(pick, { fault: `link of {culprits} down for ${seconds} s`, seconds, ...more });

/** A host's processes (those whose command line holds `match`) stand still for a moment. */
export const briefPause = (pick, seconds, more) =>
  pause(pick, { fault: `SIGSTOP on {culprits} for ${seconds} s`, seconds, ...more });

/** A host's processes (those with `match`) are killed, and a supervisor calls `start` half a second later. */
export const briefCrash = (pick, { start = (lab, host) => lab.startHost(host), ...more } = {}) => ({
  ...crash(pick, { seconds: 0.5, after: 22, ...more }),
  fault: 'kill -9 on {culprits}, started again within a second as by a supervisor',
  heal: (lab, [host]) => start(lab, host),
});

/**
 * The scenario's fault comes during a planned restart of those of `names` that it does not hit, once the first is
 * back; the others wait until it is healed. `stop` and `settleSeconds` are those of `restartEach`.
 */
export function duringRestart(scenario, names, { stop, settleSeconds = 8, ...more } = {}) {
  const spared = (hosts) => names.filter((name) => !hosts.some((host) => host.name === name));
  const restart = (lab, some) => restartEach(some, { stop, settleSeconds }).inject(lab);
  return {
    ...scenario,
    fault: `${scenario.fault}; this during a planned rolling restart of other members, which waits and then goes on`,
    seconds: 25,
    after: 4,
    ...more,
    leadUp: (lab, hosts) => restart(lab, spared(hosts).slice(0, 1)),
    heal: async (lab, hosts) => {
      await scenario.heal(lab, hosts);
      await lab.sleep(settleSeconds + 4);
      await restart(lab, spared(hosts).slice(1));
    },
  };
}

/** The leader is killed and is back after 10 s; 5 s later the same befalls whom `leader` names then. */
export function successorCrash(leader, more) {
  let successor;
  return {
    fault: 'kill -9 on the leader {culprits}, started after 10 s; some 5 s later the same to its successor',
    pattern: 'node-crash',
    pick: leader,
    seconds: 10,
    ...more,
    async inject(lab, [first]) {
      signal(first, 'SIGKILL');
      await lab.sleep(10);
      lab.say(`start of ${first.name}`);
      await lab.startHost(first);
      await lab.sleep(5);
      successor = lab.host(await lab.until('a leader', () => leader(lab)));
      if (successor === first) throw new Error(`${first.name} leads again: it has no successor`);
      lab.say(`kill -9 on the new leader ${successor.name}`);
      signal(successor, 'SIGKILL');
      this.culpritsAccepted = nodesOn(lab, [first, successor]);
    },
    heal: (lab) => lab.startHost(successor),
  };
}

/** All hosts of `names` stand still at once, as when their hypervisor stalls; clients elsewhere go on. */
export const allFrozen = (names, more) => ({
  fault: 'SIGSTOP all processes on {culprits} at once, later SIGCONT',
  pattern: 'process-pause',
  pick: names,
  seconds: 25,
  ...more,
  inject: (_lab, hosts) => signalAtOnce(hosts, 'SIGSTOP'),
  heal: (_lab, hosts) => signalAtOnce(hosts, 'SIGCONT'),
});

/** All hosts of `names` are killed at once, as by a power cut. A system without a quorum gives `also: []`. */
export const allKilled = (names, more) => ({
  ...crash(names, { also: ['quorum-loss'], seconds: 15, after: 22, ...more }),
  fault: 'kill -9 all processes on {culprits} at once, later all started again',
  inject: (_lab, hosts) => signalAtOnce(hosts, 'SIGKILL'),
});

/** The same processes (those with `match`) stand still four times, with a short calm between. */
export function repeatedPauses(pick, seconds, more) {
  const once = pause(pick, { also: ['membership-flapping'], seconds, ...more });
  return {
    ...once,
    fault: `SIGSTOP on {culprits} ${CALMS.length + 1} times for ${seconds} s, with 8 to 12 s between`,
    inject: async (lab, hosts) => {
      once.inject(lab, hosts);
      for (const calm of CALMS) {
        await lab.sleep(seconds);
        once.heal(lab, hosts);
        await lab.sleep(calm);
        lab.say('paused again');
        once.inject(lab, hosts);
      }
    },
  };
}

/** The names of the truth's nodes that run on these hosts. */
const nodesOn = (lab, hosts) =>
  Object.keys(lab.nodes).filter((name) => hosts.some((host) => host.ip === lab.nodes[name].ip));

/** All processes are found before the first is signalled, so that none has the time to tell of another. */
function signalAtOnce(hosts, name) {
  for (const pid of hosts.flatMap((host) => pidsOn(host))) {
    try {
      process.kill(pid, name);
    } catch {
      // It ended by itself meanwhile.
    }
  }
}
