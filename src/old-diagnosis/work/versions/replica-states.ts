import { distinct, groupBy, maxBy } from '../../../common/collections.ts';
import { isClockName } from '../../../logs/fields/names.ts';
import type { StreamExcerpt } from '../../read/excerpt.ts';
import type { Vocabulary } from '../../records/statements/vocabulary.ts';
import {
  type Entry,
  isWriterPlace,
  namedActor,
  quote,
  type Records,
  type Slot,
  slotsOf,
} from '../entries.ts';
import { oddSteps } from './odd-steps.ts';

/** Replicas that logged different data for the same version or vector clock. */
export interface Divergence {
  /** The name of the hash or value. */
  readonly field: string;
  /** The versions are vector clocks, or the records speak of merging. */
  readonly isMerged: boolean;
  /** The field is named as a hash of the whole state. */
  readonly isWholeState: boolean;
  /** The hashes cover the whole state at one vector clock, which only replicas of the same data share. */
  readonly mustAgree: boolean;
  /** In time order. */
  readonly conflicts: readonly Conflict[];
  /** The number of versions at which all replicas agreed. */
  readonly agreed: number;
  /** All records were compared. Otherwise, more versions agreed. */
  readonly isWhole: boolean;
  /** The number of different values on which at least two replicas agreed. */
  readonly sharedValues: number;
  /** Each object that differed was equal again at a later version. */
  readonly hasConverged: boolean;
}

/** One version of one object with several values. */
interface Conflict {
  readonly object: string;
  /** Two records that differ, the earlier first. */
  readonly lines: readonly [StreamExcerpt, StreamExcerpt];
  /** The replicas outside the majority, or all if there is none. */
  readonly outliers: readonly { readonly replica: string; readonly stream: string }[];
}

/** A record with a version and the data at that version. */
interface Report {
  readonly entry: Entry;
  readonly versionName: string;
  readonly version: string;
  readonly field: string;
  readonly data: string;
}

const HASH = /^[\w+/=:-]{4,130}$/;
/** A hexadecimal value that counts as a hash whatever its name. */
const HEX = /^(?:0x)?(?=\d{0,63}[a-f])[\da-f]{8,64}$/;
const MAX_KEY_NAMES = 3;
/** The largest share of versions at which a replica may contradict itself, if versions are to determine values. */
const MAX_AMBIGUOUS_SHARE = 0.2;

/** Compares the hashes and values that replicas log for equal versions. */
export function divergences(records: Records): Divergence[] {
  const { vocabulary } = records;
  const nameIn = (probe: Entry): string | undefined => reportOf(probe, vocabulary)?.versionName;
  const { entries, isWhole } = records.select(
    (probe) => nameIn(probe) !== undefined,
    oddSteps(nameIn, ['tie'], vocabulary),
  );
  const reports = entries.flatMap((entry) => reportOf(entry, vocabulary) ?? []);
  return [...groupBy(reports, ({ versionName, field }) => `${versionName} ${field}`).values()].flatMap(
    (own) => {
      // A leader and its followers may word the same report differently.
      const together = compare(own, vocabulary);
      const templates = [...groupBy(own, ({ entry }) => entry.templateId).values()];
      const apart = templates.length > 1 ? templates.flatMap((one) => compare(one, vocabulary) ?? []) : [];
      const found =
        together && (templates.length === 1 || together.sharedValues > 1) ? [together, ...apart] : apart;
      const worst = maxBy(found, ({ conflicts }) => conflicts.length);
      return worst ? { ...worst, isWhole } : [];
    },
  );
}

function reportOf(entry: Entry, vocabulary: Vocabulary): Report | undefined {
  const { values, vectors, events } = entry;

  const isOwn = (name: string): boolean => !vocabulary.means(name, 'other', 'unrelated');
  const own = [...values].filter(([name]) => isOwn(name));
  const [field, data] =
    own.find(([name, value]) => vocabulary.means(name, 'hash') && HASH.test(value)) ??
    own.find(
      ([name, value]) => vocabulary.means(name, 'value') && (name !== 'state' || /[\d{]/.test(value)),
    ) ??
    own.find(
      ([name, value]) => HEX.test(value) && !vocabulary.means(name, 'id', 'task', 'worker', 'object'),
    ) ??
    [];
  if (field === undefined || data === undefined) return undefined;
  // The value of a rejected write is not the replica's.
  if (events.has('reject') && !events.has('merge') && !vocabulary.means(field, 'hash')) return undefined;
  const numbers = own.filter(
    ([name, value]) =>
      name !== field && vocabulary.means(name, 'version', 'position') && /^v?\d+$/.test(value),
  );
  const lists = [...vectors].filter(([name]) => name !== field && isOwn(name));
  const [versionName, version] =
    lists.find(([name]) => isClockName(name) || vocabulary.means(name, 'version')) ??
    maxBy(numbers, ([name]) => -vocabulary.rankOf(name)) ??
    // Any two statistics look like a clock, so an unnamed list counts only beside a hash.
    (vocabulary.means(field, 'hash') ? lists[0] : undefined) ??
    [];
  return versionName === undefined || !version ? undefined : { entry, versionName, version, field, data };
}

function compare(
  reports: readonly Report[],
  vocabulary: Vocabulary,
): Omit<Divergence, 'isWhole'> | undefined {
  const [first] = reports;
  if (first === undefined) return undefined;
  const { field, versionName } = first;
  const entries = reports.map(({ entry }) => entry);
  const slots = slotsOf(entries).filter(({ name }) => name !== field && name !== versionName);
  const named = namedActor(entries, slots, vocabulary);
  const isOneLog = entries.every(({ stream }) => stream === first.entry.stream);
  const placed = slots.find(({ name, distinct: all }) => isWriterPlace(name) && all.size > 1);
  const replicaName = named ?? (isOneLog ? placed?.name : undefined);
  if (isOneLog && replicaName === undefined) return undefined;
  const replicaOf = ({ entry }: Report): string => entry.values.get(replicaName ?? '\0') ?? entry.stream;
  const others = slots.filter(
    ({ name, distinct: all }) =>
      name !== replicaName && all.size > 1 && !vocabulary.means(name, 'worker', 'unrelated', 'hash', 'value'),
  );
  const keyNames = objectNames(reports, others, replicaOf, vocabulary);
  if (keyNames === undefined) return undefined;

  const conflicts: Conflict[] = [];
  const shared = new Set<string>();
  const differing = new Set<string>();
  let agreed = 0;
  for (const same of groupBy(reports, (report) => `${keyOf(report, keyNames)} ${report.version}`).values()) {
    // A replica may log a version before it has applied it, so its last word counts.
    const latest = [...new Map(same.map((report) => [replicaOf(report), report])).values()];
    const sides = [...groupBy(latest, ({ data }) => data).values()].sort((a, b) => b.length - a.length);
    const [[usual, second] = [], [odd] = []] = sides;
    if (usual === undefined || latest.length < 2) continue;
    if (second !== undefined) shared.add(usual.data);
    const object = keyOf(usual, keyNames);
    if (odd === undefined) {
      agreed++;
      if (
        latest.length >= (conflicts.at(-1)?.outliers.length ?? 0) &&
        conflicts.at(-1)?.outliers.every(({ replica }) => latest.some((one) => replicaOf(one) === replica))
      )
        differing.delete(object);
      continue;
    }
    differing.add(object);
    const hasMajority = (sides[0]?.length ?? 0) > (sides[1]?.length ?? 0);
    const [earlier, later] = usual.entry.timeMs <= odd.entry.timeMs ? [usual, odd] : [odd, usual];
    conflicts.push({
      object,
      lines: [quote(earlier.entry), quote(later.entry)],
      outliers: sides
        .slice(hasMajority ? 1 : 0)
        .flat()
        .map((report) => ({ replica: replicaOf(report), stream: report.entry.stream })),
    });
  }
  const isHash = vocabulary.means(field, 'hash');
  const isVector = first.entry.vectors.has(versionName);
  // Small values are often equal by chance.
  const isCoincidence = !isHash && !isVector && agreed < conflicts.length / 2;
  if (conflicts.length === 0 || isCoincidence) return undefined;
  const saysState =
    vocabulary.means(field, 'state') || first.entry.words.some((word) => vocabulary.means(word, 'state'));
  return {
    field,
    isMerged: isVector || entries.some(({ words }) => words.includes('crdt')),
    isWholeState: isHash && saysState,
    mustAgree:
      isHash && saysState && isVector && isClockName(versionName) && (named !== undefined || !isOneLog),
    conflicts,
    agreed,
    sharedValues: shared.size,
    hasConverged: differing.size === 0,
  };
}

function keyOf({ entry }: Report, names: readonly string[]): string {
  return names.map((name) => entry.values.get(name)).join('/');
}

/**
 * The names that identify the versioned object: those that the vocabulary knows, and as many others as it takes for
 * each replica to have one value per version. Undefined if no choice achieves that.
 */
function objectNames(
  reports: readonly Report[],
  slots: readonly Slot[],
  replicaOf: (report: Report) => string,
  vocabulary: Vocabulary,
): string[] | undefined {
  const ambiguity = (names: readonly string[]): number => {
    const groups = groupBy(
      reports,
      (report) => `${replicaOf(report)} ${keyOf(report, names)} ${report.version}`,
    );
    const ambiguous = [...groups.values()].filter((same) => same.some(({ data }) => data !== same[0]?.data));
    return ambiguous.length / groups.size;
  };
  let names = slots.flatMap(({ name }) => (vocabulary.means(name, 'object', 'task') ? name : []));
  let share = ambiguity(names);
  const recurring = slots.filter((slot) => slot.distinct.size * 2 <= reports.length);
  for (let added = 0; share > 0 && added < MAX_KEY_NAMES; added++) {
    const trials = recurring.map(({ name, isNumeric }) => {
      const tried = distinct(names, [name]);
      return { tried, isNumeric, left: ambiguity(tried) };
    });
    const best = maxBy(trials, ({ left, isNumeric }) => -left - Number(isNumeric) / reports.length);
    if (best === undefined || best.left > share / 2) break;
    [names, share] = [best.tried, best.left];
  }
  return share <= MAX_AMBIGUOUS_SHARE ? names : undefined;
}
