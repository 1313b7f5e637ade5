import type { LogEvent } from '../../logs/event.ts';
import { type FormatContext } from '../../logs/formats/format.ts';
import { findHeadMembers } from '../../logs/formats/json/envelopes.ts';
import { JsonLayouts, JsonValues, type Path } from '../../logs/formats/json/layouts.ts';
import { parseJson } from '../../logs/formats/json/parse.ts';
import { GlimpsedEvent } from '../../logs/glimpsed-event.ts';
import type { LineGlimpser } from '../../logs/line-glimpser.ts';
import type { KeptTokens } from '../../templates/shape.ts';
import { KindTable } from '../kind-table.ts';
import { JsonHead } from './json-head.ts';

type Labels = Pick<LogEvent, 'level' | 'node' | 'format'>;

/** What is known of the lines of one layout. */
interface Layout {
  paths: readonly Path[];
  head: JsonHead | undefined;
  labels: KindTable<Labels>;
}

/** What was found out about a line. */
interface Look<K> {
  event: GlimpsedEvent;
  kind: K | undefined;
  /** What has to be learned from reading it wholly: the kind of its `shape`, or its labels and perhaps its layout. */
  lacks: 'kind' | 'labels' | undefined;
  shape: number;
}

const MAX_SHAPES = 100_000;
/** So many lines of a file are parsed a second time to learn from them: more would cost what glimpses save. */
const MAX_LESSONS = 10_000;

/**
 * Spares the parsing of lines of JSON that are like one before them. Nothing is interpreted here: level and stream are those
 * of the record that had the same labels in the same layout, the kind is that of the record that had the same shape.
 */
export class JsonGlimpses<K> implements LineGlimpser {
  readonly #kept: KeptTokens;
  readonly #layouts = new JsonLayouts<Layout>();
  readonly #kinds = new KindTable<K>();
  readonly #probe = new JsonValues();
  /** Two lines are at hand: a record is handed on once the next begins. */
  #latest = newLook<K>();
  #previous = newLook<K>();
  #context: FormatContext | undefined;
  #lessons = 0;

  constructor(kept: KeptTokens) {
    this.#kept = kept;
  }

  knows(bytes: Buffer, start: number, end: number, line: number, context: FormatContext): boolean {
    const look = this.#previous;
    this.#previous = this.#latest;
    this.#latest = look;
    this.#context = context;
    const { event } = look;
    const { values } = event;
    event.moveTo(bytes, start, end, line);
    look.lacks = 'labels';
    const layout = this.#layouts.find(bytes, start, end, values);
    if (layout?.head === undefined) return false;
    const { head } = layout;
    const labels = layout.labels.get(head.labelsOf(values));
    if (labels === undefined) return false;
    event.head = head;
    event.level = labels.level;
    event.node = labels.node;
    event.format = labels.format;
    look.shape = head.shapeOf(values);
    look.kind = this.#kinds.get(look.shape);
    look.lacks = look.kind === undefined ? 'kind' : undefined;
    event.timeMs = head.timeOf(values, context);
    event.pid = head.pidOf(values);
    return look.kind !== undefined && !Number.isNaN(event.timeMs);
  }

  read(): GlimpsedEvent {
    return this.#latest.event;
  }

  settle(): void {
    this.#latest.event.settle();
    this.#previous.event.settle();
  }

  /** The kind of a record that was glimpsed at; undefined for one that was read wholly. */
  kindOf(event: LogEvent): K | undefined {
    if (event === this.#previous.event) return this.#previous.kind;
    return event === this.#latest.event ? this.#latest.kind : undefined;
  }

  /** Takes in a record that was read wholly, and its kind. */
  learn(event: LogEvent, kind: K): void {
    const look = event.line === this.#latest.event.line ? this.#latest : this.#previous;
    if (event.line !== look.event.line || event.rest !== undefined || this.#context === undefined) return;
    // In colours: its bytes are not what it says.
    if (event.own !== undefined) return;
    if (look.lacks === 'labels' && this.#lessons++ < MAX_LESSONS) this.#learnLabels(event, this.#context);
    // Another format than that of its like: its message was a record of its own.
    if (look.lacks !== 'kind' || event.format !== look.event.format) return;
    if (this.#kinds.size < MAX_SHAPES && this.#kinds.get(look.shape) === undefined)
      this.#kinds.add(look.shape, kind);
  }

  #learnLabels({ raw, level, node, format }: LogEvent, context: FormatContext): void {
    const members = findHeadMembers(parseJson(raw), context);
    if (members === undefined) return;
    const values = this.#probe;
    const bytes = Buffer.from(`${raw}\n`);
    const find = () => this.#layouts.find(bytes, 0, bytes.length - 1, values);
    if (find() === undefined)
      this.#layouts.add(raw, (paths) => ({ paths, head: undefined, labels: new KindTable() }));
    const layout = find();
    if (layout === undefined) return;
    const head = layout.head ?? new JsonHead({ paths: layout.paths, values, members }, this.#kept, context);
    if (!head.covers(members, values)) return;
    layout.head = head;
    const labels = head.labelsOf(values);
    if (layout.labels.get(labels) === undefined) layout.labels.add(labels, { level, node, format });
  }
}

function newLook<K>(): Look<K> {
  return { event: new GlimpsedEvent(), kind: undefined, lacks: undefined, shape: Number.NaN };
}
