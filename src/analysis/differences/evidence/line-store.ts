/**
 * Presents the log records of one or two sides (the bad and the good input) as a `Store` of numbered items.
 * An item is twice the record's row in its table, plus the side's index, 0 or 1.
 *
 * A stream is the records of one file that have one writer. A slot is a variable part of a line, and a form
 * is all lines that differ only in their slots.
 */

import { memoize } from '#common/collections';
import { quoteEvidence } from '#common/safety/quote-line';
import { isJsonRecord, ownLine } from '#formats/logs/fields/record-values';
import { FieldColumn } from '#telemetry/table/field-column';
import { type NamedSlot, namedSlots } from '#telemetry/table/named-slots';
import { quoteRecord } from '#telemetry/table/quote-record';
import { compactText } from '#telemetry/table/record-body';
import { type RequestColumn, readRequestColumn } from '#telemetry/table/requests/request-column';
import type { Table } from '#telemetry/table/table';
import type { TableAccess } from '#telemetry/table/table-access';
import type { RequestView, Side, SourceFile, Store } from './evidence.ts';

/** A side, with what is computed once for its table. */
interface LineSide extends Pick<Side, 'access' | 'rows' | 'nodes' | 'quoteChars'> {
  readonly table: Table;
  readonly requests: RequestColumn;
  /** The file of each stream. */
  readonly files: readonly SourceFile[];

  /**
   * A number for each stream's node, equal on both sides. NaN for a name that one side lacks, which would
   * only reveal the side.
   */
  readonly nodeIds: readonly number[];
  /**
   * The named slots of a row's form. They are read once, from the first row of the form that is asked for.
   */
  slotsOf(row: number): readonly NamedSlot[];
}

export interface LineStore extends Store {
  readonly sides: readonly LineSide[];
  sideOf(item: number): LineSide;
  nodeOf(item: number): string;
}

export const rowOf = (item: number): number => item >> 1;
export const itemOf = (row: number, side: number): number => 2 * row + side;

/** The form of an item, numbered like an item, so that the forms of two sides stay apart. */
export function formOfItem({ sideOf }: LineStore, item: number): number {
  return itemOf(sideOf(item).table.form[rowOf(item)] ?? 0, item & 1);
}

export const QUOTE_CHARS = 200;
/** The most that is searched for the text which a quote must show. */
const MAX_SEARCHED_CHARS = 4_000;

export async function openLines(given: readonly Side[]): Promise<LineStore> {
  const known = given.map(({ nodes }) => new Set(nodes));
  const shared = [...(known[0] ?? [])].filter((name) => known.every((names) => names.has(name)));
  const ids = new Map(shared.map((name, id) => [name, id]));
  const sides: LineSide[] = [];
  for (const [i, { access, rows, nodes, quoteChars = QUOTE_CHARS }] of given.entries())
    sides.push({
      ...openSide(access, i),
      rows,
      quoteChars,
      requests: await readRequestColumn(access),
      nodes,
      nodeIds: nodes.map((name) => ids.get(name) ?? Number.NaN),
    });
  return storeOf(sides);
}

function openSide(
  access: TableAccess,
  side: number,
): Pick<LineSide, 'table' | 'access' | 'files' | 'slotsOf'> {
  const { table } = access.loaded;
  const fileOf = memoize((name: string): SourceFile => ({ side, name }));
  const slots: (readonly NamedSlot[] | undefined)[] = new Array(table.forms.length);
  return {
    table,
    access,
    files: table.streams.map(({ file }) => fileOf(file.log.name)),
    slotsOf: (row) => (slots[table.form[row] ?? 0] ??= namedSlots(access, row, true)),
  };
}

function storeOf(sides: readonly LineSide[]): LineStore {
  const sideOf = (item: number): LineSide => {
    const side = sides[item & 1];
    if (side === undefined) throw new RangeError('there is no such side');
    return side;
  };
  const streamOf = (item: number): number => sideOf(item).table.stream[rowOf(item)] ?? 0;
  return {
    noun: 'line',
    sides,
    sideOf,
    timeOf: (item) => sideOf(item).table.timeOf(rowOf(item)),
    fileOf: (item) => sideOf(item).files[streamOf(item)] ?? { side: 0, name: '' },
    nodeOf: (item) => sideOf(item).nodes[streamOf(item)] ?? '',
    lineOf: (item) => sideOf(item).table.line[rowOf(item)] ?? 0,
    quote(item, focus = '') {
      const { access, quoteChars = QUOTE_CHARS } = sideOf(item);
      const event = access.reader.event(rowOf(item));
      const [short, whole] = [quoteRecord(event, quoteChars), compactText(event, MAX_SEARCHED_CHARS)];
      if (short.includes(focus)) return short;
      if (whole.includes(focus)) return quoteEvidence(whole, quoteChars, focus);
      // The short form of a JSON record leaves out its empty members.
      const [key, value = ''] = focus.split('=');
      const isLeftOut = isJsonRecord(event) && ['null', '""', '{}'].includes(value);
      return isLeftOut ? quoteEvidence(ownLine(event), quoteChars, `"${key}"`) : short;
    },
    requests: requestView(sideOf(0)),
  };
}

const REQUEST_ID = /^(?:x[_.-])?(?:req(?:uest)?(?:[_.-]?id)?|correlation[_.-]?id)$/i;

/** Requests are only compared within one side. */
function requestView({ table, access, requests, slotsOf }: LineSide): RequestView {
  const idReaders: (((row: number) => number) | undefined)[] = new Array(table.forms.length);
  const traceIdOf = (row: number): number =>
    hashOfId(access, String(access.record(row).field('trace_id') ?? ''));
  const idReader = (first: number): ((row: number) => number) => {
    const slots = slotsOf(first);
    const id = traceIdOf(first);
    const slot = Number.isNaN(id)
      ? slots.find(({ name, isKeyed }) => isKeyed && REQUEST_ID.test(name))
      : slots.find(({ position }) => table.valueAt(first, position) === id);
    if (slot === undefined && !Number.isNaN(id)) return traceIdOf;
    const { position = -1, isNumber } = slot ?? {};
    if (position < 0) return () => Number.NaN;
    // Each process numbers its requests from the start, so a fraction that is unique to the stream keeps them
    // apart.
    return (row) => table.valueAt(row, position) + (isNumber ? 1 / (2 + (table.stream[row] ?? 0)) : 0);
  };
  return {
    idOf(item) {
      const [row, form = 0] = [rowOf(item), table.form[rowOf(item)]];
      idReaders[form] ??= idReader(row);
      return idReaders[form](row);
    },
    roleOf: (item) => (requests.kindOf(rowOf(item)) ? 'entry' : undefined),
    field(name, isNumeric) {
      const column = new FieldColumn(access, name);
      return (item) => {
        const row = rowOf(item);
        const request = requests.kindOf(row);
        if (request?.status !== undefined && name === 'status') return request.status;
        if (request !== undefined && name === 'outcome') return request.outcome;
        if (request?.route && name === 'route') return request.route;
        if (name === 'duration_ms' && requests.durationOf(row) >= 0) return requests.durationOf(row);
        return isNumeric ? column.quantityOf(row) : column.valueOf(row);
      };
    },
  };
}

/** The value that the table has for an id in a line. NaN for an empty one. */
export function hashOfId(access: TableAccess, id: string): number {
  return access.valuesIn(id)[0] ?? Number.NaN;
}
