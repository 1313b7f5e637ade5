import type { IdLink } from './compare-streams.ts';
import { type Contrast, contrastsOf } from './excerpt.ts';
import type { IdEntry } from './id-table.ts';

type HashedEntry = IdEntry & { hash: number };

/** Ids of one link, each with what the other link knows of it. */
export interface IdPairs {
  matched: { a: IdEntry; b: IdEntry }[];
  /** Ids that the other link lacks, by their hash. */
  alone: () => HashedEntry[];
}

const PROBES = 48;
/** Fewer common ids, and the fields speak of different things. */
const MIN_COMMON = 8;

const known = new WeakMap<IdLink, Map<IdLink, IdPairs | undefined>>();

/** Looks each id of `a` up in `b`; undefined where they hardly share any. Looked up once for each two links. */
export function pairIds(a: IdLink, b: IdLink): IdPairs | undefined {
  let ofA = known.get(a);
  if (ofA === undefined) {
    ofA = new Map();
    known.set(a, ofA);
  }
  if (!ofA.has(b)) ofA.set(b, lookUp(a, b));
  return ofA.get(b);
}

function lookUp(a: IdLink, b: IdLink): IdPairs | undefined {
  const mask = a.set.mask | b.set.mask;
  let probes = 0;
  let hits = 0;
  const step = Math.max(1, Math.floor(a.set.ids.size / PROBES));
  let i = 0;
  for (const hash of a.set.ids.keys()) {
    if (i++ % step !== 0 || (hash & mask) !== 0) continue;
    probes++;
    if (b.set.ids.has(hash)) hits++;
  }
  if (hits === 0 || hits < probes * 0.02) return undefined;
  const [own, theirs] = [entriesOf(a), entriesOf(b)];
  const matched: IdPairs['matched'] = [];
  for (const entry of own.values()) {
    const other = theirs.get(entry.hash);
    if (other !== undefined) matched.push({ a: entry, b: other });
  }
  const alone = () => [...own.values()].filter(({ hash }) => (hash & mask) === 0 && !theirs.has(hash));
  return matched.length >= MIN_COMMON ? { matched, alone } : undefined;
}

const entries = new WeakMap<IdLink, Map<number, HashedEntry>>();

/** The ids of a link as objects, made once: forty services that share request ids are thousands of pairs. */
function entriesOf(link: IdLink): Map<number, HashedEntry> {
  const own =
    entries.get(link) ?? new Map([...link.set.ids].map(([hash, entry]) => [hash, { hash, ...entry }]));
  entries.set(link, own);
  return own;
}

/** Records of two links about one id, side by side. */
export function contrastsBetween(a: IdLink, b: IdLink, matched: IdPairs['matched']): Contrast[] {
  return contrastsOf(
    matched.map((pair) => [
      { seen: pair.a.seen, stream: a.stream.stream },
      { seen: pair.b.seen, stream: b.stream.stream },
    ]),
  );
}
