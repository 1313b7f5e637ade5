import type { GrowthFact } from '../../facts/fact.ts';
import { counted } from '../../logs/plural.ts';
import { factsOf, type NodeFact, type Observation, observationsOf } from '../case.ts';
import { neededIn } from '../excerpt.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, CONNECT_TIMEOUT_MS, type Hypothesis, overlap } from '../hypothesis.ts';
import { isNotice, type StatedFault, statedFaults } from '../stated-fault.ts';
import { clock } from '../wording.ts';

const STARTUP_MS = 10_000;
/** Who finds no room tries again now and then: it had none in between either. */
const RETRY_MS = 60_000;

const DISK_FULL: StatedFault = {
  pattern: 'disk-full',
  always: true,
  hasReasons: true,
  travels: true,
  signals: ['no-space'],
  atLeast: 1,
  strength: [0.88, 0.96],
  title: (who) => `${who} ran out of disk space`,
  calmMs: RETRY_MS,
};

const UNARCHIVED: StatedFault = {
  pattern: 'disk-full',
  signals: ['archive-failed'],
  atLeast: 6,
  strength: [0.45, 0.7],
  title: (who) => `${who} cannot archive its log, which is accumulating on disk`,
  move: (who) => `fix the archive command on ${who}; never delete its log segments by hand`,
  calmMs: 120_000,
};

const SLOW_DISK: StatedFault = {
  pattern: 'slow-disk',
  signals: ['slow-disk'],
  atLeast: 2,
  strength: [0.5, 0.92],
  title: (who) => `the disk on ${who} was slow`,
  unless: (seen, model) =>
    isStarting(model, seen.observer, seen.timeMs) || isWaking(model, seen.observer, seen.timeMs),
  calmMs: 60_000,
};

const MEMORY: StatedFault = {
  pattern: 'memory-exhaustion',
  always: true,
  hasReasons: true,
  weakAsNews: true,
  signals: ['out-of-memory', 'oom-killed', 'memory-pressure'],
  over: ['memory-relieved'],
  atLeast: 1,
  strength: [0.85, 0.95],
  title: (who, episode) =>
    `${who} ${episode.every(({ signal }) => signal === 'memory-pressure') ? 'reached its memory limit' : 'ran out of memory'}`,
  calmMs: RETRY_MS,
};

const CONNECTIONS: StatedFault = {
  pattern: 'connection-exhaustion',
  always: true,
  hasReasons: true,
  signals: ['connections-exhausted', 'pool-exhausted'],
  over: ['overload-relieved'],
  atLeast: 1,
  strength: [0.7, 0.92],
  title: (who) => `${who} ran out of connections`,
  unless: (seen, model) =>
    seen.signal === 'pool-exhausted'
      ? isNotice(seen) || dependencyFails(model, seen)
      : workersWait(model, seen),
};

const LIMIT: StatedFault = {
  pattern: 'limit-reached',
  hasReasons: true,
  signals: ['limit-reached'],
  atLeast: 3,
  strength: [0.6, 0.92],
  title: (who) => `a fixed limit was reached on ${who}`,
  calmMs: RETRY_MS,
};

/** A pool may have its callers wait a moment, as it is there for; that they do so again and again may be trouble. */
const WAITS: StatedFault = {
  ...CONNECTIONS,
  hasReasons: false,
  signals: ['pool-exhausted'],
  atLeast: 5,
  strength: [0.35, 0.55],
  title: (who) => `callers waited for a connection pool on ${who}`,
  unless: (seen, model) => !isNotice(seen) || dependencyFails(model, seen),
};

/** A pool finds its connections dead one by one, and tries for new ones only then. */
const RECONNECTS_MS = 15_000;

/**
 * A pool also runs dry when what it connects to does not answer: then connections time out or are refused as well. One that
 * names no server is most likely of a database, whoever misses that.
 */
function dependencyFails({ input }: ClusterModel, { observer, timeMs, subjects }: Observation): boolean {
  const near = { fromMs: timeMs - 30_000, toMs: timeMs + RECONNECTS_MS };
  return observationsOf(input, UNCONNECTED, near).some((other) =>
    subjects.length > 0
      ? other.observer === observer && other.subjects.some((node) => subjects.includes(node))
      : other.observer.kind === undefined && other.subjects.some(({ kind }) => kind === 'database'),
  );
}

const UNCONNECTED = ['connection-timeout', 'connection-refused', 'no-route', 'dns-failure'];

/** The workers of a web server are all busy also where each waits for a server that takes no connection. */
function workersWait({ input }: ClusterModel, { observer, timeMs }: Observation): boolean {
  const then = { observer, fromMs: timeMs, toMs: timeMs };
  if (observationsOf(input, ['workers-exhausted'], then).length === 0) return false;
  return observationsOf(input, ['connection-timeout', 'no-route'], {
    ...then,
    toMs: timeMs + CONNECT_TIMEOUT_MS,
  }).some(({ subjects }) => subjects.length > 0);
}

/** Disk, memory, connections, ids: what the software says it has run out of. */
export function resources(model: ClusterModel): Hypothesis[] {
  return [SLOW_DISK, MEMORY, WAITS, LIMIT]
    .flatMap((fault) => statedFaults(model, fault))
    .concat(fullDisks(model))
    .concat(
      statedFaults(model, CONNECTIONS).map(
        (fault) => sinceFirstWait(model, fault) ?? sinceFlood(model, fault),
      ),
    )
    .concat(memoryLeak(model));
}

/** A disk that the log filled because it could not be archived has been filling since then. */
function fullDisks(model: ClusterModel): Hypothesis[] {
  const piles = statedFaults(model, UNARCHIVED);
  const withPile = (full: Hypothesis): Hypothesis => {
    const pile = piles.find(
      (one) =>
        one.culprits[0] === full.culprits[0] && one.startMs < full.startMs && overlap(one, full, FLOOD_MS),
    );
    if (pile === undefined) return full;
    return {
      ...full,
      startMs: pile.startMs,
      title: `${full.title}: it could not archive its log`,
      summary: `${full.summary} Archiving had been failing since ${clock(pile.startMs)}, and unarchived segments are not removed.`,
      firstMove: pile.firstMove,
      proofs: [...pile.proofs.slice(0, 1), ...full.proofs],
    };
  };
  return [...statedFaults(model, DISK_FULL).map(withPile), ...piles];
}

/** A pool was empty when the first began to wait who then gave up; undefined where no pool is told of. */
function sinceFirstWait({ input }: ClusterModel, fault: Hypothesis): Hypothesis | undefined {
  const [first] = observationsOf(input, ['pool-exhausted'], { fromMs: fault.startMs, toMs: fault.startMs });
  if (first === undefined) return undefined;
  const isHiccup = fault.support < neededIn(input, STAYS_DRY);
  return {
    ...fault,
    startMs: first.timeMs - Math.min(first.attrs.ms ?? 0, FLOOD_MS),
    strength: isHiccup ? HICCUP : fault.strength,
  };
}

/** A pool that is dry fails all who come; fewer have met a slow moment. */
const STAYS_DRY = 3;
const HICCUP = 0.5;

const FLOOD_MS = 60_000;
const BORDER_MS = 3_000;

/** Connections run out when somebody opens them faster than they close: the fault begins with that flood of records. */
function sinceFlood({ input, isForming }: ClusterModel, fault: Hypothesis): Hypothesis {
  const floods = factsOf(input, 'burst').filter(
    ({ node, startMs, endMs }) =>
      fault.culprits.includes(node) &&
      !isForming(node, startMs) &&
      startMs >= fault.startMs - FLOOD_MS &&
      endMs >= fault.startMs - BORDER_MS,
  );
  const [flood] = floods
    .filter(({ startMs }) => startMs < fault.startMs)
    .sort((a, b) => a.startMs - b.startMs);
  if (flood === undefined) return fault;
  const { node, startMs, count, excerpts } = flood;
  if (startMs >= fault.startMs - BORDER_MS) return { ...fault, startMs };
  return {
    ...fault,
    startMs,
    summary: `${fault.summary} It is dated from ${clock(startMs)}, when a flood of ${counted(count, 'similar line')} began on ${node.name}.`,
    proofs: [
      ...fault.proofs,
      ...excerpts.slice(0, 1).map((one) => ({ ...one, node, weight: 4.5, note: 'from the flood' })),
    ],
  };
}

const MEMORY_FIELD = /heap|rss|mem(?:ory)?|alloc|resident/i;

/** Memory that only grows over many readings. */
function memoryLeak(model: ClusterModel): Hypothesis[] {
  return factsOf(model.input, 'growth')
    .filter((fact) => MEMORY_FIELD.test(fact.field) && fact.to > fact.from * 1.5 && fact.monotone > 0.75)
    .filter((fact) => !isTrifle(fact))
    .map((fact) => ({
      ...factBase(fact, Math.min(0.94, riseOf(model, fact) + 0.2 * (fact.monotone - 0.75))),
      pattern: 'memory-leak',
      ...endOfGrowth(model, fact),
      title: `memory use of ${fact.node.name} keeps growing`,
      summary: `${fact.field} rose from ${amount(fact, fact.from)} to ${amount(fact, fact.to)} (${amount(fact, Math.round(fact.perMinute))} per minute).`,
    }));
}

type Growth = NodeFact & GrowthFact;

const LEVEL_MS = 120_000;

/** Memory that was freed is over; of memory that has long stopped growing nothing says that it was mended. */
function endOfGrowth(
  { input }: ClusterModel,
  { fellBack, endMs }: Growth,
): Pick<Hypothesis, 'endMs' | 'endUnconfirmed'> {
  if (fellBack) return { endMs };
  return input.endMs - endMs > LEVEL_MS ? { endMs, endUnconfirmed: true } : { endMs: undefined };
}

const TRIFLE_MB = 16;
const IN_MB = /mi?b$/i;

/** Any process comes by some megabytes as its caches fill, however few it began with. */
function isTrifle({ field, from, to, inBytes }: Growth): boolean {
  return inBytes ? to - from < TRIFLE_MB * 1e6 : IN_MB.test(field) && to - from < TRIFLE_MB;
}

function amount({ inBytes }: Growth, value: number): string {
  return inBytes ? `${Number((value / 1e6).toPrecision(3))} MB` : String(value);
}

/** In its first minutes a process comes to so many times the memory that it began with. */
const WARM_UP = { times: 3, withinMs: 120_000 };

/** Memory that is collected now and then grows in between, to some times what is left after a collection. */
const COLLECTED = /heap/i;
/** No collection takes longer to come. */
const BETWEEN_COLLECTIONS_MS = 300_000;

/** What a growth of memory says, the larger the more; nothing where a running process freed it again. */
function riseOf(
  { lives }: ClusterModel,
  { node, field, from, to, startMs, endMs, fellBack }: Growth,
): number {
  const isYoung = lives
    .get(node)
    ?.some(
      (life) =>
        life.startBy &&
        life.startMs <= startMs &&
        endMs - life.startMs < WARM_UP.withinMs &&
        startMs - life.startMs < 2 * STARTUP_MS,
    );
  if (isYoung && to < from * WARM_UP.times) return 0;
  const doublings = Math.log2(to / Math.max(1e-9, from));
  const mayBeUsual = COLLECTED.test(field) && endMs - startMs < BETWEEN_COLLECTIONS_MS;
  if (!mayBeUsual) return 0.45 + 0.15 * doublings;
  const died = lives.get(node)?.some((life) => life.startMs > endMs) ?? false;
  return fellBack && !died ? 0 : 0.05 + 0.2 * doublings;
}

function isStarting(model: ClusterModel, node: Hypothesis['culprits'][number], timeMs: number): boolean {
  return (model.lives.get(node) ?? []).some(
    (life) => life.startBy && timeMs >= life.startMs && timeMs - life.startMs < STARTUP_MS,
  );
}

/** Just after a pause the software blames the disk for the time it missed. */
function isWaking(model: ClusterModel, node: Hypothesis['culprits'][number], timeMs: number): boolean {
  return model.pauses.some(
    (pause) =>
      pause.node === node &&
      timeMs >= (pause.toMs ?? pause.fromMs) - 100 &&
      timeMs - (pause.toMs ?? pause.fromMs) < 3_000,
  );
}
