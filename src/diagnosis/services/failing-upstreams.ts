import type { BadRequestsFact } from '../../facts/fact.ts';
import { serviceCalled } from '../../nodes/service-called.ts';
import { type Case, factsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';
import { accountOf, type BadCalls, calleesOf, MEANINGS } from './bad-calls.ts';
import { blameCalled } from './blame-called.ts';
import { ofSilentServices } from './of-silent-services.ts';

/** What is over sooner is a restart or a hiccup. */
const LASTING_MS = 8_000;
/** Answers that are late by less must be so for longer. */
const SLOW = { takesMs: 1_000, lastsMs: 20_000 };
const NEAR_MS = 15_000;
/** A proxy that says why it got no answer is convincing; what else it shows is likely; a few bad requests are a hint. */
const STRENGTH = { told: 0.64, likely: 0.58, nameless: 0.52, hint: 0.45 };
const FEW = 0.08;
/** What other records tell so well needs no second telling. */
const KNOWN = 0.55;

/**
 * What the access logs of proxies say of the servers behind them, where no other rule tells of that time: which of them gave
 * no answers, errors or late answers. Of callers in a chain, the one that is called last is the culprit.
 */
export function failingUpstreams(model: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const { input, isExcused } = model;
  const calls = factsOf(input, 'bad-requests')
    .filter((fact) => isLasting(fact) && !isAnswerOfApplication(input, fact))
    .map((fact) => ({ ...fact, callees: calleesOf(input, fact) }))
    .filter(
      ({ callees, startMs, endMs }) =>
        !callees.some((node) => isExcused(node, startMs) && isExcused(node, (startMs + endMs) / 2)),
    );
  return rootsOf(calls).flatMap(({ root, rest }) => {
    const plain = hypothesisOf(input, root, rest);
    const one = blamed(input, plain, root);
    const same = known.filter((other) => !other.background && overlap(other, one, 0));
    // A proxy's own durations rise with those of its servers.
    const absorbs = same.filter(
      ({ pattern, culprits }) =>
        pattern === 'latency-spike' &&
        one.culprits.length > 0 &&
        culprits.every((node) => one.nodes.includes(node) && !one.culprits.includes(node)),
    );
    const isEcho = mayBeEcho(input, one);
    const isTold = same.some(
      (other) =>
        other.strength >= (isEcho ? STRENGTH.hint : KNOWN) &&
        !absorbs.includes(other) &&
        other.startMs <= one.startMs + NEAR_MS,
    );
    return isTold
      ? []
      : {
          ...one,
          absorbs,
          ...(isEcho && { unspecific: true, strength: Math.min(one.strength, STRENGTH.nameless) }),
        };
  });
}

function blamed(input: Case, plain: Hypothesis, root: BadCalls): Hypothesis {
  if (plain.pattern === 'cascading-failure') return blameCalled(input, plain, root.count);
  const isNameless = root.trouble === 'timeout' && plain.culprits.length === 0;
  return (isNameless ? ofSilentServices(input, plain) : undefined) ?? plain;
}

/** Errors from an address or a short name that no log bears, beside logs of other applications: it may be their service, and they may tell more. */
function mayBeEcho(input: Case, { pattern, culprits, nodes }: Hypothesis): boolean {
  return (
    pattern === 'cascading-failure' &&
    culprits.every(({ streams, name }) => streams.length === 0 && !/\.[a-z]/i.test(name)) &&
    input.nodes.some(
      (other) => other.kind === undefined && !nodes.some(({ cluster: family }) => family === other.cluster),
    )
  );
}

function isLasting({ trouble, startMs, endMs, tookMs, service, servers }: BadRequestsFact): boolean {
  // Any scanner brings these about.
  if (trouble === 'rejected') return false;
  // Errors and durations of a server's own are no word about another.
  if ((trouble === 'error' || trouble === 'slow') && serviceCalled(service) === undefined)
    if (service !== undefined || servers.length === 0) return false;
  return endMs - startMs >= (trouble === 'slow' && tookMs < SLOW.takesMs ? SLOW.lastsMs : LASTING_MS);
}

/** Whether a 502 or a 504 in a log that names no server is one that an application behind it has given itself. */
function isAnswerOfApplication(input: Case, fact: BadRequestsFact): boolean {
  const isOwn = ({ service, servers }: BadRequestsFact): boolean =>
    service === undefined && servers.length === 0;
  return (
    isOwn(fact) &&
    factsOf(input, 'bad-requests').some(
      (other) =>
        other.trouble === 'error' && isOwn(other) && other.status === fact.status && overlap(other, fact, 0),
    )
  );
}

/** Each trouble with what goes with it: other proxies that see the same, and callers that fail for their callee's sake. */
function rootsOf(calls: readonly BadCalls[]): { root: BadCalls; rest: BadCalls[] }[] {
  const blamesOn = (call: BadCalls): boolean =>
    calls.some(
      (other) =>
        call.callees.includes(other.node) && !other.callees.includes(other.node) && overlap(call, other, 0),
    );
  // What one calls by a name that no log bears may be another caller here, whose own calls are over sooner.
  const mayBlameOn = (call: BadCalls): boolean =>
    call.callees.every(({ streams }) => streams.length === 0) &&
    calls.some(
      (other) =>
        other.trouble === call.trouble &&
        other.node.cluster !== call.node.cluster &&
        other.callees.some(({ streams }) => streams.length > 0) &&
        (other.usualMs ?? 0) < (call.usualMs ?? 0) &&
        overlap(call, other, 0),
    );
  const rankOf = (call: BadCalls): number =>
    (blamesOn(call) || mayBlameOn(call) ? 4 : 0) +
    (call.callees.length === 0 ? 2 : 0) +
    (isPassedOn(call) ? 1 : 0);
  const groups: { root: BadCalls; rest: BadCalls[] }[] = [];
  for (const call of calls.toSorted((a, b) => rankOf(a) - rankOf(b) || b.count - a.count)) {
    const group = groups.find(({ root, rest }) =>
      [root, ...rest].some((other) => overlap(call, other, 0) && goesWith(call, other)),
    );
    if (group) group.rest.push(call);
    else groups.push({ root: call, rest: [] });
  }
  return groups;
}

function isPassedOn({ trouble }: BadCalls): boolean {
  return trouble === 'error' || trouble === 'slow';
}

/** Two troubles that begin and end together are seldom two. */
function goesWith(call: BadCalls, other: BadCalls): boolean {
  return (
    call.callees.some((node) => node === other.node || other.callees.includes(node)) ||
    (Math.abs(call.startMs - other.startMs) <= NEAR_MS && Math.abs(call.endMs - other.endMs) <= NEAR_MS)
  );
}

function hypothesisOf(input: Case, root: BadCalls, rest: readonly BadCalls[]): Hypothesis {
  const all = [root, ...rest];
  const alike = all.filter(({ trouble, node }) => trouble === root.trouble && node === root.node);
  const callers = distinct(all.map(({ node }) => node));
  const culprits = distinct(
    root.callees,
    alike.flatMap(({ callees }) => callees.filter((node) => !callers.includes(node))),
  );
  const ofCulprits = all.filter(
    (call) => call === root || call.callees.some((node) => culprits.includes(node)),
  );
  const [pattern, title] = MEANINGS[goesOn(input, root) ? 'error' : root.trouble];
  return {
    pattern,
    culprits,
    nodes: distinct(culprits, callers, ...all.map(({ callees }) => callees)),
    startMs: Math.min(...ofCulprits.map(({ startMs }) => startMs)),
    endMs: endOfTrouble(input, [{ timeMs: Math.max(...ofCulprits.map(({ endMs }) => endMs)) }]),
    title: title(listNames(culprits) || 'a server', root.node.name),
    summary: accountOf(root, rest),
    proofs: all.flatMap((call) =>
      call.excerpts
        .slice(0, call === root ? undefined : 1)
        .map((seen) => ({ ...seen, node: call.node, weight: call === root ? 4 : 3 })),
    ),
    support: all.reduce((sum, { count }) => sum + count, 0),
    structural: true,
    ...(culprits.length === 0 && { unspecific: true }),
    strength: strengthOf(root),
  };
}

function strengthOf(call: BadCalls): number {
  if (call.count < call.among * FEW) return STRENGTH.hint;
  if (call.callees.length === 0) return STRENGTH.nameless;
  return isPassedOn(call) || call.trouble === 'timeout' ? STRENGTH.likely : STRENGTH.told;
}

/** Whether servers that seem to be down write their logs all the while. */
function goesOn({ activity }: Case, { trouble, callees, startMs, endMs }: BadCalls): boolean {
  const thirdMs = (endMs - startMs) / 3;
  return (
    MEANINGS[trouble][0] === 'node-crash' &&
    callees.length > 0 &&
    callees.every((node) => (activity.get(node)?.count(startMs + thirdMs, endMs - thirdMs) ?? 0) > 0)
  );
}
