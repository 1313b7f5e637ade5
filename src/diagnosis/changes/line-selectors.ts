/** Finds the field values that tell the records of a new error from the other records of its service. */

import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Period } from '../../common/interval.ts';
import { isProblem, type LogEvent } from '../../logs/event.ts';
import { retain } from '../../logs/lazy-event.ts';
import type { Attribute } from '../../requests/attributes.ts';
import {
  type Counted,
  countSelected,
  depthIn,
  type Selector,
  splitByAttributes,
} from '../../requests/split.ts';
import type { Node } from '../../system/node.ts';
import type { ScannedLogs } from '../records/read-logs.ts';
import { RecordAttributes } from '../records/requests/record-attributes.ts';
import { hasAllRows, rowsOf } from '../records/table/sources.ts';
import type { LineKind } from '../summary/line-kinds.ts';
import { type Change, isErrorBurst } from './change.ts';
import type { LoggedKind } from './logged-kinds.ts';

interface Row {
  readonly view: Map<string, Attribute>;
  readonly kind: LineKind | undefined;
}

const MAX_CHANGES = 4;
/** The fewest errors that can pass the test of a split. */
const MIN_ERRORS = 5;
/** About this many records are parsed for each sample. */
const MAX_PARSED = 1_000;
const GOLDEN_RATIO = 0.618_033_988_75;

/** Some changes, with selectors for the largest tested errors among them. */
export function withLineSelectors(
  changes: readonly Change[],
  kinds: readonly LoggedKind[],
  run: ScannedLogs,
): Change[] {
  const errors = changes.filter(
    (one) =>
      isErrorBurst(one) &&
      one.templateId !== undefined &&
      one.change !== 'value' &&
      one.count >= MIN_ERRORS &&
      isProblem(one.sample.level) &&
      (one.sample.fields ?? one.sample.resource) !== undefined,
  );
  const largest = errors.sort((a, b) => b.count - a.count).slice(0, MAX_CHANGES);
  return changes.map((change) => {
    if (!largest.includes(change)) return change;
    const { templateId, detail, severity } = change;
    const own = kinds
      .filter(
        (kind) => kind.templateId === templateId && kind.detail === detail && kind.severity === severity,
      )
      .flatMap(({ writers }) => writers.map(({ series }) => series.kind));
    const peers = kinds.flatMap(({ writers }) =>
      writers.flatMap(({ node }) => (node.service === change.service ? node.name : [])),
    );
    const selectors = select(change, new Set(own), new Set(peers), run);
    return selectors ? { ...change, selectors } : change;
  });
}

/**
 * The selectors of a change, chosen from a sample and counted over all records of its period. Undefined if some
 * have no row.
 */
function select(
  change: Change,
  kinds: ReadonlySet<LineKind | undefined>,
  peers: ReadonlySet<string>,
  { scan, built }: ScannedLogs,
): Selector[] | undefined {
  const { startMs, endMs, sample } = change;
  const service = [...built.streamStats].filter(([node]) => peers.has(node.name));
  // A reduced log favors rare records.
  if (startMs === undefined || endMs === undefined || !service.every(([, log]) => hasAllRows(log, endMs)))
    return undefined;
  const read = (period: Period, take: (event: LogEvent, node: Node) => void): void => {
    const rows = service.flatMap(([node, log]) => Array.from(rowsOf(log, period), (row) => ({ row, node })));
    for (const { row, node } of rows.sort((a, b) => a.row - b.row))
      if (scan.table.timeOf(row) !== undefined) take(scan.table.event(row), node);
  };
  const [total = 0, problems = 0] = (['countBetween', 'problemsBetween'] as const).map((count) =>
    sumBy(service, ([, { activity }]) => activity[count](startMs, endMs)),
  );
  const [during, before]: [Row[], Row[]] = [[], []];
  const attributes = new RecordAttributes();
  const sampler = (rows: Row[], count: number): ((event: LogEvent, node: Node) => void) => {
    let seen = 0;
    return (event, node) => {
      if ((seen++ * GOLDEN_RATIO) % 1 >= MAX_PARSED / count || rows.length > 4 * MAX_PARSED) return;
      const kind = scan.kindOf(event);
      const own = attributes.read(retain(event), node.name);
      const view = new Map([...own.attributes, ...own.resource].map((one) => [one.name, one]));
      rows.push({ view, kind });
    };
  };
  // The records at the level of the change are sampled apart, since they may be few.
  const [alike, other, earlier] = [sampler(during, problems), sampler(during, total), sampler(before, 0)];
  const fromMs = startMs - (endMs - startMs) * Math.min(1, MAX_PARSED / total);
  read({ startMs: fromMs, endMs }, (event, node) =>
    ((event.timeMs ?? 0) < startMs ? earlier : event.level === sample.level ? alike : other)(event, node),
  );

  const { names, selectors } = split(during, before, kinds);
  if (selectors.length === 0) return [];
  const all: Counted[] = [];
  read({ startMs, endMs }, (event, node) => {
    const readValue = (name: string): string | undefined => attributes.valueOf(name, event, node.name);
    if (names.some((name) => readValue(name) === undefined)) return;
    const isBad = event.level === sample.level && kinds.has(scan.kindOf(event));
    all.push({ isBad, depth: depthIn(selectors, readValue) });
  });
  return countSelected(selectors, all).selectors;
}

/** The fields that are compared, and the selectors among the records that have them all. */
function split(
  during: readonly Row[],
  before: readonly Row[],
  kinds: ReadonlySet<LineKind | undefined>,
): { names: string[]; selectors: readonly Selector[] } {
  const isBad = ({ kind }: Row): boolean => kinds.has(kind);
  const bad = during.filter(isBad);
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
  return { names, selectors };
}

/** Whether a field varies among the records of one kind, unlike a logger, an event name or a source line. */
function describesWork(name: string, rows: readonly Row[]): boolean {
  const having = rows.filter(({ view }) => view.has(name));
  const varying = [...groupBy(having, ({ kind }) => kind?.templateId).values()].filter((own) =>
    own.some(({ view }) => view.get(name) !== own[0]?.view.get(name)),
  );
  return 2 * sumBy(varying, ({ length }) => length) > having.length;
}
