import { sumBy } from '../../common/counting.ts';
import type { Level, LogEvent } from '../../logs/event.ts';
import { startupEndMs } from '../normal/startup.ts';
import { Activity } from './activity.ts';
import type { DuplicateFact, Fact } from './fact.ts';
import { type ColumnLayouts, ColumnSet } from './fields/column-set.ts';
import { findDuplicates } from './fields/duplicates.ts';
import { findGrowth } from './fields/growth.ts';
import { findNoProgress } from './fields/no-progress.ts';
import type { Sequence } from './fields/sequence.ts';
import { findLateArrivals, findSequenceHoles } from './fields/sequence-facts.ts';
import { findFieldShifts } from './fields/shifts.ts';
import { FileClock, findClockSteps } from './file-clock.ts';
import type { Omitted } from './omitted.ts';
import { RecordBudget } from './record-budget.ts';
import { RepeatedErrors } from './repeated-errors.ts';
import { findSilences } from './silence.ts';
import { TemplateStats } from './template-stats.ts';

/** Records of further templates only count toward the stream's totals. */
const MAX_TEMPLATES = 20_000;
/** The number of templates whose fields are parsed. Each has a fixed cost, so a sampled log has fewer. */
const MAX_TEMPLATES_WITH_FIELDS = 200;
/** This many records of a template are searched for repeated errors, and then a sample. */
const ALL_ERRORS = 64;
/** It is odd, so that it does not fall in step with errors that alternate. */
const MAX_ERROR_STRIDE = 7;

/** What the collectors of one pass share. */
export interface SharedFacts {
  readonly budget: RecordBudget;
  readonly layouts: ColumnLayouts;
}

export function sharedFacts(budget: RecordBudget = new RecordBudget()): SharedFacts {
  return { budget, layouts: new Map() };
}

/** The omitted records of one template. */
export interface OmittedTemplate extends Omitted {
  templateId: number;
  level: Level | undefined;
}

/** Collects the timing, rates, numbers and ids of one log stream in bounded memory, and derives facts from them. */
export class FactCollector {
  /** The key of the stream, and later the name of its node. */
  stream: string;
  readonly activity = new Activity();
  readonly templates = new Map<number, TemplateStats>();
  /** Sequences by field name, shared by all templates. */
  readonly sequences = new Map<string, Sequence>();
  /** The periods from which a reduced log has only some records. */
  readonly thinned: Omitted[] = [];
  readonly #errors = new RepeatedErrors();
  #current: FileClock;
  readonly #stride: number;
  readonly #shared: SharedFacts;
  readonly #clocks: FileClock[];

  /**
   * @param stream a key that identifies the stream
   * @param file the file name for excerpts
   * @param stride see `stridesFor`
   */
  constructor(stream: string, file: string, stride = 1, shared: SharedFacts = sharedFacts()) {
    this.stream = stream;
    this.#shared = shared;
    this.#stride = stride;
    this.#current = new FileClock(file);
    this.#clocks = [this.#current];
  }

  /** Continues in the next file of a rotated log. */
  switchFile(file: string): void {
    if (file === this.#current.file) return;
    this.#current = new FileClock(file);
    this.#clocks.push(this.#current);
    for (const template of this.templates.values()) template.file = file;
  }

  /**
   * Adds the next record of the current file.
   * @param isSample it was chosen from a period of a reduced log, so its values may be unusual for its template
   */
  add(event: LogEvent, templateId: number, isSample = false): void {
    this.activity.add(event.timeMs, event.level);
    this.#current.add(event);
    const template = this.#statsOf(templateId, event.level);
    const seen = template?.count ?? 0;
    const weight = seen < ALL_ERRORS ? 1 : Math.min(MAX_ERROR_STRIDE, this.#stride | 1);
    if (seen % weight === 0) this.#errors.add(event, this.#current.file, weight);
    if (template === undefined) return;
    if (isSample && template.isThinned) template.addWithoutValues(event);
    else template.add(event);
  }

  /** Like `add`, for a record without an error whose template is known. */
  addRoutine(event: LogEvent, template: TemplateStats): void {
    this.activity.add(event.timeMs, event.level);
    this.#current.add(event);
    template.add(event);
  }

  /** Like `add`, but collects only rates, numbers and ids. */
  addValues(event: LogEvent, templateId: number): void {
    this.activity.add(event.timeMs, event.level);
    const template = this.#statsOf(templateId, event.level);
    if (template?.columns !== undefined) template.add(event, false);
  }

  /** Counts the omitted records of a period. `period` includes those of unknown templates. */
  addOmitted(period: Omitted, templates: readonly OmittedTemplate[]): void {
    let [warnings, errors] = [0, 0];
    for (const omitted of templates) {
      const { templateId, level, count } = omitted;
      this.#statsOf(templateId, level)?.addOmitted(omitted, level);
      if (level === 'warn') warnings += count;
      else if (level === 'error' || level === 'fatal') errors += count;
    }
    this.activity.addOmitted(period, warnings, errors);
    this.#current.addOmitted(period);
    this.thinned.push(period);
  }

  /** Notes that records were omitted before the next one. */
  interrupt(): void {
    this.#current.isInterrupted = true;
  }

  /** Undefined if there are too many templates. */
  #statsOf(templateId: number, level: Level | undefined): TemplateStats | undefined {
    const known = this.templates.get(templateId);
    if (known !== undefined || this.templates.size >= MAX_TEMPLATES) return known;
    const { budget, layouts } = this.#shared;
    const readsFields = this.templates.size < MAX_TEMPLATES_WITH_FIELDS / Math.sqrt(this.#stride);
    const columns = readsFields
      ? new ColumnSet(templateId, this.sequences, layouts, this.#stride)
      : undefined;
    const kept = budget.open(templateId, level);
    const template = new TemplateStats(this.#current.file, kept, columns);
    this.templates.set(templateId, template);
    return template;
  }

  /**
   * Merges the collector of another file or chunk of the same stream, in any order. Both must use the same template
   * ids.
   */
  merge(other: FactCollector): void {
    this.activity.merge(other.activity);
    this.#errors.merge(other.#errors);
    for (const period of other.thinned) this.thinned.push(period);
    for (const clock of other.#clocks) this.#clocks.push(clock);
    for (const [id, template] of other.templates) this.#join(id, template);
    for (const [name, sequence] of other.sequences) {
      const own = this.sequences.get(name);
      if (own === undefined) this.sequences.set(name, sequence);
      else if (own !== sequence) own.merge(sequence);
    }
  }

  #join(id: number, template: TemplateStats): void {
    const own = this.templates.get(id);
    if (own === undefined) this.templates.set(id, template);
    else own.merge(template);
  }

  /** The facts of this stream. `span` is the time range of all logs. */
  facts(span: { startMs: number; endMs: number }): Fact[] {
    const { stream, activity } = this;
    const startedMs = this.startupEndMs(span.endMs);
    const clock = findClockSteps(stream, this.#clocks);
    const facts: Fact[] = [
      ...clock.facts,
      ...this.#errors.facts(stream),
      ...findSilences(stream, this.#clocks, clock.forward, activity, {
        startMs: startedMs,
        endMs: activity.isCut ? (activity.lastMs ?? 0) : span.endMs,
      }),
    ];
    for (const template of this.templates.values()) template.columns?.finishWarmUp();

    // Templates share sequences, so each is reported only once.
    const reported = new Set<string>();
    for (const [id, template] of this.templates) {
      if (template.columns === undefined || template.columns.columns.length === 0) continue;
      for (const fact of this.#fieldFacts(id, template.columns, startedMs, reported)) {
        if (fact.excerpts.length === 0) fact.excerpts = template.linesBetween(fact.startMs, fact.endMs, 4);
        if (fact.excerpts.length > 0) facts.push(fact);
      }
    }
    return facts;
  }

  #fieldFacts(id: number, set: ColumnSet, startedMs: number, reported: Set<string>): Fact[] {
    const { stream } = this;
    const facts: Fact[] = [...findNoProgress(stream, id, set.columns)];
    let duplicates: DuplicateFact[] = [];
    const idCount = (found: readonly DuplicateFact[]): number => sumBy(found, ({ ids }) => ids);
    for (const column of set.columns) {
      facts.push(...findFieldShifts(stream, id, column, startedMs), ...findGrowth(stream, id, column));
      facts.push(...(column.shares?.findHotKeys(stream, id, column.label) ?? []));
      const found = findDuplicates(stream, id, column);
      if (idCount(found) > idCount(duplicates)) duplicates = found;
      if (column.sequence !== undefined && !reported.has(column.name)) {
        reported.add(column.name);
        facts.push(
          ...findSequenceHoles(stream, id, column.name, column.sequence),
          ...findLateArrivals(stream, id, column.name, column.sequence),
        );
      }
    }
    return [...facts, ...duplicates];
  }

  /** When the stream's own start-up ends. `endMs` is the end of all logs. */
  startupEndMs(endMs: number): number {
    const firstSeenMs = [...this.templates.values()].map(({ firstMs }) => firstMs).filter(Number.isFinite);
    return startupEndMs(firstSeenMs, this.activity.firstMs ?? endMs, endMs);
  }
}
