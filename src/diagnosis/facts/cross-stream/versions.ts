import { append, groupBy } from '../../../common/collections.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { isIdName, isShardKeyName } from '../../../logs/fields/names.ts';
import { compareExcerpts, toContrasts } from '../excerpt.ts';
import type { Fact, OutOfOrderFact, SameBeforeFact, StaleVersionFact } from '../fact.ts';
import type { FactCollector } from '../fact-collector.ts';
import { RESOURCE } from '../fields/values.ts';
import type { VersionRecord } from '../fields/version-log.ts';

/** A read that is concurrent with a write may be this stale. */
const OLD_MS = 500;
/** The number of entities that must change for their versions to count as an order. */
const MIN_CHANGING = 10;
const MIN_STALE = 5;
const MIN_FRESH = 10;
const MIN_SHARE = 0.1;
/** The share of stale records that is tolerated before the spell. */
const MAX_STALE_BEFORE = 0.02;

type StreamRecord = VersionRecord & { stream: string };

interface Marked {
  record: TracedRecord;
  /** A record that had a newer version well before. */
  newer: StreamRecord | undefined;
}

/**
 * Finds stale reads, and versions written twice or out of order, across all streams. Of the fields that may
 * identify an entity, it uses the one under which versions go back least often.
 */
export function versionFacts(collectors: readonly FactCollector[]): Fact[] {
  const names = new Set(collectors.flatMap(({ versions }) => [...versions.records.keys()]));
  const namings = [...names]
    .map((field) => {
      const entities = changingEntities(field, collectors);
      const all = entities.flatMap(markStale);
      return {
        field,
        entities,
        all,
        fit: consistency(all) * (isShardKeyName(field) || isIdName(field) ? 1 : UNNAMED_PENALTY),
      };
    })
    .sort((a, b) => b.fit - a.fit);
  // A gateway logs in request paths the entities that services log in fields.
  return namings.filter(({ field }, i) => i === 0 || field === RESOURCE).flatMap(factsUnder);
}

function factsUnder({
  field,
  entities,
  all,
}: {
  field: string;
  entities: StreamRecord[][];
  all: Marked[];
}): Fact[] {
  all.sort((a, b) => compareExcerpts(a.record.excerpt, b.record.excerpt));
  const groups = groupBy(all, ({ record }) => `${record.stream} ${record.templateId}`);
  return [...groups.values()].flatMap<Fact>(
    (marked) =>
      versionStream(
        field,
        marked.map(({ record }) => record),
      ) ??
      (entities.length >= MIN_CHANGING ? findStaleReads(field, marked) : undefined) ??
      [],
  );
}

/** Added to the denominator, because a field with few records can fit by chance. */
const PRIOR_RECORDS = 50;
/** An amount can track the version for a while, so fields named like an id or key are preferred. */
const UNNAMED_PENALTY = 0.7;

function consistency(all: readonly Marked[]): number {
  return all.filter(({ newer }) => !newer).length / (all.length + PRIOR_RECORDS);
}

/** The records of each entity that has several versions, in time order. */
function changingEntities(field: string, collectors: readonly FactCollector[]): StreamRecord[][] {
  const mask = collectors.reduce((all, { versions }) => all | versions.mask, 0);
  const entities = new Map<number, StreamRecord[]>();
  for (const { stream, versions } of collectors) {
    for (const record of versions.records.get(field) ?? []) {
      if ((record.hash & mask) !== 0) continue;
      append(entities, record.hash, { ...record, stream });
    }
  }
  return [...entities.values()]
    .filter((own) => own.some(({ version }) => version !== own[0]?.version))
    .map((own) => own.sort((a, b) => a.timeMs - b.timeMs));
}

/** Marks the records of one entity whose version is older than one logged well before. */
function markStale(own: readonly StreamRecord[]): Marked[] {
  const origins = new Map(own.toReversed().map((record) => [record.version, record]));
  let newest: StreamRecord | undefined;
  let settled = 0;
  return own.map((record) => {
    for (; (own[settled]?.timeMs ?? Number.POSITIVE_INFINITY) <= record.timeMs - OLD_MS; settled++)
      if (newest === undefined || (own[settled]?.version ?? 0) > newest.version) newest = own[settled];
    return {
      record: { ...record, origin: origins.get(record.version) ?? record },
      newer: newest && record.version < newest.version ? newest : undefined,
    };
  });
}

/** Finds a spell of stale versions in a template that normally has the latest. */
function findStaleReads(field: string, marked: readonly Marked[]): StaleVersionFact | undefined {
  const from = marked.findIndex(
    ({ newer }, i) => newer && marked.slice(i, i + MIN_FRESH).filter((one) => one.newer).length > 1,
  );
  const to = marked.findLastIndex(({ newer }) => newer);
  const first = marked[from]?.record;
  const last = marked[to]?.record;
  if (first === undefined || last === undefined || from < MIN_FRESH) return undefined;
  const old = marked.slice(from, to + 1).filter(({ newer }) => newer);
  const before = marked.slice(0, from).filter(({ newer }) => newer);
  if (
    old.length < MIN_STALE ||
    old.length < (to + 1 - from) * MIN_SHARE ||
    before.length > from * MAX_STALE_BEFORE
  )
    return undefined;
  return {
    kind: 'stale-version',
    stream: first.stream,
    templateId: first.templateId,
    startMs: first.timeMs,
    endMs: last.timeMs,
    excerpts: old.slice(0, 8).map(({ record }) => record.excerpt),
    contrasts: toContrasts(old.flatMap(({ record, newer }) => (newer ? [[newer, record] as const] : []))),
    field,
    stale: old.length,
    among: to + 1 - from,
  };
}

/** A version in one stream, with the stream and template that logged it first. */
interface TracedRecord extends VersionRecord {
  stream: string;
  origin: { stream: string; templateId: number };
}

/** The number of records that must each have the next version of their entity before an anomaly counts. */
const MIN_IN_ORDER = 20;
const MIN_PAIRS = 5;
/** Updates further apart were not concurrent. */
const CONCURRENT_MS = 2_000;

/**
 * Checks a template that logs every version once and in order, as writers and event consumers do. A version that
 * its writer creates twice is a lost update. One that follows a higher version was reordered. Undefined if the
 * template does not behave this way.
 * @param records of one template, in time order
 */
function versionStream(
  field: string,
  records: readonly TracedRecord[],
): (SameBeforeFact | OutOfOrderFact)[] | undefined {
  const newest = new Map<number, TracedRecord>();
  const named = new Set<string>();
  const twice: Pair[] = [];
  const late: Pair[] = [];
  let inOrder = 0;
  for (const record of records) {
    const { hash, version } = record;
    const last = newest.get(hash);
    const isNew = named.size < named.add(`${hash} ${version}`).size;
    if (last === undefined || version > last.version) newest.set(hash, record);
    if (last === undefined) continue;
    if (version === last.version + 1) inOrder++;
    else if (inOrder < MIN_IN_ORDER) return undefined;
    else if (version < last.version && isNew) late.push([last, record]);
    else if (isWrittenAgain(last, record)) twice.push([last, record]);
  }
  return inOrder < MIN_IN_ORDER
    ? undefined
    : [...overwritten(field, twice), ...overtaken(field, late, records)];
}

type Pair = readonly [TracedRecord, TracedRecord];

function isWrittenAgain(
  last: TracedRecord,
  { version, timeMs, origin, stream, templateId }: TracedRecord,
): boolean {
  const isWriter = origin.stream === stream && origin.templateId === templateId;
  return isWriter && version === last.version && timeMs - last.timeMs <= CONCURRENT_MS;
}

function overwritten(keyField: string, pairs: readonly Pair[]): SameBeforeFact[] {
  return commonFields(pairs).map((base) => ({
    kind: 'same-before',
    ...base,
    keyField,
    beforeField: 'version',
    afterField: 'version',
    conflicts: pairs.length,
  }));
}

function overtaken(field: string, pairs: readonly Pair[], all: readonly TracedRecord[]): OutOfOrderFact[] {
  const [sender, ...others] = new Set(pairs.map(([, { origin }]) => origin.stream));
  return commonFields(pairs).map((base) => ({
    kind: 'out-of-order',
    ...base,
    field: `version of ${field}`,
    late: pairs.length,
    among: all.filter(({ timeMs }) => timeMs >= base.startMs && timeMs <= base.endMs).length,
    places: median(pairs.map(([newer, older]) => newer.version - older.version)),
    ...(sender !== undefined && sender !== base.stream && others.length === 0 && { sentBy: sender }),
  }));
}

/** The stream, interval and excerpts of a fact. Empty if there are too few pairs. */
function commonFields(pairs: readonly Pair[]) {
  const records = [...new Set(pairs.flat())];
  const [first] = records;
  if (first === undefined || pairs.length < MIN_PAIRS) return [];
  const { stream, templateId, timeMs: startMs } = first;
  return [
    {
      stream,
      templateId,
      startMs,
      endMs: records.at(-1)?.timeMs ?? startMs,
      excerpts: records.slice(0, 8).map(({ excerpt }) => excerpt),
      contrasts: toContrasts(pairs),
    },
  ];
}
