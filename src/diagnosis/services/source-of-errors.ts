import type { BadRequestsFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf, type NodeFact, observationsOf } from '../case.ts';
import { dependenciesOf } from '../dependencies.ts';
import { distinct, listNames, overlap } from '../hypothesis.ts';
import { countOf as weightOf } from '../stated-fault.ts';
import { duration } from '../wording.ts';

/** A time in which a node answered with server errors. */
export type Errors = NodeFact & BadRequestsFact;

/** The errors of the service at which those of others begin, and a sentence on what tells so. */
export interface SourceOfErrors {
  facts: Errors[];
  why: string;
}

const FAILED_CALLS = ['upstream-failed', 'circuit-open'];
/** Fewer words of failed calls for each error are of the everyday ones. */
const TELLS = 0.2;
/** A caller passes on no more errors than it gets, but for its everyday ones. */
const AT_MOST = 1.3;
/** Of the next fastest one's time. */
const FASTER = 0.8;

/** Tells of services that all answer with errors the one that is called last, and by what. */
type Sign = (input: Case, services: readonly Errors[][]) => SourceOfErrors | undefined;

/**
 * Of several services that answer with server errors at one time, the one whose errors the others pass on. Undefined where nothing
 * tells, or where another has more errors than it could have got from that one.
 */
export function sourceOfErrors(input: Case, facts: readonly Errors[]): SourceOfErrors | undefined {
  const own = facts.filter(({ node }) => node.kind !== 'proxy');
  const services = [...groupBy(own, ({ node }) => node.cluster).values()];
  if (services.length < 2) return undefined;
  const [source] = [calledByAll, quotedByCallers, soonestOver].flatMap((sign) => sign(input, services) ?? []);
  if (!source || services.some((other) => countOf(other) > countOf(source.facts) * AT_MOST)) return undefined;
  const callers = distinct(own.flatMap((fact) => (source.facts.includes(fact) ? [] : fact.node)));
  return { ...source, why: `Requests on ${listNames(callers)} also failed; ${source.why}.` };
}

const calledByAll: Sign = (input, services) => {
  const { dependsOn } = dependenciesOf(input);
  const calls = (caller: readonly Errors[], callee: readonly Errors[]): boolean =>
    caller.some((one) => callee.some((other) => dependsOn(one.node, other.node)));
  const last = services.filter((one) =>
    services.every((other) => other === one || (calls(other, one) && !calls(one, other))),
  );
  return only(last, 'they call the failing service, directly or indirectly');
};

/** One that tells of no failed call may as well be a gateway before the others: it is not, if they quote its answers. */
const quotedByCallers: Sign = (input, services) => {
  const soonest = soonestOver(input, services)?.facts;
  const quoted = services.filter(
    (service) =>
      (soonest ?? service) === service &&
      !tellsOfFailedCalls(input, service) &&
      quotersOf(input, service).length > 0,
  );
  return only(quoted, `the failed calls report its status (${quoted[0]?.[0]?.status})`);
};

/** A caller's time holds that of its callee. */
const soonestOver: Sign = (_, services) => {
  if (services.flat().some(({ usualMs }) => usualMs === undefined)) return undefined;
  const [first, second] = services.toSorted((a, b) => tookMsOf(a) - tookMsOf(b));
  if (!first || !second || tookMsOf(first) > tookMsOf(second) * FASTER) return undefined;
  const why = `its requests failed fastest (after ${duration(tookMsOf(first))}, the next after ${duration(tookMsOf(second))}), as expected at the end of a call chain`;
  return { facts: first, why };
};

function only([facts, ...others]: readonly Errors[][], why: string): SourceOfErrors | undefined {
  return facts && others.length === 0 ? { facts, why } : undefined;
}

/** Whether some that answer with errors tell of calls of their own that failed meanwhile, beyond the everyday ones. */
export function tellsOfFailedCalls(input: Case, service: readonly Errors[]): boolean {
  const calls = factsOf(input, 'bad-requests').filter(
    (call) => call.service !== undefined && call.trouble !== 'slow' && call.trouble !== 'rejected',
  );
  return service.some((fact) => {
    const span = { observer: fact.node, fromMs: fact.startMs, toMs: fact.endMs };
    const words = observationsOf(input, FAILED_CALLS, span);
    return (
      weightOf(words) >= fact.count * TELLS ||
      calls.some((call) => call.node === fact.node && overlap(call, fact, 0))
    );
  });
}

/** The others that say meanwhile that their calls got the status of some answers; nobody where few records do. */
export function quotersOf(input: Case, answers: readonly Errors[]): Node[] {
  const quoters = answers.flatMap(({ node, status, count, startMs, endMs }) => {
    const words = observationsOf(input, FAILED_CALLS, { fromMs: startMs, toMs: endMs }).filter(
      ({ observer, text }) => observer.cluster !== node.cluster && statusQuotedIn(text) === status,
    );
    return weightOf(words) >= count * TELLS ? words.map(({ observer }) => observer) : [];
  });
  return distinct(quoters);
}

/** The last one: a record names its writer's own answer before the error behind it. */
function statusQuotedIn(text: string): number {
  return Number(text.match(/(?<![\w.:-])50[0-4](?![\w.])/g)?.at(-1));
}

function tookMsOf(service: readonly Errors[]): number {
  return service.reduce((sum, { tookMs, count }) => sum + tookMs * count, 0) / countOf(service);
}

function countOf(service: readonly Errors[]): number {
  return service.reduce((sum, { count }) => sum + count, 0);
}
