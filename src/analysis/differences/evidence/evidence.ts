/**
 * The model that lets one comparison handle log lines, spans, metric points and failed tests alike.
 *
 * An item is one of these, identified by a number within its `Store`. A kind is all items of one type from
 * one service, which is the kind's owner. A field is something that varies among a kind's items, and a label
 * is one value of a field as text, such as `cache=miss`. A side is the bad or the good input, and a stream is
 * the records of one file that have one writer.
 */

import { distinct } from '#common/collections';
import type { Quantity } from '#common/quantity';
import { quoteLine } from '#common/safety/quote-line';
import type { FieldValue } from '#formats/logs/fields/record-values';
import { baseName } from '#telemetry/system/names';
import type { TableAccess } from '#telemetry/table/table-access';

/** The files of one of the two groups, or of both if a condition tells the groups apart. */
export interface Side {
  readonly access: TableAccess;
  /** The rows of its table that are records of logs. */
  readonly rows: ArrayLike<number> & Iterable<number>;
  /** The name of each stream's writer within its run, or empty. */
  readonly nodes: readonly string[];
  /** The path from the root of the answer to the root of its files. */
  readonly prefix: string;
  /** The length of a quote, if there is more room than on a page. */
  readonly quoteChars?: number;
}

export interface SourceFile {
  /** The position of its side: 0 for the bad one. */
  readonly side: number;
  /** Relative to the root of its side. */
  readonly name: string;
}

/** Gives access to all lines, all spans, all metric points or all failed tests. */
export interface Store {
  readonly noun: 'line' | 'span' | 'metric' | 'test';
  /** In milliseconds. NaN if the item has no time. */
  timeOf(item: number): number;
  /** The items of a file share the object. */
  fileOf(item: number): SourceFile;
  lineOf(item: number): number;
  /**
   * The text of an item, masked and shortened.
   * @param focus text that must not be cut off
   */
  quote(item: number, focus?: string): string;
  /** How `where` and the grouping by request see the items. Metrics have no requests. */
  readonly requests?: RequestView;
}

export interface RequestView {
  /** Equal for the lines and spans of one request. NaN if the item has no such id. */
  idOf(item: number): number;
  /** `entry`: a request line or the root of a trace. `inner`: another span. */
  roleOf(item: number): 'entry' | 'inner' | undefined;
  /** @param isNumeric whether only the quantity of a value matters */
  field(name: string, isNumeric: boolean): (item: number) => FieldValue | undefined;
}

/**
 * An owner is a node's name without its number. An owner this short, such as `h` for `h0` and `h1`, tells a
 * reader nothing.
 */
const MAX_STEM_CHARS = 2;

/** `h0`, `h0 or h1` or `one of h0 to h5`. Undefined if the owner can be called by its own name. */
export function nameOfOwner(owner: string, nodes: readonly string[]): string | undefined {
  if (owner === '' || owner.length > MAX_STEM_CHARS || nodes.includes(owner)) return undefined;
  const replicas = distinct(nodes.filter((node) => baseName(node) === owner));
  replicas.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const name = replicas.length > 2 ? `one of ${replicas[0]} to ${replicas.at(-1)}` : replicas.join(' or ');
  return quoteLine(name) || undefined;
}

/** One kind of line, one operation or one metric, of one service. */
export interface ItemKind {
  readonly store: Store;
  /** The service, or empty. */
  readonly owner: string;
  /** What a sentence calls the owner, if `owner` is too short to be a name; see `nameOfOwner`. */
  readonly ownerName?: string | undefined;
  /** The route, the operation, the metric or the test. Empty for other lines, which only a quote describes. */
  readonly name: string;
  /** Whether its items are warnings or errors. */
  readonly isProblem: boolean;
  /** Whether its items are the rows of a table, whose columns say different things. */
  readonly isTable?: boolean;
  /**
   * What an item is, if not a plain line or a span. A message was sent by the owner, and recorded by a tap
   * (an experiment's proxy).
   */
  readonly noun?: 'message' | 'warning' | 'error' | undefined;
  /** In the order of their files. */
  readonly items: readonly number[];
  fields(): readonly ItemField[];
}

/** An item with its kind. */
export type Example = readonly [kind: ItemKind, item: number];

/** Something that varies among the items of a kind. */
export interface ItemField {
  /** Masked. */
  readonly name: string;
  /** The field's value in an item: a number, or a hash of a text. NaN if the item lacks the field. */
  read(item: number): number;
  readonly isNumber: boolean;
  /** Set if the value is a quantity, so that larger and smaller mean something. */
  readonly amount?: { readonly unit: Quantity['unit'] } | undefined;
  /** Whether the field identifies a piece of work, so that items with equal values belong together. */
  readonly isId: boolean;
  /** The labels of each value, such as `cache=miss`, masked. Empty if the field has many values. */
  readonly labels: ReadonlyMap<number, readonly string[]>;
  /** For a field with a single label, the wording to show instead: `a negative "balance"`. */
  readonly phrase?: string;
  /** Whether the field only tells if an item has a certain key. */
  readonly isKey?: boolean;
  /** Whether the field only counts the lines of its writer. The first call takes a pass over all lines. */
  isRunning?(): boolean;
}
