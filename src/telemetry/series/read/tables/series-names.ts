/**
 * Works out which series a cell of a table belongs to: its metric, owner (node or service), labels and unit. The
 * inputs are the column's name, the text cells of the row and the file's title, which is its name without times and
 * filler words. table.ts asks once for each column and combination of labels.
 */

import { tally } from '#common/collections';
import { isPod } from '../../../system/names.ts';
import type { Series } from '../../series.ts';
import type { SeriesIdentity } from '../identity.ts';
import {
  isNodeName,
  isOwnerKey,
  type Labels,
  normalKey,
  ownerOf,
  parseLabels,
  parseSelector,
  splitOwner,
} from '../labels.ts';
import { isMissing } from '../numbers.ts';
import type { Origin } from '../origins.ts';
import { parseUnit, splitUnit, unitOfName } from '../units.ts';
import { type ColumnRoles, isValueName } from './columns.ts';
import type { MetricsHeader } from './header.ts';
import type { TableLayout } from './layout.ts';
import { areOwnersOf, findOwnerPrefixes, mayBeOwners } from './owner-prefixes.ts';

const LABEL_LIST_NAME = /^(?:labels|tags|attributes|dimensions)$/;
/**
 * Ids leave out details, the labels that are not needed to tell series apart. If a table has only one detail, and
 * its first value has at most this number of characters, ids show it.
 */
const MAX_DETAIL_CHARS = 40;

/** Derives the series of a cell from the name of its column and the text cells of its row. */
export class SeriesNames {
  readonly #header: MetricsHeader;
  readonly #columns: ColumnRoles;
  readonly #fields: TableLayout['fields'];
  readonly #context: Labels;
  readonly #clock: Series['clock'];
  /** The title of the file, which names a metric that the table does not name. */
  readonly #title: string;
  /** The name of each column of values, made unique. */
  readonly #names = new Map<number, string>();
  /**
   * The number of columns with each name, not counting the unit. Columns that differ only by unit, such as
   * `memory (MB)` and `memory (%)`, keep the unit in their names.
   */
  readonly #bareUses: ReadonlyMap<string, number>;
  /** Whether each name is a node, as when a dashboard panel shows one metric for all of them. */
  readonly #areNodes: boolean;
  /** The owner at the start of each column name, such as `cart` for `cart-cpu`. See owner-prefixes.ts. */
  readonly #prefixes: ReadonlyMap<string, string>;

  /** The labels that ids leave out. */
  readonly #details: ReadonlySet<string | undefined>;

  readonly #possibleStates: readonly string[];
  /** Whether metric names start with the title, as for the column `p99` in the panel `Read latency`. */
  readonly #isTitled: boolean;

  /** @param repeatedColumns if the file is a panel of a dashboard, its columns that another panel has too */
  constructor(
    { header, fields, columns, sample }: TableLayout,
    context: Labels,
    clock: Series['clock'],
    { title }: Origin,
    repeatedColumns: ReadonlySet<string> = new Set(),
  ) {
    this.#header = header;
    this.#columns = columns;
    this.#fields = fields;
    this.#context = context;
    this.#clock = clock;
    this.#title = title;
    const uses = new Map<string, number>();
    for (const column of columns.values) {
      const name = columns.names[column] || `column_${column + 1}`;
      const use = (uses.get(name) ?? 0) + 1;
      uses.set(name, use);
      this.#names.set(column, use === 1 ? name : `${name} #${use}`);
    }
    this.#bareUses = tally([...this.#names.values()].map((name) => splitUnit(name).name));
    const { metric, values } = columns;
    const isLong = metric !== undefined && values.length === 1;
    const written = isLong ? new Set(sample.map((cells) => cells[metric] ?? '')) : uses;
    const bare = [...written.keys()].map((name) => splitUnit(name).name);
    const hasOwners = metric !== undefined || columns.labels.length > 0 || context.size > 0;
    const isRepeated = [...uses.keys()].some((name) => repeatedColumns.has(name));
    this.#areNodes =
      ((isLong || uses.size > 1) && (bare.every(isNodeName) || (!hasOwners && areOwnersOf(title, bare)))) ||
      (isRepeated && !hasOwners && mayBeOwners(bare) && !bare.some(isValueName));
    this.#isTitled = isRepeated && metric === undefined && !this.#areNodes;
    this.#possibleStates = columns.details.flatMap((column) =>
      columns.states.includes(column) ? columns.names[column] || `column_${column + 1}` : [],
    );
    const isBrief = (column: number): boolean => (sample[0]?.[column] ?? '').length <= MAX_DETAIL_CHARS;
    const isShown = columns.details.length === 1 && columns.details.every(isBrief);
    this.#details = new Set(isShown ? [] : columns.details.map((column) => columns.names[column]));
    this.#prefixes = findOwnerPrefixes(hasOwners ? [] : [...this.#bareUses.keys()]);
  }

  /** The name of a cell's series as the table writes it. */
  nameOf(cells: readonly string[], column: number): string {
    const name = this.#names.get(column) ?? '';
    const metric = cells[this.#columns.metric ?? -1]?.trim() ?? '';
    if (metric === '') return name;
    if (isValueName(splitUnit(name).name) || this.#columns.values.length === 1) return metric;
    const brace = metric.includes('{') ? metric.indexOf('{') : metric.length;
    return `${metric.slice(0, brace)}_${name}${metric.slice(brace)}`;
  }

  identityOf(cells: readonly string[], column: number): SeriesIdentity {
    const header = this.nameOf(cells, column);
    const { name: bare, unit: ownUnit } = splitUnit(header);
    const { name, labels: written } = parseSelector((this.#bareUses.get(bare) ?? 0) > 1 ? header : bare);
    const start = this.#header.owners?.[column] ?? this.#prefixes.get(bare);
    const prefixed = start ? { owner: start, metric: name.slice(start.length + 1) } : undefined;
    const owned = prefixed ?? (this.#areNodes ? { owner: name, metric: this.#title } : splitOwner(name));
    const titled = isValueName(name) ? this.#title : `${this.#title} ${name}`.trim();
    const metric = owned?.metric ?? (this.#isTitled ? titled : name || this.#title);
    const ofRow = this.#labelsOf(cells, this.#columns.labels);
    if (owned !== undefined) {
      const key = this.#areNodes || isNodeName(owned.owner) || isPod(owned.owner) ? 'instance' : 'service';
      ofRow.set(ofRow.has(key) || written.has(key) ? 'component' : key, owned.owner);
    }
    const hidden = new Map(this.#context);
    const named =
      this.#fields[this.#columns.labels.find((at) => this.#fields[at]?.role === 'instance') ?? -1]?.name ??
      '';
    const instanceName = ofRow.get(named);
    if (instanceName !== undefined) {
      hidden.set(named, instanceName).set('instance', instanceName);
      ofRow.delete(named);
    }
    const { instance, group } = ownerOf(new Map([...hidden, ...ofRow]));
    const owner = instance ?? group;
    const unit =
      ownUnit ??
      splitUnit(this.#names.get(column) ?? '').unit ??
      parseUnit(cells[this.#columns.unit ?? -1]?.trim() || (this.#header.units[column] ?? '')) ??
      unitOfName(metric);
    return {
      metric,
      labels: new Map([...hidden, ...ofRow, ...written]),
      prefix: start ? name.slice(0, start.length + 1) : owner === undefined ? '' : `${owner}:`,
      shown: new Map([
        ...[...ofRow].filter(([key]) => !isOwnerKey(key) && !this.#details.has(key)),
        ...written,
      ]),
      kind: this.#fields[column]?.role === 'counter' ? 'counter' : 'unknown',
      unit,
      clock: this.#clock,
      header,
      possibleStates: this.#possibleStates,
    };
  }

  /** The labels that identify what the states of a row describe, such as a host and an interface. */
  subjectOf(cells: readonly string[]): Labels {
    const { labels, details } = this.#columns;
    const identifying = labels.filter((column) => !details.includes(column));
    return new Map([...this.#context, ...this.#labelsOf(cells, identifying)]);
  }

  #labelsOf(cells: readonly string[], columns: readonly number[]): Map<string, string> {
    const labels = new Map<string, string>();
    for (const column of columns) {
      const name = this.#columns.names[column] || `column_${column + 1}`;
      const cell = cells[column]?.trim() ?? '';
      const listed = LABEL_LIST_NAME.test(normalKey(name))
        ? parseLabels(cell.replace(/^\{|\}$/g, ''))
        : undefined;
      if (listed !== undefined) for (const [key, value] of listed) labels.set(key, value);
      else if (!isMissing(cell) || /^none$/i.test(cell)) labels.set(name, cell);
    }
    return labels;
  }
}
