import type { Bucket } from '../../../common/statistics/usual-rate.ts';
import type { Level, LogEvent } from '../../../logs/event.ts';
import { Activity } from '../../summary/activity.ts';
import { FileClock } from '../../summary/file-clock.ts';
import { RecordTable, type RowShape } from '../table/record-table.ts';
import { RepeatedErrors } from './repeated-errors.ts';
import { TemplateStats } from './template-stats.ts';

/** The most templates tracked per stream. Records of further ones only count toward the stream's totals. */
const MAX_TEMPLATES = 20_000;
const MAX_PIDS = 256;
/** A process that gives up logs the reason and little more. */
const FINAL_RECORDS = 3;
/** This many records of a template are searched for repeated errors, and then a sample. */
const ALL_ERRORS = 64;
/** The largest stride of that sample. It is odd, so that it does not fall in step with errors that alternate. */
const MAX_ERROR_STRIDE = 7;

/** The omitted records of one template. */
export interface OmittedTemplate extends Bucket {
  templateId: number;
  level: Level | undefined;
}

/** The timing, templates and repeated errors of one log stream. */
export class StreamStats {
  /** The key of the stream, and later the name of its node. */
  stream: string;
  readonly activity = new Activity();
  readonly templates = new Map<number, TemplateStats>();

  /** The periods from which a reduced log has only some records. */
  readonly thinned: Bucket[] = [];
  /** One for each of its files. */
  readonly clocks: FileClock[];
  readonly errors = new RepeatedErrors();
  /** For each of its first PIDs, the last time at which the log switched to that PID. */
  readonly takeoversMs = new Map<number, number>();
  /** The line numbers of its last records without a timestamp. */
  readonly finalLines: number[] = [];
  #pid: number | undefined;
  #current: FileClock;
  readonly #stride: number;
  readonly #table: RecordTable;
  /** The time of the latest record that had one. */
  #clockMs: number | undefined;

  /**
   * @param stream a key that identifies the stream
   * @param file the file name for excerpts
   * @param stride see `stridesFor`
   */
  constructor(stream: string, file: string, stride = 1, table: RecordTable = new RecordTable()) {
    this.stream = stream;
    this.#table = table;
    this.#stride = stride;
    this.#current = new FileClock(file);
    this.clocks = [this.#current];
  }

  /** Continues in the next file of a rotated log. */
  switchFile(file: string): void {
    if (file === this.#current.file) return;
    this.#current = new FileClock(file);
    this.clocks.push(this.#current);
  }

  /**
   * Adds the next record of the current file.
   * @param isSample it was chosen from a period of a reduced log, so its values may be unusual for its template
   */
  add(event: LogEvent, templateId: number, shape: RowShape = { shape: templateId }, isSample = false): void {
    this.#count(event);
    const template = this.#statsOf(templateId);
    const seen = template?.count ?? 0;
    const weight = seen < ALL_ERRORS ? 1 : Math.min(MAX_ERROR_STRIDE, this.#stride | 1);
    if (seen % weight === 0) this.errors.add(event, this.#current.file, weight);
    if (template === undefined) return;
    if (isSample && template.isThinned) template.add(event, undefined);
    else this.#addRow(event, template, shape);
  }

  /** Like `add`, for a record without an error whose template is known. */
  addRoutine(event: LogEvent, template: TemplateStats, shape: RowShape): void {
    this.#count(event);
    this.#addRow(event, template, shape);
  }

  #addRow(event: LogEvent, template: TemplateStats, shape: RowShape): void {
    template.add(event, this.#table.add(event, this.#current.file, this.#clockMs, shape, template.count));
  }

  #count(event: LogEvent): void {
    const { timeMs, pid } = event;
    this.#clockMs = timeMs ?? this.#clockMs;
    this.activity.add(timeMs, event.level);
    this.#current.add(event);
    if (timeMs === undefined && this.finalLines.push(event.line) > FINAL_RECORDS) this.finalLines.shift();
    if (pid === this.#pid || pid === undefined || timeMs === undefined) return;
    this.#pid = pid;
    if (this.takeoversMs.size < MAX_PIDS || this.takeoversMs.has(pid)) this.takeoversMs.set(pid, timeMs);
  }

  /** Counts the omitted records of a period. `period` includes those of unknown templates. */
  addOmitted(period: Bucket, templates: readonly OmittedTemplate[]): void {
    let [warnings, errors] = [0, 0];
    for (const omitted of templates) {
      const { templateId, level, count } = omitted;
      this.#statsOf(templateId)?.addOmitted(omitted, level);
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

  /** Finds or creates the statistics of a template. Undefined if it is new and there are too many. */
  #statsOf(templateId: number): TemplateStats | undefined {
    const known = this.templates.get(templateId);
    if (known !== undefined || this.templates.size >= MAX_TEMPLATES) return known;
    const template = new TemplateStats(this.#table);
    this.templates.set(templateId, template);
    return template;
  }

  /** Merges the statistics of another log, in any order. Both must use the same template ids. */
  merge(other: StreamStats): void {
    this.activity.merge(other.activity);
    this.errors.merge(other.errors);
    for (const [pid, timeMs] of other.takeoversMs)
      this.takeoversMs.set(pid, Math.max(timeMs, this.takeoversMs.get(pid) ?? 0));
    for (const period of other.thinned) this.thinned.push(period);
    for (const clock of other.clocks) this.clocks.push(clock);
    for (const [id, template] of other.templates) this.#join(id, template);
  }

  #join(id: number, template: TemplateStats): void {
    const own = this.templates.get(id);
    if (own === undefined) this.templates.set(id, template);
    else own.merge(template);
  }
}
