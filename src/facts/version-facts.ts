import { groupBy } from '../statistics/collections.ts';
import { compareExcerpts, contrastsOf } from './excerpt.ts';
import type { Fact, StaleVersionFact } from './fact.ts';
import type { FactCollector } from './fact-collector.ts';
import { isIdName, isSpreadName } from './field-role.ts';
import { RESOURCE } from './values-of.ts';
import type { VersionSight } from './version-log.ts';
import { type TracedSight, versionStream } from './version-streams.ts';

/** What is read while it is written may be a little old. */
const OLD_MS = 500;
/** So many things must be seen to change for their versions to be an order. */
const CHANGING = 10;
const MIN_STALE = 5;
const MIN_FRESH = 10;
const MIN_SHARE = 0.1;
/** Before the first old version a kind of record hardly ever holds one. */
const CALM = 0.02;

type Sight = VersionSight & { stream: string };

interface Judged {
  sight: TracedSight;
  /** A record that named a newer version well before. */
  newer: Sight | undefined;
}

/**
 * What the versions of things show over all streams: old ones that are read, versions made twice or out of order. Of the
 * values that may name the things, it is the one under which versions least often go back.
 */
export function versionFacts(collectors: readonly FactCollector[]): Fact[] {
  const names = new Set(collectors.flatMap(({ versions }) => [...versions.sights.keys()]));
  const namings = [...names]
    .map((field) => {
      const things = changingThings(field, collectors);
      const all = things.flatMap(judge);
      return { field, things, all, fit: fitOf(all) * (isSpreadName(field) || isIdName(field) ? 1 : UNNAMED) };
    })
    .sort((a, b) => b.fit - a.fit);
  // A gateway names in its paths what services name in members.
  return namings.filter(({ field }, i) => i === 0 || field === RESOURCE).flatMap(factsUnder);
}

function factsUnder({ field, things, all }: { field: string; things: Sight[][]; all: Judged[] }): Fact[] {
  all.sort((a, b) => compareExcerpts(a.sight.seen, b.sight.seen));
  const kinds = groupBy(all, ({ sight }) => `${sight.stream} ${sight.templateId}`);
  return [...kinds.values()].flatMap<Fact>(
    (judged) =>
      versionStream(
        field,
        judged.map(({ sight }) => sight),
      ) ??
      (things.length >= CHANGING ? staleOf(field, judged) : undefined) ??
      [],
  );
}

/** So many records are counted against any name: a few fit by chance. */
const DOUBT = 50;
/** An amount goes along with the version for a while; a name that tells of things is more likely. */
const UNNAMED = 0.7;

function fitOf(all: readonly Judged[]): number {
  return all.filter(({ newer }) => !newer).length / (all.length + DOUBT);
}

/** The records of each thing that is named in several versions, in order of time. */
function changingThings(field: string, collectors: readonly FactCollector[]): Sight[][] {
  const mask = collectors.reduce((all, { versions }) => all | versions.mask, 0);
  const things = new Map<number, Sight[]>();
  for (const { stream, versions } of collectors) {
    for (const sight of versions.sights.get(field) ?? []) {
      if ((sight.hash & mask) !== 0) continue;
      const known = things.get(sight.hash);
      if (known === undefined) things.set(sight.hash, [{ ...sight, stream }]);
      else known.push({ ...sight, stream });
    }
  }
  return [...things.values()]
    .filter((own) => own.some(({ version }) => version !== own[0]?.version))
    .map((own) => own.sort((a, b) => a.timeMs - b.timeMs));
}

/** Which records of one thing hold an older version than one that was seen well before. */
function judge(own: readonly Sight[]): Judged[] {
  const origins = new Map(own.toReversed().map((sight) => [sight.version, sight]));
  let newest: Sight | undefined;
  let settled = 0;
  return own.map((sight) => {
    for (; (own[settled]?.timeMs ?? Number.POSITIVE_INFINITY) <= sight.timeMs - OLD_MS; settled++)
      if (newest === undefined || (own[settled]?.version ?? 0) > newest.version) newest = own[settled];
    return {
      sight: { ...sight, origin: origins.get(sight.version) ?? sight },
      newer: newest && sight.version < newest.version ? newest : undefined,
    };
  });
}

/** Records of a kind that hold the latest version of things, and for a time older ones. */
function staleOf(field: string, judged: readonly Judged[]): StaleVersionFact | undefined {
  const from = judged.findIndex(
    ({ newer }, i) => newer && judged.slice(i, i + MIN_FRESH).filter((one) => one.newer).length > 1,
  );
  const to = judged.findLastIndex(({ newer }) => newer);
  const first = judged[from]?.sight;
  const last = judged[to]?.sight;
  if (first === undefined || last === undefined || from < MIN_FRESH) return undefined;
  const old = judged.slice(from, to + 1).filter(({ newer }) => newer);
  const before = judged.slice(0, from).filter(({ newer }) => newer);
  if (old.length < MIN_STALE || old.length < (to + 1 - from) * MIN_SHARE || before.length > from * CALM)
    return undefined;
  return {
    kind: 'stale-version',
    stream: first.stream,
    templateId: first.templateId,
    startMs: first.timeMs,
    endMs: last.timeMs,
    excerpts: old.slice(0, 8).map(({ sight }) => sight.seen),
    contrasts: contrastsOf(old.flatMap(({ sight, newer }) => (newer ? [[newer, sight] as const] : []))),
    field,
    stale: old.length,
    among: to + 1 - from,
  };
}
