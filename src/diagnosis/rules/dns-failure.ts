import { counted } from '../../logs/plural.ts';
import { isAddress } from '../../nodes/address.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { isUnheardMember } from '../is-unheard-member.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';
import { clock, during } from '../wording.ts';

const LOOKUPS: StatedFault = {
  pattern: 'dns-failure',
  always: true,
  signals: ['dns-failure'],
  atLeast: 2,
  strength: [0.55, 0.9],
  title: (who) => `${who} cannot resolve names`,
  place: (seen) => seen.observer,
};

/** Clients cache answers for a while: they miss a name server at different times. */
const TOGETHER_MS = 20_000;
const AWAY_BEFORE_MS = 30_000;
const AWAY_AFTER_MS = 15_000;
/** Several witnesses make it so sure, if one of them has tried again. */
const SHARED = 0.75;

/** Lookups that fail: the fault of the name server where one is among the logs and nothing speaks for it, or of none that is named where several fail at once, else of the client. */
export function dnsFailure(model: ClusterModel): Hypothesis[] {
  const found = statedFaults(model, LOOKUPS);
  const servers = model.input.nodes.filter((node) => node.kind === 'nameserver');
  return groupsOf(found).flatMap((group) => {
    if (servers.some((server) => isOfRestart(model, server, group))) return [];
    const server = serverAtFault(model, servers, group);
    if (server !== undefined) return [failureOf(model, server, group)];
    const unknown = saidUnknown(model, group);
    const clients = clientsOf(group);
    const missEachOther = unknown.some(({ subjects }) => subjects.some((node) => clients.includes(node)));
    if (clients.length > 1 && (unknown.length === 0 || missEachOther)) return [sharedFailure(model, group)];
    if (unknown.length > 0) return [missingName(model, group, unknown)];
    return group.map((one) => withName(model, one));
  });
}

/** Resolvers remember for some seconds that a server did not answer. */
const REMEMBERED_MS = 10_000;

/** Whether lookups fail only for the moment that a planned restart of a name server takes. */
function isOfRestart(model: ClusterModel, server: Node, group: readonly Hypothesis[]): boolean {
  const { startMs, endMs } = spanOf(model, group);
  const lives = model.lives.get(server) ?? [];
  return (
    group.every((one) => one.endMs !== undefined) &&
    endMs - startMs <= REMEMBERED_MS &&
    lives.some(
      ({ ending, endMs: stoppedMs }, i) =>
        ending === 'orderly' && i < lives.length - 1 && Math.abs(stoppedMs - startMs) <= REMEMBERED_MS / 2,
    )
  );
}

function groupsOf(found: readonly Hypothesis[]): Hypothesis[][] {
  const groups: Hypothesis[][] = [];
  for (const one of [...found].sort((a, b) => a.startMs - b.startMs)) {
    const group = groups.find(([first]) => first !== undefined && one.startMs - first.startMs <= TOGETHER_MS);
    if (group) group.push(one);
    else groups.push([one]);
  }
  return groups;
}

/**
 * Of the name servers the one that was away, or (where several clients fail) the only one, or the only one that wrote
 * nothing. One client that fails alone, while the name servers run, has the fault itself.
 */
function serverAtFault(
  model: ClusterModel,
  servers: readonly Node[],
  group: readonly Hypothesis[],
): Node | undefined {
  const { startMs, endMs } = spanOf(model, group);
  const away = servers.filter((server) => wasAway(model, server, startMs, endMs));
  if (away.length === 1) return away[0];
  const clients = clientsOf(group).filter((node) => !servers.includes(node));
  if (clients.length < 2) return undefined;
  if (servers.length === 1) return servers[0];
  const silent = servers.filter(
    (server) => (model.input.activity.get(server)?.count(startMs, endMs) ?? 0) === 0,
  );
  return silent.length === 1 ? silent[0] : undefined;
}

function clientsOf(group: readonly Hypothesis[]): Node[] {
  return distinct(group.flatMap(({ culprits }) => culprits));
}

/** What the failed lookups of a group have in common, whoever is at fault. */
function together(
  model: ClusterModel,
  group: readonly Hypothesis[],
): Omit<Hypothesis, 'culprits' | 'title' | 'summary'> {
  const { startMs, endMs } = spanOf(model, group);
  return {
    pattern: 'dns-failure',
    nodes: distinct(group.flatMap(({ nodes }) => nodes)),
    startMs,
    endMs: group.some((one) => one.endMs === undefined) ? undefined : endMs,
    proofs: group.flatMap(({ proofs }) => proofs.slice(0, group.length > 1 ? 2 : undefined)),
    support: group.reduce((sum, one) => sum + one.support, 0),
    strength: Math.max(...group.map(({ strength }) => strength)),
  };
}

/** Several nodes do not lose their names at one moment each for a reason of its own. */
function sharedFailure(model: ClusterModel, group: readonly Hypothesis[]): Hypothesis {
  const { startMs, endMs } = spanOf(model, group);
  const all = together(model, group);
  const clients = clientsOf(group);
  const who = listNames(clients);
  const name = onlyName(model, group);
  const orBearer = name
    ? ` All look up only ${name}; under Docker that also fails while ${name} is not running.`
    : '';
  return {
    ...all,
    culprits: [],
    title: `${who} cannot resolve ${name ?? 'names'}`,
    summary: `${counted(all.support, 'failed lookup')} ${during(startMs, endMs)}, on ${counted(clients.length, 'node')} at once. That points to something they share: the DNS server, its records or the network path to it.${orBearer}`,
    firstMove: {
      lasting: `${name ? `check whether ${name} is running; if so, ` : ''}check the DNS server used by ${who} (see resolv.conf) and read its log`,
      over: `${name ? `check whether ${name} was down; if not, ` : ''}read the log of the DNS server used by ${who}, from ${clock(startMs)} on`,
    },
    strength: all.support > clients.length ? Math.max(all.strength, SHARED) : all.strength,
  };
}

/** Who fails at one name alone may have a good resolver and a wrong name. */
function withName(model: ClusterModel, one: Hypothesis): Hypothesis {
  const name = onlyName(model, [one]);
  if (name === undefined) return one;
  return {
    ...one,
    title: `${listNames(one.culprits)} cannot resolve ${name}`,
    summary: `${one.summary} No other name is logged as failing, so either that name or the resolver may be at fault.`,
  };
}

/** The name that the lookups of a group seek, where they tell one and no other. */
function onlyName(model: ClusterModel, group: readonly Hypothesis[]): string | undefined {
  const { startMs, endMs } = spanOf(model, group);
  const asked = clientsOf(group).flatMap((observer) =>
    observationsOf(model.input, ['dns-failure'], { observer, fromMs: startMs, toMs: endMs }),
  );
  const [name, ...others] = new Set(asked.flatMap(namesSought));
  return others.length === 0 ? name : undefined;
}

/** A record that quotes a longer name than its node's may seek just that one in vain. */
function namesSought({ attrs, subjects, text }: Observation): string[] {
  if (attrs.peer !== undefined) return [attrs.peer];
  const words = text.match(HOST_NAMES) ?? [];
  return subjects.flatMap(({ name }) =>
    isAddress(name) ? [] : (words.find((word) => word === name || word.startsWith(`${name}.`)) ?? []),
  );
}

const HOST_NAMES = /[\w-]{1,63}(?:\.[\w-]{1,63}){0,8}/g;

function spanOf({ input }: ClusterModel, group: readonly Hypothesis[]): { startMs: number; endMs: number } {
  return {
    startMs: Math.min(...group.map(({ startMs }) => startMs)),
    endMs: Math.max(...group.map(({ endMs }) => endMs ?? input.endMs)),
  };
}

/** Whether a node stopped, died, stood still or came back about a time; its first start does not count. */
function wasAway(model: ClusterModel, node: Node, startMs: number, endMs: number): boolean {
  const isNear = (timeMs: number): boolean =>
    timeMs >= startMs - AWAY_BEFORE_MS && timeMs <= endMs + AWAY_AFTER_MS;
  const restarted = (model.lives.get(node) ?? [])
    .slice(1)
    .some((life) => life.startBy && isNear(life.startMs));
  const absent = [...model.crashes, ...model.pauses].some(
    ({ node: gone, fromMs, toMs }) =>
      gone === node && (toMs === undefined ? fromMs <= endMs : isNear(toMs) || isNear(fromMs)),
  );
  return restarted || absent;
}

function failureOf(model: ClusterModel, server: Node, group: readonly Hypothesis[]): Hypothesis {
  const { startMs, endMs } = spanOf(model, group);
  const clients = clientsOf(group).filter((node) => node !== server);
  const all = together(model, group);
  const back = (model.lives.get(server) ?? [])
    .slice(1)
    .find((life) => life.startBy && life.startMs >= startMs - AWAY_BEFORE_MS);
  const wrote = model.input.activity.get(server)?.count(startMs, endMs) ?? 0;
  const how = back
    ? `it restarted at ${clock(back.startMs)}`
    : wrote === 0
      ? 'it logged nothing meanwhile'
      : 'it kept running';
  return {
    ...all,
    culprits: [server],
    nodes: distinct([server], all.nodes),
    title: `DNS lookups from ${listNames(clients) || 'clients'} to ${server.name} fail`,
    summary: `${counted(all.support, 'lookup')} from ${listNames(clients) || 'clients'} failed from ${clock(startMs)} to ${clock(endMs)}. ${server.name} is their DNS server; ${how}.`,
    proofs: [
      ...group.flatMap(({ proofs }) => proofs.slice(0, 4)),
      ...(back?.startBy ? [{ ...back.startBy, node: server, weight: 4 }] : []),
    ],
  };
}

/** The answers that there is no such name, where each client of a group got one. */
function saidUnknown(model: ClusterModel, group: readonly Hypothesis[]): Observation[] {
  const { startMs, endMs } = spanOf(model, group);
  const clients = group.flatMap(({ culprits }) => culprits);
  const answers = clients.map((observer) =>
    observationsOf(model.input, ['name-unknown'], { observer, fromMs: startMs, toMs: endMs }),
  );
  return answers.every(({ length }) => length > 0) ? answers.flat() : [];
}

/** The name server works, and has no such name. A client that alone is told so may ask amiss; several do not at once. */
function missingName(
  model: ClusterModel,
  group: readonly Hypothesis[],
  unknown: readonly Observation[],
): Hypothesis {
  const { startMs, endMs } = spanOf(model, group);
  const clients = clientsOf(group);
  // Whom a record calls by an address alone was asked, not sought.
  const naming = unknown.filter((seen) => namesSought(seen).length > 0);
  const sought = distinct(naming.flatMap(({ subjects }) => subjects)).filter(
    (node) => !clients.includes(node) && !isAddress(node.name),
  );
  const all = together(model, group);
  const name = sought.length > 1 ? undefined : (onlyName(model, group) ?? sought[0]?.name);
  const isOfMember = name !== undefined && sought.some((node) => isUnheardMember(model.input, node));
  return {
    ...all,
    culprits: clients.length === 1 && !isOfMember ? clients : sought,
    title: `${listNames(clients)} cannot resolve ${name ?? 'names'}`,
    summary: `${counted(all.support, 'lookup')} failed ${during(startMs, endMs)} because the name does not exist. It is wrong or unregistered, or its owner is down: a stopped container or pod has no DNS name.`,
    firstMove: {
      lasting: 'check whether the service named in these lines is running and ready, and read its log',
      over: `check whether the service named in these lines was down at ${clock(startMs)}, and read its log`,
    },
  };
}
