import { counted } from '../../logs/plural.ts';
import { isPublicAddress } from '../../nodes/address.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { byTime, type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { neededIn } from '../excerpt.ts';
import { isLeftOut } from '../forming/meetings.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { endsAtFault, restartedEnd, restartedHolder, withoutRelayed } from '../naming/login-ends.ts';
import { rejectionsOf } from '../services/rejections-of.ts';
import { countOf, episodesOf, troublesOf } from '../stated-fault.ts';
import { withReason } from '../with-reason.ts';
import { during, opening } from '../wording.ts';

const AT_LEAST = 2;
/** RFC 9110, 15.5.2 and 15.5.4. */
const NOT_LET_IN = [401, 403];

/** Logins refused between components: certificates, passwords, cookies. The culprit is the end that all refusals share. */
export function refusedLogins(model: ClusterModel): Hypothesis[] {
  const refusals = withoutRelayed(
    model,
    [...observationsOf(model.input, ['tls-failure', 'auth-failure']), ...turnedAway(model)].sort(byTime),
  );
  const found: Hypothesis[] = [];
  for (const whole of troublesOf(refusals, 45_000)) {
    const episode = sinceFormed(model, whole);
    const first = episode[0];
    const last = episode.at(-1);
    if (!first || !last) continue;
    if (
      isSlip(model.input, episode) ||
      (episode.every((seen) => isOfStop(model, seen)) && !rejectsCertificate(model.input, first, last)) ||
      (areMoments(episode) && episode.every((seen) => isOfHandover(model, seen))) ||
      cameTooLate(model, first, last) ||
      isBacklog(model.input, episode, first, last) ||
      isGuessing(model.input, episode) ||
      isScan(model.input, episode)
    )
      continue;
    const changed = restartedEnd(model, episode) ?? restartedHolder(model, episode);
    const culprits = changed ? [changed] : endsAtFault(model, episode);
    if (culprits.length > 0)
      found.push(withReason(model.input, refusedAt(model.input, culprits, episode, first, last), episode));
  }
  return found;
}

function refusedAt(
  input: Case,
  culprits: Node[],
  episode: readonly Observation[],
  first: Observation,
  last: Observation,
): Hypothesis {
  const kinds = groupBy(episode, (seen) => `${seen.observer.name} ${seen.signal} ${seen.templateId}`);
  const samples = [...kinds.values()].flatMap((kind) => kind.slice(0, 1)).slice(0, 8);
  const streams = distinct(episode.map((seen) => seen.observer));
  const what = episode.every(({ signal }) => signal === 'tls-failure') ? 'TLS handshake' : 'login';
  const refused = episode.every(({ signal }) => signal === first.signal) ? what : 'authentication attempt';
  const [culprit] = culprits;
  const isOne = culprit !== undefined && culprits.length === 1;
  const where = isOne
    ? `between ${culprit.name} and ${othersThan(culprit, episode)}`
    : `on ${listNames(culprits)}`;
  const span = { startMs: first.timeMs, endMs: last.timeMs };
  const answers = rejectionsOf(input, streams, span, ({ status }) => NOT_LET_IN.includes(status));
  const otherEnd = answers?.told ?? 'No line names the other side; look for a shared key or secret.';
  const unnamed = isOne && answers === undefined ? '' : ` ${otherEnd}`;
  return {
    pattern: 'tls-auth-failure',
    culprits,
    nodes: distinct(culprits, streams, answers?.servers ?? []),
    startMs: first.timeMs,
    endMs: endOfTrouble(input, episode),
    title: `${what}s ${where} are rejected`,
    summary: `${opening(during(first.timeMs, last.timeMs))}, ${listNames(streams)} logged ${counted(countOf(episode), `rejected ${refused}`)}.${unnamed}`,
    proofs: [
      ...samples.map((seen) => proofOf(seen, seen.subjects.length > 0 ? 5 : 4)),
      ...(answers?.proofs ?? []),
    ],
    support: countOf(episode),
    strength: Math.min(0.94, 0.64 + 0.04 * countOf(episode)),
  };
}

const TURNED_AWAY = 8;
/** Of what a caller writes meanwhile, so much is of its refusals: they are no user's who may not do what he tries. */
const MOSTLY_REFUSED = 0.3;

/** What one service forbids another at nearly every call: the caller itself is no longer let in. */
function turnedAway({ input }: ClusterModel): Observation[] {
  const pairs = new Map<string, Observation[]>();
  for (const seen of observationsOf(input, ['permission-denied'])) {
    const [callee] = seen.subjects;
    if (callee === undefined || callee === seen.observer || callee.streams.length === 0) continue;
    const key = `${seen.observer.name}\n${callee.name}`;
    pairs.set(key, [...(pairs.get(key) ?? []), seen]);
  }
  return [...pairs.values()]
    .flatMap((list) =>
      episodesOf(list, 10_000).filter((episode) => {
        const fromMs = episode[0]?.timeMs ?? 0;
        const toMs = episode.at(-1)?.timeMs ?? 0;
        const [first] = episode;
        const written = first && input.activity.get(first.observer)?.count(fromMs, toMs);
        const refused = countOf(episode);
        return written !== undefined && refused >= TURNED_AWAY && refused >= written * MOSTLY_REFUSED;
      }),
    )
    .flat();
}

/** The other end of the refusals, where they tell of one alone. */
function othersThan(culprit: Node, episode: readonly Observation[]): string {
  const ends = distinct(episode.flatMap((seen) => [seen.observer, ...seen.subjects.slice(0, 1)]));
  const all = ends.filter((node) => node !== culprit);
  const heard = all.filter(({ streams }) => streams.length > 0);
  // An address that no log claims may be the culprit's own.
  const others = culprit.hosts.size === 0 && heard.length > 0 ? heard : all;
  return others.length > 0 && others.length <= 2 ? others.map(({ name }) => name).join(' or ') : 'others';
}

/**
 * Whether refusals are too few to be more than a slip of a finger. Between nodes that speak two records are enough; a stranger
 * must try more often, and a server may write several kinds of record for each try.
 */
function isSlip(input: Case, episode: readonly Observation[]): boolean {
  if (episode.some(({ subjects }) => subjects.some((node) => node.streams.length > 0)))
    return countOf(episode) < neededIn(input, AT_LEAST);
  const tries = [...groupBy(episode, ({ observer }) => observer).values()].map((own) =>
    Math.max(...[...groupBy(own, ({ templateId }) => templateId).values()].map(countOf)),
  );
  return tries.reduce((sum, count) => sum + count, 0) < neededIn(input, AT_LEAST + 1);
}

const MANY_STRANGERS = 5;

/**
 * Password guessing from outside: refused logins of strangers, none of them a node of the system. They are many, or come from
 * the open internet and have never been let in.
 */
function isGuessing(input: Case, episode: readonly Observation[]): boolean {
  const strangers = distinct(episode.flatMap((seen) => seen.subjects));
  if (episode.some(({ signal }) => signal === 'tls-failure')) return false;
  if (strangers.some((node) => node.streams.length > 0)) return false;
  return (
    strangers.length >= MANY_STRANGERS ||
    (strangers.length > 0 && strangers.every((node) => isOutsider(input, node)))
  );
}

function isOutsider(input: Case, node: Node): boolean {
  return isPublicAddress(node.name) && observationsAbout(input, node).every(({ tone }) => tone !== 'good');
}

/** Callers' ports are of the dynamic range (RFC 6056, 3.2); servers' hardly ever have five digits. */
const CALLERS_PORT = /^:\d{5}/;

/**
 * Handshakes of a few callers from the open internet that fail for no certificate: scanners try every version and cipher. Many
 * would be the users.
 */
function isScan(input: Case, episode: readonly Observation[]): boolean {
  const span = { fromMs: episode[0]?.timeMs ?? 0, toMs: episode.at(-1)?.timeMs ?? 0 };
  if (observationsOf(input, ['certificate-rejected', 'own-certificate-refused'], span).length > 0)
    return false;
  const callers = episode.map(
    ({ caller, subjects, text }) =>
      caller ?? subjects.find(({ name }) => CALLERS_PORT.test(text.slice(text.indexOf(name) + name.length))),
  );
  return (
    new Set(callers).size < MANY_STRANGERS &&
    callers.every((caller) => caller !== undefined && isOutsider(input, caller))
  );
}

const FORMED_CALM_MS = 15_000;

/** Without refusals that ended by themselves while the cluster formed: members have none of the users and passwords at first. */
function sinceFormed({ input, isForming }: ClusterModel, episode: readonly Observation[]): Observation[] {
  const isStarting = ({ observer, subjects, timeMs }: Observation): boolean =>
    [observer, ...subjects].some((node) => isForming(node, timeMs)) &&
    !subjects.some((node) => node.cluster === observer.cluster && isLeftOut(input, node));
  const spells = episodesOf(episode, FORMED_CALM_MS);
  const first = spells.findIndex((spell) => !spell.every(isStarting));
  return first < 0 ? [] : spells.slice(first).flat();
}

const MOMENT_MS = 3_000;
const HELD_UP_MS = 10_000;

/** Refusals of one moment, late in an outage: tokens have run out, callers have left their handshakes. A wrong secret stays wrong. */
function cameTooLate(
  { outages, pauses, crashes }: ClusterModel,
  first: Observation,
  last: Observation,
): boolean {
  // What a process is told as it starts is of its settings.
  const away = [...pauses, ...crashes.filter(({ node }) => node !== first.observer)].map(
    ({ fromMs, toMs = fromMs }) => ({ startMs: fromMs, endMs: toMs }),
  );
  return (
    last.timeMs - first.timeMs <= MOMENT_MS &&
    [...outages, ...away].some(
      ({ startMs, endMs }) => startMs <= first.timeMs - HELD_UP_MS && first.timeMs <= endMs + MOMENT_MS,
    )
  );
}

const BACKLOG = 10;

/** Many handshakes that fail in the moment in which a server ends a silence: their callers have long given up. */
function isBacklog(
  input: Case,
  episode: readonly Observation[],
  first: Observation,
  last: Observation,
): boolean {
  const activity = input.activity.get(first.observer);
  const sinceMs = first.timeMs - HELD_UP_MS;
  // The time before a log is no silence, and at its end nothing shows that they are over.
  if (!activity || activity.firstMs >= sinceMs || input.endMs <= last.timeMs + HELD_UP_MS) return false;
  return (
    countOf(episode) >= BACKLOG &&
    last.timeMs - first.timeMs <= MOMENT_MS &&
    episode.every(({ signal, observer }) => signal === 'tls-failure' && observer === first.observer) &&
    activity.count(sinceMs, first.timeMs - MOMENT_MS) === 0 &&
    !rejectsCertificate(input, first, last)
  );
}

function areMoments(episode: readonly Observation[]): boolean {
  return episodesOf(episode, MOMENT_MS).every(
    (part) => (part.at(-1)?.timeMs ?? 0) - (part[0]?.timeMs ?? 0) <= MOMENT_MS,
  );
}

const HANDOVER_MS = 1_000;

/** Where the leader alone holds a certificate, nobody has one to show in the moment in which the lead passes on. */
function isOfHandover({ input }: ClusterModel, { signal, timeMs }: Observation): boolean {
  const moment = { fromMs: timeMs - HANDOVER_MS, toMs: timeMs + HANDOVER_MS };
  return (
    signal === 'tls-failure' &&
    observationsOf(input, ['leader-stepped-down', 'role-primary'], moment).length > 0
  );
}

/** A certificate that was shown and found wanting is no doing of a stop. */
function rejectsCertificate(input: Case, first: Observation, last: Observation): boolean {
  return (
    observationsOf(input, ['certificate-rejected'], { fromMs: first.timeMs, toMs: last.timeMs }).length > 0
  );
}

const STOPPING_MS = 2_000;

/** A member that is just being stopped as planned has no certificate to show any more; not all say whom they called. */
function isOfStop(
  { input, lives }: ClusterModel,
  { observer, signal, subjects, timeMs }: Observation,
): boolean {
  const fellows = input.nodes.filter(({ cluster: family }) => family === observer.cluster);
  // What the next process is told, however soon, is of its settings.
  const isOfNext = (node: Node, next: Life | undefined): boolean =>
    node === observer && signal === 'auth-failure' && next !== undefined && timeMs > next.startMs;
  return (subjects.length > 0 ? [observer, ...subjects] : fellows).some((node) =>
    lives
      .get(node)
      ?.some(
        ({ ending, endMs }, i, own) =>
          ending === 'orderly' && Math.abs(timeMs - endMs) <= STOPPING_MS && !isOfNext(node, own[i + 1]),
      ),
  );
}
