import type { BadRequestsFact, BadRouteFact } from '../../facts/fact.ts';
import { countedOf } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { instancesCalled, serviceCalled } from '../../nodes/service-called.ts';
import type { Case } from '../case.ts';
import { distinct, listNames } from '../hypothesis.ts';
import { duration, during } from '../wording.ts';

/** Requests that went badly, all of a service or those of one route, with the node that tells of them. */
export type BadAnswers = (BadRequestsFact | BadRouteFact) & { node: Node };

/** Requests that went badly, with the proxy that tells of them and the nodes that they were sent to. */
export interface BadCalls extends BadRequestsFact {
  node: Node;
  callees: Node[];
}

/** The pattern that a trouble most often is, its title, what befell the requests, and what else it may be. */
type Meaning = readonly [
  pattern: string,
  title: (whom: string, proxy: string) => string,
  befell: string,
  doubt?: string,
];

export const MEANINGS: Readonly<Record<BadRequestsFact['trouble'], Meaning>> = {
  refused: [
    'node-crash',
    (whom, proxy) => `${proxy} gets no response from ${whom}`,
    'got no response',
    'That is typical of refused or reset connections.',
  ],
  'none-healthy': [
    'node-crash',
    (whom, proxy) => `${proxy} has no healthy server for ${whom}`,
    'found no healthy server',
    'The servers may be down, or only failing their health checks.',
  ],
  unreachable: [
    'network-partition',
    (whom, proxy) => `${proxy} cannot reach ${whom}`,
    'timed out while connecting',
    'A host that is down looks the same.',
  ],
  timeout: [
    'latency-spike',
    (whom, proxy) => `requests from ${proxy} to ${whom} time out`,
    'timed out',
    'A paused or partitioned server looks the same.',
  ],
  overflow: [
    'connection-exhaustion',
    (whom, proxy) => `${proxy} has no connections left for ${whom}`,
    'hit the limit on connections or pending requests',
  ],
  error: [
    'cascading-failure',
    (whom, proxy) => `${proxy} gets server errors from ${whom}`,
    'got a server error',
  ],
  rejected: ['version-skew', (whom) => `${whom} rejects requests`, 'got a client error'],
  slow: ['latency-spike', (whom) => `${whom} became slow`, 'ran slowly'],
};

const NAMED = 3;

/** The servers where only some of a service had the trouble or their logs are at hand, else the service. */
export function calleesOf({ directory, nodes }: Case, fact: BadAnswers): Node[] {
  const servers = fact.servers.map(
    (name) => directory.resolve(name, fact.node) ?? directory.byHostName(name),
  );
  const name = serviceCalled(fact.service);
  if (name === undefined) return fact.service === undefined ? distinct(servers) : [fact.node];
  if (fact.spared.length > 0 || servers.some(({ streams }) => streams.length > 0)) return distinct(servers);
  const own = instancesCalled(fact.service, nodes).filter((node) => node !== fact.node);
  return own.length > 0 ? own : [directory.byHostName(name)];
}

/** What an access log shows, in numbers; who was well meanwhile, and who else was not. */
export function accountOf(root: BadCalls, rest: readonly BadCalls[]): string {
  const { node, callees, service, spared, trouble, count, retried } = root;
  const [, , , doubt] = MEANINGS[trouble];
  const others = [...spared.slice(0, NAMED), ...(spared.length > NAMED ? ['others'] : [])].join(', ');
  const of = serviceCalled(service);
  const fellows = distinct(rest.map((call) => call.node)).filter((other) => other !== node);
  const further = distinct(...rest.map((call) => call.callees)).filter((other) => !callees.includes(other));
  return [
    numbersOf(root, callees),
    retried > 0 && `Another server answered ${retried === count ? 'all' : retried} of them.`,
    spared.length > 0 && `Its other servers${of ? ` for ${of}` : ''} show no such errors (${others}).`,
    fellows.length > 0 && `The access logs of ${listNames(fellows)} also show problems then.`,
    further.length > 0 && `Requests to ${listNames(further)} also had problems.`,
    callees.length === 0 && 'The access log does not name the upstream; check the error log.',
    doubt,
  ]
    .filter(Boolean)
    .join(' ');
}

/** How many requests went badly, when, and how they usually go. */
export function numbersOf(root: BadAnswers, callees: readonly Node[] = []): string {
  const { node, count, among } = root;
  const to = callees.length === 0 ? '' : ` to ${listNames(callees)}`;
  const whose = root.kind === 'bad-route' ? `for ${root.route} on` : callees.length > 0 ? 'from' : 'on';
  const well = root.kind === 'bad-route' && root.wellRoutes > 0 ? ` ${wellRoutesTold(root.wellRoutes)}` : '';
  return `${count === among && count > 1 ? `All ${among} requests` : countedOf(count, among, 'request')} ${whose} ${node.name}${to} ${during(root.startMs, root.endMs)} ${befallen(root)}.${well}`;
}

/** What befell bad requests, against how the others go. */
export function befallen({ trouble, status, usualShare, usualMs, tookMs }: BadAnswers): string {
  const [, , befell] = MEANINGS[trouble];
  if (trouble === 'slow') return `${befell}: about ${duration(tookMs)}, normally ${duration(usualMs ?? 0)}`;
  const mostly = trouble === 'rejected' ? ` (${status})` : '';
  return `${befell}${mostly}${usualShare === undefined ? '' : `, up from ${percent(usualShare)}`}`;
}

/** A sentence on how many other routes were well. */
export function wellRoutesTold(count: number): string {
  return count === 1 ? 'Another route was served normally.' : `${count} other routes were served normally.`;
}

function percent(share: number): string {
  return share === 0 ? 'none' : `${Number((share * 100).toPrecision(2))} %`;
}
