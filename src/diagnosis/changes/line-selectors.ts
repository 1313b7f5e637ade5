/** For whom: the fields that tell the records of a new error from the other records of its service. */

import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Watch } from '../../common/statistics/usual-rate.ts';
import { isProblem, type LogEvent } from '../../logs/event.ts';
import { retain } from '../../logs/lazy-event.ts';
import type { Attribute } from '../../requests/attributes.ts';
import { matches, type Selector, type Share, splitByAttributes } from '../../requests/split.ts';
import { RecordAttributes } from '../evidence/requests/record-attributes.ts';
import { contains } from '../evidence/time.ts';
import type { Variant } from '../summary/summary.ts';
import type { Node } from '../topology/node.ts';
import type { Run } from './baseline/profile.ts';
import { type Change, isErrorBurst } from './change.ts';
import type { LineKind } from './line-kinds.ts';

/** Delivers the records that some nodes wrote in some periods. False if it could not read them all. */
export type ReadPeriods = (
  nodes: readonly Node[],
  periods: readonly Watch[],
  take: (event: LogEvent, node: Node) => void,
) => Promise<boolean>;

interface Row {
  readonly view: Map<string, Attribute>;
  readonly variant: Variant | undefined;
  /** How many records it stands for. */
  readonly weight: number;
}

const MAX_CHANGES = 3;
/** Fewer records cannot pass the test of a split. */
const MIN_ERRORS = 5;
/** The records that are passed over for one change, and those of them that are parsed for each purpose. */
const MAX_PASSED = 100_000;
const MAX_PARSED = 1_000;
/** A period with more records is read in this many equal slices. */
const SLICES = 8;
const GOLDEN_RATIO = 0.618_033_988_75;

/**
 * Sets the selectors of the first tested errors that have none.
 * @param changes the most important first
 */
export async function selectLines(
  changes: readonly Change[],
  kinds: readonly LineKind[],
  run: Run,
  read: ReadPeriods,
): Promise<void> {
  const errors = changes.filter(
    (one) =>
      isErrorBurst(one) &&
      one.templateId !== undefined &&
      one.change !== 'value' &&
      one.count >= MIN_ERRORS &&
      isProblem(one.sample.level) &&
      (one.sample.fields ?? one.sample.resource) !== undefined,
  );
  for (const change of errors.slice(0, MAX_CHANGES)) {
    const { templateId, detail, severity } = change;
    const variants = kinds
      .filter(
        (kind) =>
          kind.templateId === templateId && kind.variant.detail === detail && kind.severity === severity,
      )
      .flatMap(({ writers }) => writers.map(({ series }) => series.variant));
    const peers = kinds.flatMap(({ writers }) =>
      writers.flatMap(({ node }) => (node.service === change.service ? node.name : [])),
    );
    const rows = await sampleRows(change, new Set(peers), run, read);
    if (rows) change.selectors = split(rows, new Set(variants), change.count);
  }
}

interface Rows {
  readonly during: readonly Row[];
  readonly before: readonly Row[];
}

/** Samples of the service's records. Those at the level of the change are sampled apart, since they may be few. */
async function sampleRows(
  change: Change,
  peers: ReadonlySet<string>,
  { scan, built }: Run,
  read: ReadPeriods,
): Promise<Rows | undefined> {
  const { startMs, endMs, sample } = change;
  const service = [...built.collectors].filter(([node]) => peers.has(node.name));
  // A reduced log favors rare records.
  if (startMs === undefined || endMs === undefined || service.some(([, { thinned }]) => thinned.length > 0))
    return undefined;
  const [total = 0, problems = 0] = (['countBetween', 'problemsBetween'] as const).map((count) =>
    sumBy(service, ([, { activity }]) => activity[count](startMs, endMs)),
  );
  const share = Math.min(1, MAX_PASSED / total);
  const stepMs = (endMs - startMs) / SLICES;
  const slices = Array.from({ length: SLICES }, (_, i) => startMs + i * stepMs).map((fromMs) => ({
    startMs: fromMs,
    endMs: fromMs + stepMs * share,
  }));
  const earlier = {
    startMs: startMs - SLICES * stepMs * Math.min(1, MAX_PARSED / total),
    endMs: startMs - 1,
  };
  const [during, before]: [Row[], Row[]] = [[], []];
  const attributes = new RecordAttributes();
  const sampler = (rows: Row[], count: number): ((event: LogEvent, node: Node) => void) => {
    const rate = Math.min(1, MAX_PARSED / count);
    let seen = 0;
    return (event, node) => {
      if ((seen++ * GOLDEN_RATIO) % 1 >= rate || rows.length > 4 * MAX_PARSED) return;
      const variant = scan.variantOf(event);
      const own = attributes.read(retain(event), node.name);
      const view = new Map([...own.attributes, ...own.resource].map((one) => [one.name, one]));
      rows.push({ view, variant, weight: 1 / rate / share });
    };
  };
  const [takeAlike, takeOther, takeEarlier] = [
    sampler(during, problems * share),
    sampler(during, total * share),
    sampler(before, 0),
  ];
  const isRead = await read(
    service.map(([node]) => node),
    [earlier, ...slices],
    (event, node) =>
      (contains(earlier, event.timeMs ?? 0)
        ? takeEarlier
        : event.level === sample.level
          ? takeAlike
          : takeOther)(event, node),
  );
  return isRead ? { during, before } : undefined;
}

/** @param count the exact number of bad records */
function split(
  { during, before }: Rows,
  variants: ReadonlySet<Variant | undefined>,
  count: number,
): Selector[] {
  const isBad = ({ variant }: Row): boolean => variants.has(variant);
  const bad = during.filter(isBad);
  // Errors in short bursts may lie between the slices that were read.
  if (2 * weightOf(bad) < count) return [];
  const others = during.filter((row) => !isBad(row));
  const names = [...new Set(bad.flatMap(({ view }) => [...view.keys()]))].filter(
    (name) => 2 * bad.filter(({ view }) => view.has(name)).length > bad.length && describesWork(name, others),
  );
  // A record without a field is on neither side of it. With fields, the records that have them all are compared.
  const items = during.filter(({ view }) => names.every((name) => view.has(name)));
  const { selectors } = splitByAttributes({
    items,
    usual: before.filter((row) => !isBad(row)),
    isBad,
    attributesOf: ({ view }) => new Map([...view].filter(([name]) => names.includes(name))),
    readValue: ({ view }, name) => view.get(name)?.value,
  });
  const shareIn = (rows: readonly Row[]): Share => ({
    bad: weightOf(rows.filter(isBad)),
    all: weightOf(rows),
  });
  return selectors.map((selector, depth) => {
    const isInside = ({ view }: Row): boolean =>
      selectors.slice(0, depth + 1).every((one) => matches(one, view.get(one.name)?.value));
    const outside = items.filter((row) => !isInside(row));
    return { ...selector, inside: shareIn(items.filter(isInside)), outside: shareIn(outside) };
  });
}

function weightOf(rows: readonly Row[]): number {
  return sumBy(rows, ({ weight }) => weight);
}

/** Whether a field varies among the records of one kind. A logger, an event name or a source line only tells kinds apart. */
function describesWork(name: string, rows: readonly Row[]): boolean {
  const having = rows.filter(({ view }) => view.has(name));
  const varying = [...groupBy(having, ({ variant }) => variant?.templateId).values()].filter((own) =>
    own.some(({ view }) => view.get(name) !== own[0]?.view.get(name)),
  );
  return 2 * sumBy(varying, ({ length }) => length) > having.length;
}
