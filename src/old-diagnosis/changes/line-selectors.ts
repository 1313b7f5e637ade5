/** Finds the field values that tell the records of a new error from the other records of its service. */

import { distinct, groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Period } from '../../common/interval.ts';
import { isProblem } from '../../logs/event.ts';
import type { Attribute } from '../../requests/attributes.ts';
import { type Selector, splitByAttributes } from '../../requests/split.ts';
import type { ScannedLogs } from '../records/read-logs.ts';
import { evenly } from '../records/table/choose-rows.ts';
import { hasAllRows } from '../records/table/sources.ts';
import type { LineKind } from '../summary/line-kinds.ts';
import { type Change, isErrorBurst } from './change.ts';
import type { LoggedKind } from './logged-kinds.ts';

interface Row {
  readonly row: number;
  readonly node: string;
  readonly templateId: number;
  readonly isBad: boolean;
  attributes?: readonly Attribute[];
}

const MAX_CHANGES = 4;
/** The fewest errors that can pass the test of a split. */
const MIN_ERRORS = 5;
/** This many errors and as many other records show which fields to compare. */
const MAX_COMPARED = 1_000;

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

/** The selectors of a change, counted over all records of its period. Undefined if some have no row. */
function select(
  change: Change,
  kinds: ReadonlySet<LineKind | undefined>,
  peers: ReadonlySet<string>,
  { scan, built }: ScannedLogs,
): readonly Selector[] | undefined {
  const { startMs, endMs, sample } = change;
  const service = [...built.streamStats].filter(([node]) => peers.has(node.name));
  // A reduced log favors rare records.
  if (startMs === undefined || endMs === undefined || !service.every(([, log]) => hasAllRows(log, endMs)))
    return undefined;
  const { table, miner } = scan;
  const { attributes } = built.requests;
  const rowsIn = (period: Period): Row[] =>
    service.flatMap(([{ name: node }, log]) =>
      [...log.templates].flatMap(([id, stats]) => {
        const templateId = miner.resolve(id);
        const isBad = (row: number): boolean => {
          const event = templateId === change.templateId ? table.event(row) : undefined;
          return event !== undefined && event.level === sample.level && kinds.has(scan.kindOf(event));
        };
        return stats.rowsIn(period).map((row) => ({ row, node, templateId, isBad: isBad(row) }));
      }),
    );
  const attributesOf = (one: Row): readonly Attribute[] => {
    one.attributes ??= [...attributes.of(one.row), ...attributes.resourceOf(one.row, one.node)];
    return one.attributes;
  };
  const readValue = (one: Row, name: string): string | undefined =>
    attributesOf(one).findLast((attribute) => attribute.name === name)?.value;

  const during = rowsIn({ startMs, endMs });
  const [bad = [], others = []] = [true, false].map((is) =>
    evenly(
      during.filter(({ isBad }) => isBad === is),
      MAX_COMPARED,
    ),
  );
  const names = distinct(bad.flatMap((one) => attributesOf(one).map(({ name }) => name))).filter(
    (name) =>
      2 * bad.filter((one) => readValue(one, name) !== undefined).length > bad.length &&
      describesWork(others, (one) => readValue(one, name)),
  );
  if (names.length === 0) return [];
  const leadMs = (endMs - startMs) * Math.min(1, MAX_COMPARED / during.length);
  return splitByAttributes({
    // A record without a field is on neither side of it. With fields, the records that have them all are compared.
    items: during.filter((one) => names.every((name) => readValue(one, name) !== undefined)),
    usual: rowsIn({ startMs: startMs - leadMs, endMs: startMs - 1 }).filter(({ isBad }) => !isBad),
    isBad: ({ isBad }) => isBad,
    attributesOf: (one) =>
      new Map(attributesOf(one).flatMap((own) => (names.includes(own.name) ? [[own.name, own]] : []))),
    readValue,
  }).selectors;
}

/** Whether a field varies among the records of one template, unlike a logger, an event name or a source line. */
function describesWork(rows: readonly Row[], readValue: (row: Row) => string | undefined): boolean {
  const having = rows.filter((row) => readValue(row) !== undefined);
  const varying = [...groupBy(having, ({ templateId }) => templateId).values()].filter(
    (own) => new Set(own.map(readValue)).size > 1,
  );
  return 2 * sumBy(varying, ({ length }) => length) > having.length;
}
