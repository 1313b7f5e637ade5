import { highestFirst } from '../../common/counting.ts';
import { formatTime } from '../../common/iso.ts';
import { nearestName } from '../../common/nearest-name.ts';
import { counted } from '../../common/plural.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import { listAndCount } from '../../common/shorten.ts';
import type { LogEvent } from '../event.ts';
import type { FieldValue } from '../fields/record-values.ts';
import { FieldFilter } from './field-filter.ts';
import type { QueryRecord } from './record-fields.ts';
import { MessageShapes } from './shape-memo.ts';

const MAX_NODES = 5_000;

type Counts = Map<string, { count: number }>;

/** Counts the nodes, levels and times of the scanned records, so that an empty result can be explained. */
export class DataProfile {
  records = 0;
  readonly #filters: readonly string[];
  /** For each filter in order, how many records passed it and all before it. */
  readonly #passed: number[];
  readonly #nodes: Counts = new Map();
  /** The services and machines of the nodes. */
  readonly resources = new Set<string>();
  readonly #levels: Counts = new Map();
  #startMs = Number.POSITIVE_INFINITY;
  #endMs = Number.NEGATIVE_INFINITY;

  constructor(filters: readonly string[]) {
    this.#filters = filters;
    this.#passed = filters.map(() => 0);
  }

  add(event: LogEvent, node: string | undefined): void {
    this.records += 1;
    const { timeMs } = event;
    if (timeMs !== undefined) {
      if (timeMs < this.#startMs) this.#startMs = timeMs;
      if (timeMs > this.#endMs) this.#endMs = timeMs;
    }
    countIn(this.#levels, event.level ?? 'none');
    if (node !== undefined) countIn(this.#nodes, node);
    const { resource } = event;
    if (resource !== undefined && this.resources.size < MAX_NODES)
      this.resources.add(resource.service ?? '').add(resource.host ?? '');
  }

  /** Counts a record that passed the filter at a position. */
  pass(filter: number): void {
    this.#passed[filter] = (this.#passed[filter] ?? 0) + 1;
  }

  /** Forgets the records and the counts of the first filters, so that they can be counted again. */
  restart(filters: number): void {
    this.records = 0;
    this.#nodes.clear();
    this.#levels.clear();
    this.#passed.fill(0, 0, filters);
  }

  /** The names of the nodes, those with the most records first. */
  nodes(): string[] {
    return byCount(this.#nodes).map(([node]) => node);
  }

  /** The first filter that records reached but none passed. */
  blockingFilter(): string | undefined {
    return this.records === 0 ? undefined : this.#filters[this.#passed.indexOf(0)];
  }

  /** Why nothing matched, and what to try. */
  explain(): string {
    if (this.records === 0) return 'The input contains no records.';
    const blocking = this.blockingFilter();
    const steps = this.#passed.map((count, i) => `${counted(count, 'passes', 'pass')} ${this.#filters[i]}`);
    const range =
      this.#startMs <= this.#endMs
        ? `runs from ${formatTime(this.#startMs)} to ${formatTime(this.#endMs)}`
        : 'has no timestamps';
    const levels = byCount(this.#levels).map(([level, { count }]) => `${level} ${count}`);
    const nodes = this.nodes();
    return [
      `No match in ${counted(this.records, 'record')}${steps.length > 0 ? ` (filters in order: ${steps.join(', then ')})` : ''}.`,
      `The data ${range}; nodes: ${nodes.slice(0, 12).join(', ') || 'none identified'}${nodes.length > 12 ? `, ${nodes.length - 12} more` : ''}; levels: ${levels.join(', ')}.`,
      blocking === undefined ? 'Relax one of the filters.' : `Change or remove ${blocking}.`,
    ].join(' ');
  }
}

function countIn(counts: Counts, name: string): void {
  const known = counts.get(name);
  if (known !== undefined) known.count += 1;
  else if (counts.size < MAX_NODES) counts.set(name, { count: 1 });
}

function byCount(counts: Counts): [string, { count: number }][] {
  return [...counts].sort((a, b) => b[1].count - a[1].count);
}

const MAX_SHAPES = 5000;
const MAX_NAMES = 2000;
const NAMES_SHOWN = 30;
const MAX_NAME_CHARS = 48;
/** Besides the first record of each message shape, every nth record is sampled for field names. */
const SAMPLE_EVERY = 50;
const MAX_EXAMPLES = 5;
/** Only the first values of a field are candidates for its examples. */
const EXAMPLE_CANDIDATES = 200;

/** Tracks which requested fields occur and which others exist, so that an empty result can be explained. */
export class FieldCatalog {
  readonly #found = new Map<string, { count: number; examples: Set<FieldValue> }>();
  readonly #names = new Map<string, number>();
  readonly #shapes = new Set<number>();
  readonly #messageShapes = new MessageShapes();
  readonly #filters = new Map<string, FieldFilter>();
  #misses = 0;

  /** Reads a field of a record and notes the outcome. */
  read(record: QueryRecord, name: string): FieldValue | undefined {
    let filter = this.#filters.get(name);
    if (filter === undefined) {
      filter = new FieldFilter(name);
      this.#filters.set(name, filter);
    }
    const value = filter.mayHave(record.event) ? record.field(name) : undefined;
    let found = this.#found.get(name);
    if (value === undefined) {
      if (found === undefined) this.#sample(record);
      return undefined;
    }
    if (found === undefined) {
      found = { count: 0, examples: new Set() };
      this.#found.set(name, found);
    }
    if (found.count++ < EXAMPLE_CANDIDATES && found.examples.size < MAX_EXAMPLES)
      found.examples.add(record.quote(name, value, 40));
    return value;
  }

  has(name: string): boolean {
    return this.#found.has(name);
  }

  /** A sentence with some values of a field, or with the fields that exist if no record had it. */
  describe(name: string): string {
    const found = this.#found.get(name);
    if (found === undefined) return this.describeMissing([name]);
    const examples = [...found.examples].join(', ');
    return `Field '${quoteLine(name, MAX_NAME_CHARS)}' has values such as ${examples}.`;
  }

  /** Says that no record had these fields, and lists those that exist, most frequent first. */
  describeMissing(missing: readonly string[]): string {
    const names = highestFirst(this.#names).map(([name]) => name);
    const described = missing.map((name) => {
      const nested = names.find((other) => other.toLowerCase().endsWith(`.${name.toLowerCase()}`));
      const near = nested ?? nearestName(name, names);
      const suggestion = near === undefined ? '' : ` (did you mean '${quoteLine(near, 100)}'?)`;
      return `'${quoteLine(name, MAX_NAME_CHARS)}'${suggestion}`;
    });
    const shown = listAndCount(names, NAMES_SHOWN, (name) => quoteLine(name, MAX_NAME_CHARS));
    return `No selected record has a field ${described.join(' or ')}. Fields found: ${shown}.`;
  }

  #sample(record: QueryRecord): void {
    const known = this.#shapes.size;
    if (known < MAX_SHAPES) this.#shapes.add(this.#messageShapes.of(record.event));
    if (this.#misses++ % SAMPLE_EVERY !== 0 && this.#shapes.size === known) return;
    for (const name of record.fieldNames()) {
      const count = this.#names.get(name);
      // A secret in base64 ends in `=`, like the name of a field.
      if (count === undefined && this.#names.size < MAX_NAMES && record.quote('', name) === REDACTED)
        continue;
      if (count !== undefined || this.#names.size < MAX_NAMES) this.#names.set(name, (count ?? 0) + 1);
    }
  }
}
