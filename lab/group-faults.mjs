// Faults of groups of hosts in larger clusters, as scenarios like those of `faults.mjs`.
import { crash, cutOff, pause, planned } from './faults.mjs';
import { run } from './network.mjs';

/** Names of `count` hosts: the prefix and a number from 1, all of one length. */
export const numbered = (prefix, count) =>
  Array.from({ length: count }, (_, i) => prefix + String(i + 1).padStart(String(count).length, '0'));

/**
 * The faults of a cluster in three `racks`: lists of places in `hosts` (from 1), each a minority, the first two of
 * several hosts. `leader` finds the leader, where there is one; `quorum` is false where no majority is needed;
 * `match` is as in `crash`; the rest (`seconds`, `after`) goes into each scenario. Clients reach all sides of a split.
 */
export function groupFaults(hosts, { racks, leader, quorum = true, match, ...times }) {
  const [first, second, third] = racks.map((places) => places.map((place) => hosts[place - 1]));
  const [bridge, ...besideBridge] = third;
  const beyondBridge = [...first, ...besideBridge];
  const fromRest = (rack) => [rack, hosts.filter((name) => !rack.includes(name))];
  const noMajority = (cause) => (quorum ? { pattern: 'quorum-loss', also: [cause] } : {});
  const cutRack = (pick, which = '') =>
    split(pick, fromRest, { ...times, fault: `{culprits}${which} reach each other, but no other member` });
  return {
    ...(leader
      ? {
          'rack-cut': cutRack(withoutLeader(second, leader, bridge), ' (none of them the leader)'),
          'leader-rack-cut': cutRack(withLeader(first, leader), ' (one of them the leader)'),
        }
      : { 'rack-cut': cutRack(second) }),
    'split-in-three': split(hosts, () => [first, second, third], {
      ...times,
      ...noMajority('network-partition'),
      fault: `no packets between three sides: ${[first, second, third].map((rack) => rack.join(', ')).join(' | ')}`,
    }),
    bridge: split(second, () => [second, beyondBridge], {
      ...times,
      fault: `no packets between {culprits} on one side and ${beyondBridge.join(', ')} on the other; ${bridge} reaches both`,
      pattern: 'asymmetric-partition',
      also: ['network-partition'],
      culpritsAccepted: [...second, ...beyondBridge],
    }),
    'rack-crash': crash(first, { ...times, match }),
    'majority-crash': crash([...second, ...third], { ...times, match, ...noMajority('node-crash') }),
    'rack-pause': pause(second, { ...times, match }),
    'node-crash': crash(second.at(-1), { ...times, match }),
    'node-pause': pause(first.at(-1), { ...times, match }),
    'isolate-node': cutOff(bridge, times),
  };
}

/** Those of `scenarios` that are named. */
export const only = (names, scenarios) => Object.fromEntries(names.map((name) => [name, scenarios[name]]));

/** No fault: a new host is made a member (`join`, which starts it), then an old one goes for good (`leave`). */
export const replaceMember = (oldName, newName, { join, leave }) =>
  planned(`${newName} added as a new member, then ${oldName} decommissioned for good`, async (lab) => {
    await lab.addHosts([newName], { own: ['/srv'] });
    lab.node(newName, lab.host(newName));
    await join(lab, lab.host(newName));
    await lab.sleep(15);
    lab.say(`planned removal of ${oldName}`);
    await leave(lab, lab.host(oldName));
  });

/** No packets between the sides (lists of names) that `sidesOf` makes of the picked names. */
function split(pick, sidesOf, truth) {
  const setRules = (action) => (lab, picked) => {
    const sides = sidesOf(picked.map((host) => host.name));
    for (const side of sides) {
      const others = sides.flat().filter((name) => !side.includes(name));
      const from = others.map((name) => lab.host(name).ip).join(',');
      for (const name of side) run(lab.host(name), ['iptables', action, 'INPUT', '-s', from, '-j', 'DROP']);
    }
  };
  return { pattern: 'network-partition', pick, ...truth, inject: setRules('-A'), heal: setRules('-D') };
}

/** Picks a rack; a leader that is elsewhere takes the place of its last host. */
const withLeader = (rack, leader) => async (lab) =>
  [...new Set([await leader(lab), ...rack])].slice(0, rack.length).sort();

/** Picks a rack; if the leader is in it, `substitute` takes its place. */
const withoutLeader = (rack, leader, substitute) => async (lab) => {
  const leading = await leader(lab);
  return rack.map((name) => (name === leading ? substitute : name));
};
