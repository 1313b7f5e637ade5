import { median } from '../statistics/quantile.ts';
import { contrastsOf } from './excerpt.ts';
import type { OutOfOrderFact, SameBeforeFact } from './fact.ts';
import type { VersionSight } from './version-log.ts';

/** A version that a stream names, and the record of any stream that named it first. */
export interface TracedSight extends VersionSight {
  stream: string;
  origin: { stream: string; templateId: number };
}

/** So many records in a row each name the next version of their thing. */
const CALM = 20;
const AT_LEAST = 5;
/** Updates further apart did not run at once. */
const TOGETHER_MS = 2_000;

/**
 * What goes wrong in a kind of record that names each version of each thing once and in order, as who writes them and who
 * gets their events do. A version that its writer makes twice is a lost update; one that comes after a higher one was
 * overtaken. Undefined where the records (of one kind, in order of time) are no such stream.
 */
export function versionStream(
  field: string,
  sights: readonly TracedSight[],
): (SameBeforeFact | OutOfOrderFact)[] | undefined {
  const newest = new Map<number, TracedSight>();
  const named = new Set<string>();
  const twice: Pair[] = [];
  const late: Pair[] = [];
  let calm = 0;
  for (const sight of sights) {
    const { hash, version } = sight;
    const last = newest.get(hash);
    const isNew = named.size < named.add(`${hash} ${version}`).size;
    if (last === undefined || version > last.version) newest.set(hash, sight);
    if (last === undefined) continue;
    if (version === last.version + 1) calm++;
    else if (calm < CALM) return undefined;
    else if (version < last.version && isNew) late.push([last, sight]);
    else if (isWrittenAgain(last, sight)) twice.push([last, sight]);
  }
  return calm < CALM ? undefined : [...overwritten(field, twice), ...overtaken(field, late, sights)];
}

type Pair = readonly [TracedSight, TracedSight];

function isWrittenAgain(
  last: TracedSight,
  { version, timeMs, origin, stream, templateId }: TracedSight,
): boolean {
  const isWriter = origin.stream === stream && origin.templateId === templateId;
  return isWriter && version === last.version && timeMs - last.timeMs <= TOGETHER_MS;
}

function overwritten(keyField: string, pairs: readonly Pair[]): SameBeforeFact[] {
  return baseOf(pairs).map((base) => ({
    kind: 'same-before',
    ...base,
    keyField,
    beforeField: 'version',
    afterField: 'version',
    clashes: pairs.length,
  }));
}

function overtaken(field: string, pairs: readonly Pair[], all: readonly TracedSight[]): OutOfOrderFact[] {
  const [sender, ...others] = new Set(pairs.map(([, { origin }]) => origin.stream));
  return baseOf(pairs).map((base) => ({
    kind: 'out-of-order',
    ...base,
    field: `version of ${field}`,
    late: pairs.length,
    among: all.filter(({ timeMs }) => timeMs >= base.startMs && timeMs <= base.endMs).length,
    places: median(pairs.map(([newer, older]) => newer.version - older.version)),
    ...(sender !== undefined && sender !== base.stream && others.length === 0 && { sentBy: sender }),
  }));
}

/** Who, when and which lines; nothing where the pairs are too few. */
function baseOf(pairs: readonly Pair[]) {
  const sights = [...new Set(pairs.flat())];
  const [first] = sights;
  if (first === undefined || pairs.length < AT_LEAST) return [];
  const { stream, templateId, timeMs: startMs } = first;
  return [
    {
      stream,
      templateId,
      startMs,
      endMs: sights.at(-1)?.timeMs ?? startMs,
      excerpts: sights.slice(0, 8).map(({ seen }) => seen),
      contrasts: contrastsOf(pairs),
    },
  ];
}
