import { protocolCalledIn } from '../nodes/client-libraries.ts';
import { KNOWN_SERVERS } from '../nodes/known-servers.ts';
import type { Node } from '../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from './case.ts';
import { dependenciesOf } from './dependencies.ts';
import { type ClusterModel, distinct } from './hypothesis.ts';
import { primaryAt } from './leaders/primary-at.ts';
import { quotesServerError, quotesStatus } from './server-error.ts';

// Who states a fault need not have it: callers and clients pass on what they were told.

const ECHO_BEFORE_MS = 10_000;
const ECHO_AFTER_MS = 2_000;

/** A caller that quotes its callee's trouble: it names another node that states the same itself at that time. */
export function isEcho(model: ClusterModel, seen: Observation): boolean {
  // A proxy answers in the words of whoever stands behind it.
  if (seen.subjects.every(({ kind }) => kind === 'proxy') && isPassedOn(model, seen)) return true;
  const near = { fromMs: seen.timeMs - ECHO_BEFORE_MS, toMs: seen.timeMs + ECHO_AFTER_MS };
  return seen.subjects.some((subject) => {
    const same = observationsOf(model.input, [seen.signal], { ...near, observer: subject });
    if (same.length === 0 || isServerOf(seen.observer, subject)) return false;
    return (
      !same.some(({ subjects }) => subjects.includes(seen.observer)) || !saidItFirst(model, seen, subject)
    );
  });
}

/** Of two that name each other in one trouble, the first to say it quotes nobody; at one time, the one that tells no status. */
function saidItFirst({ input }: ClusterModel, { signal, observer }: Observation, other: Node): boolean {
  const [own] = observationsOf(input, [signal], { observer });
  const [theirs] = observationsOf(input, [signal], { observer: other });
  if (own === undefined || theirs === undefined) return false;
  const quotes = (seen: Observation): boolean => quotesStatus(seen) || quotesServerError(seen);
  return own.timeMs === theirs.timeMs ? !quotes(own) || quotes(theirs) : own.timeMs < theirs.timeMs;
}

const PASSED_ON_MS = 30_000;

/** A client that passes on what its server told it, without the server's name: the server states it itself at that time. */
function isPassedOn(model: ClusterModel, seen: Observation): boolean {
  if (!PASSED_ON.has(seen.signal)) return false;
  const isClient = isMereClient(model, seen.observer);
  const { dependsOn } = dependenciesOf(model.input);
  const beforeMs = LASTING.has(seen.signal) ? LASTING_MS : alarmStoodMs(model.input, seen) + PASSED_ON_MS;
  const near = { fromMs: seen.timeMs - beforeMs, toMs: seen.timeMs + PASSED_ON_MS };
  return observationsOf(model.input, [seen.signal], near).some(
    ({ observer }) =>
      observer !== seen.observer &&
      observer.cluster !== seen.observer.cluster &&
      !isServerOf(seen.observer, observer) &&
      (quotesStatus(seen) ||
        dependsOn(seen.observer, observer) ||
        isServerOf(observer, seen.observer) ||
        (isClient && !isMereClient(model, observer))),
  );
}

/** A server tells once of its alarm on memory and once of the end of it, and its clients all the time between. */
function alarmStoodMs(input: Case, { signal, timeMs }: Observation): number {
  if (signal !== 'memory-pressure') return 0;
  const told = observationsOf(input, [signal, 'memory-relieved'], { toMs: timeMs });
  const last = told.findLast(({ observer }) => observer.kind !== undefined);
  return last?.signal === signal ? timeMs - last.timeMs : 0;
}

/** Whether one is known to serve others (a database, a broker) and the other is not: it names its client, and is no echo of it. */
function isServerOf(one: Node, other: Node): boolean {
  return one.kind !== undefined && other.kind === undefined;
}

/** Whether nothing says that a node serves anybody: no kind, no port, no other node that speaks of it but its server. */
function isMereClient({ input }: ClusterModel, node: Node): boolean {
  if (node.kind !== undefined || node.ports.size > 0) return false;
  return observationsAbout(input, node).every(
    ({ observer }) => observer === node || (observer.kind !== undefined && observer.kind !== 'proxy'),
  );
}

/** The node a stated fact is about, as the catalogue places it. */
export function whoseFault(model: ClusterModel, seen: Observation): Node {
  if (gotNoSocket(model, seen)) return seen.observer;
  const about = model.input.catalogue.signals.get(seen.signal)?.about ?? 'self';
  if (about === 'self' && !isToldByClient(model, seen))
    return (
      toldOfOther(model, seen) ??
      namedByAll(model, seen) ??
      namedBefore(model, seen) ??
      toldOfServer(model, seen) ??
      answeredByLeader(model, seen) ??
      seen.observer
    );
  return seen.subjects[0] ?? seen.observer;
}

/** Whether a call failed before it left its machine: the one that it was meant for has nothing to do with it. */
function gotNoSocket({ input }: ClusterModel, seen: Observation): boolean {
  if (seen.signal !== 'connections-exhausted' || quotesStatus(seen)) return false;
  const { observer, timeMs, line } = seen;
  return observationsOf(input, ['no-socket'], { observer, fromMs: timeMs, toMs: timeMs }).some(
    (other) => other.line === line,
  );
}

/** What a node suffers from for a while, and may say itself only later: its disk is full, and another knew it first. */
const LASTING = new Set(['no-space']);
const LASTING_MS = 60_000;

/** The node that a line names, where it says the same about that time, and not as the answer that it got from the stream. */
function toldOfOther(
  { input }: ClusterModel,
  { signal, timeMs, observer, subjects, attrs }: Observation,
): Node | undefined {
  if (!LASTING.has(signal)) return undefined;
  // A leader that watches the disks of all says whose it means.
  if (attrs.peer !== undefined) return subjects[0];
  const near = { fromMs: timeMs - LASTING_MS, toMs: timeMs + LASTING_MS };
  return subjects.find(
    (subject) =>
      (subject.cluster === observer.cluster || dependenciesOf(input).dependsOn(observer, subject)) &&
      observationsOf(input, [signal], { ...near, observer: subject }).some(
        (theirs) => !(theirs.subjects.includes(observer) && quotesServerError(theirs)),
      ),
  );
}

const SAME_MATTER_MS = 5_000;

/** The one node that several name in the same words at one time: they quote its answer. */
function namedByAll({ input }: ClusterModel, { signal, timeMs, templateId }: Observation): Node | undefined {
  if (!PASSED_ON.has(signal)) return undefined;
  const near = { fromMs: timeMs - SAME_MATTER_MS, toMs: timeMs + SAME_MATTER_MS };
  const alike = observationsOf(input, [signal], near).filter((seen) => seen.templateId === templateId);
  const [named, ...others] = distinct(alike.map(({ subjects }) => subjects[0]));
  return others.length === 0 && distinct(alike.map(({ observer }) => observer)).length > 1
    ? named
    : undefined;
}

/** The server that a client named with the same words shortly before or after, where it names nobody: it sums up. */
function namedBefore(model: ClusterModel, seen: Observation): Node | undefined {
  const { signal, observer, subjects, timeMs } = seen;
  if (!PASSED_ON.has(signal) || subjects.length > 0 || !isMereClient(model, observer)) return undefined;
  const near = { observer, fromMs: timeMs - SAME_MATTER_MS, toMs: timeMs + SAME_MATTER_MS };
  const [named, ...others] = distinct(
    observationsOf(model.input, [signal], near).flatMap((other) => other.subjects),
  );
  return others.length === 0 && !namesByChance(model, seen) ? named : undefined;
}

/** Whoever dies of it means itself. */
const OWN = ['panic', 'oom-killed'];

/**
 * The server that is meant where clients of different software say the same at one time, and name nobody: what no two of
 * them have in common but the one server that the logs know.
 */
function toldOfServer({ input }: ClusterModel, { signal, timeMs, subjects }: Observation): Node | undefined {
  if (!PASSED_ON.has(signal) || subjects.length > 0) return undefined;
  const near = { fromMs: timeMs - PASSED_ON_MS, toMs: timeMs + PASSED_ON_MS };
  const tellers = distinct(observationsOf(input, [signal], near).map(({ observer }) => observer));
  const families = new Set(tellers.map(({ cluster: family }) => family));
  if (families.size < 2 || tellers.some(isKnownServer)) return undefined;
  if (observationsOf(input, OWN, near).some(({ observer }) => tellers.includes(observer))) return undefined;
  return tellers.some((teller) => hasUntroubledFellows(input, teller, tellers, timeMs))
    ? undefined
    : onlyServer(input);
}

function isKnownServer({ kind, name }: Node): boolean {
  return kind !== undefined || KNOWN_SERVERS.some(({ called }) => called.test(name));
}

/** Whether most others of its software work on without that complaint: they call the same server. */
function hasUntroubledFellows(
  input: Case,
  { cluster: family }: Node,
  tellers: readonly Node[],
  timeMs: number,
): boolean {
  const busy = input.nodes.filter(
    (node) =>
      node.cluster === family && (input.activity.get(node)?.count(timeMs, timeMs + PASSED_ON_MS) ?? 0) > 0,
  );
  return busy.filter((node) => !tellers.includes(node)).length > busy.length / 2;
}

/** The primary of the time, or the only server, where a client that names nobody was refused a write in the words of a server. */
function answeredByLeader(model: ClusterModel, seen: Observation): Node | undefined {
  if (!quotesUnnamedServer(model, seen)) return undefined;
  const protocol = protocolCalledIn(seen);
  const only = onlyServer(model.input);
  const mayBeIt = protocol === undefined || (only?.protocol ?? protocol) === protocol;
  return primaryAt(model.input, model.leadership, seen.timeMs, protocol) ?? (mayBeIt ? only : undefined);
}

/** Whether a record is a client's, in the words of a server that it does not name. */
export function quotesUnnamedServer(
  model: ClusterModel,
  { signal, observer, subjects, timeMs, file }: Observation,
): boolean {
  // A deadlock or a conflict that a server reports is its client's doing.
  const marks = PASSED_ON.has(signal) ? ['server-answer', 'server-quoted'] : ['server-answer'];
  const answers = observationsOf(model.input, marks, { observer, fromMs: timeMs, toMs: timeMs });
  const own = answers.filter((answer) => answer.file === file);
  // An application serves others, and is a client all the same.
  const isClient =
    isMereClient(model, observer) || (observer.kind === undefined && own.some(protocolCalledIn));
  return own.length > 0 && subjects.length === 0 && isClient;
}

function onlyServer(input: Case): Node | undefined {
  const [server, ...others] = input.nodes.filter(({ kind }) => kind !== undefined);
  return others.length === 0 ? server : undefined;
}

/** Answers that a client only passes on: nobody ever speaks of it, others speak of the node it names. */
function isToldByClient(model: ClusterModel, seen: Observation): boolean {
  const [subject] = seen.subjects;
  if (subject === undefined || subject.cluster === seen.observer.cluster || isAcceptedCaller(subject, seen))
    return false;
  return (
    PASSED_ON.has(seen.signal) &&
    isMereClient(model, seen.observer) &&
    !namesByChance(model, seen) &&
    !failsWithAll(model, seen)
  );
}

const MOSTLY = 2 / 3;

/** Whether a node mostly states a trouble without any name: one in a few records is of its data (a label, a key). */
function namesByChance({ input }: ClusterModel, { signal, observer, timeMs }: Observation): boolean {
  const near = { observer, fromMs: timeMs - PASSED_ON_MS, toMs: timeMs + PASSED_ON_MS };
  const alike = observationsOf(input, [signal], near);
  return alike.filter(({ subjects }) => subjects.length === 0).length > alike.length * MOSTLY;
}

/** Whether a node finds no room in its work with several, whose logs know nothing of it: it stores what it fetches from them. */
function failsWithAll({ input }: ClusterModel, { signal, observer, timeMs }: Observation): boolean {
  if (!LASTING.has(signal)) return false;
  const told = observationsOf(input, [signal], { fromMs: timeMs - LASTING_MS, toMs: timeMs + LASTING_MS });
  const named = distinct(told.flatMap(({ subjects }) => subjects.slice(0, 1)));
  return (
    named.length > 1 &&
    named.every((node) => input.activity.has(node)) &&
    told.every((seen) => seen.observer === observer)
  );
}

/** Whether a record names one as a socket does that has accepted its connection: mapped into IPv6 (RFC 4291, 2.5.5.2). */
function isAcceptedCaller({ name }: Node, { text }: Observation): boolean {
  return text.includes(`::ffff:${name}`);
}

/** What a server tells its clients of itself. */
const PASSED_ON = new Set([
  'blocked-by-command',
  'connections-exhausted',
  'data-corruption',
  'device-failed',
  'disk-error',
  'limit-reached',
  'memory-pressure',
  'out-of-memory',
  'no-space',
  'read-only-rejected',
  'overload',
]);
