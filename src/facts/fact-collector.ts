import type { LogEvent } from '../logs/event.ts';
import { Activity } from './activity.ts';
import { clockStepsOf } from './clock-jumps.ts';
import { ColumnSet } from './column-set.ts';
import type { BurstFact, DuplicateFact, Fact, RateDropFact } from './fact.ts';
import { fieldShiftsOf } from './field-shifts.ts';
import { growthOf } from './growth.ts';
import { Kind } from './kind.ts';
import { lateArrivalsOf } from './late-arrivals.ts';
import { noProgressOf } from './no-progress.ts';
import { burstsOf, rateDropsOf } from './rates.ts';
import { RepeatedErrors } from './repeated-errors.ts';
import { duplicatesOf, sameBeforeOf, sequenceHolesOf } from './repeats.ts';
import { RequestLog } from './requests/request-log.ts';
import type { Sequence } from './sequence.ts';
import { silencesOf } from './silence.ts';
import { Strand } from './strand.ts';
import { VersionLog, versionMembersOf } from './version-log.ts';

/** Kinds of record beyond this are counted for the stream alone. */
const MAX_KINDS = 20_000;
/** Kinds whose fields are looked at. */
const MAX_KINDS_WITH_FIELDS = 200;
const MAX_KINDS_OF_LONG = 64;
/** Beyond so many records of a stream the numbers of every eighth record of a kind are looked at. */
const DENSE_RECORDS = 20_000;
/** So many records of a kind are searched for a version. */
const PROBED = 32;
const PROBED_OF_LONG = 4;
const MAX_BURSTS = 10;
const MAX_DROPS = 10;
/** So many new kinds of record within two seconds belong to a start. */
const NEW_KINDS = 3;
const STARTUP_PAUSE_MS = 10_000;
const MAX_STARTUP_MS = 60_000;

/** Collects what the records of one stream show by their times, rates, numbers and ids, in bounded memory. */
export class FactCollector {
  readonly stream: string;
  readonly activity = new Activity();
  kinds = new Map<number, Kind>();
  /** Sequences by the name of their field, over all kinds of record. */
  readonly sequences = new Map<string, Sequence>();
  /** In which versions its records name things. */
  readonly versions = new VersionLog();
  /** How the requests went that its records are of. */
  readonly requests = new RequestLog();
  readonly #errors = new RepeatedErrors();
  #own: Strand;
  readonly #isLong: boolean;
  #strands: Strand[];

  /** `stream`: any key that tells streams apart; `file`: name for the excerpts; `isLong`: whether a sample of its records is enough. */
  constructor(stream: string, file: string, isLong = false) {
    this.stream = stream;
    this.#isLong = isLong;
    this.#own = new Strand(file);
    this.#strands = [this.#own];
  }

  /** Goes on in the next piece of a rotated log. */
  turnTo(file: string): void {
    if (file === this.#own.file) return;
    this.#own = new Strand(file);
    this.#strands.push(this.#own);
    for (const kind of this.kinds.values()) kind.file = file;
  }

  /** Takes in the next record of the file. */
  add(event: LogEvent, templateId: number): void {
    this.activity.add(event.timeMs, event.level);
    this.#own.add(event);
    this.#errors.add(event, this.#own.file);
    let kind = this.kinds.get(templateId);
    if (kind === undefined) {
      if (this.kinds.size >= MAX_KINDS) return;
      const withFields = this.kinds.size < (this.#isLong ? MAX_KINDS_OF_LONG : MAX_KINDS_WITH_FIELDS);
      const { file } = this.#own;
      kind = new Kind(file, withFields ? new ColumnSet(this.sequences, this.#isLong) : undefined);
      this.kinds.set(templateId, kind);
    }
    const sparse = this.#isLong || this.activity.total > DENSE_RECORDS;
    kind.add(event, sparse);
    if (kind.count <= (sparse ? PROBED_OF_LONG : PROBED)) kind.versionMembers ??= versionMembersOf(event);
    const members = kind.versionMembers;
    if (members && !(sparse && members.inText)) this.versions.add(event, members, templateId, this.#own.file);
  }

  /** Whether of the next record of that template its time alone is of interest. */
  passesOverNext(templateId: number): boolean {
    const kind = this.kinds.get(templateId);
    if (kind === undefined) return this.kinds.size >= MAX_KINDS;
    const sparse = this.#isLong || this.activity.total >= DENSE_RECORDS;
    return kind.columns === undefined || (!kind.keepsNext(sparse) && kind.columns.passesOverNext(sparse));
  }

  /** Joins what another collector saw of the same stream (another file, another chunk), in any order. Template ids must mean the same in both. */
  merge(other: FactCollector): void {
    this.activity.merge(other.activity);
    this.versions.merge(other.versions);
    this.requests.merge(other.requests);
    this.#errors.merge(other.#errors);
    this.#strands = this.#strands.concat(other.#strands);
    for (const [id, kind] of other.kinds) this.#join(id, kind);
    for (const [name, sequence] of other.sequences) {
      const own = this.sequences.get(name);
      if (own === undefined) this.sequences.set(name, sequence);
      else if (own !== sequence) own.merge(sequence);
    }
  }

  /** Renames the templates; kinds that get one name become one. */
  remap(ids: (templateId: number) => number): void {
    this.versions.remap(ids);
    const kinds = this.kinds;
    this.kinds = new Map();
    for (const [id, kind] of kinds) this.#join(ids(id), kind);
  }

  #join(id: number, kind: Kind): void {
    const own = this.kinds.get(id);
    if (own === undefined) this.kinds.set(id, kind);
    else own.merge(kind);
  }

  /** The facts, given the time range of all logs. */
  facts(span: { startMs: number; endMs: number }): Fact[] {
    const { stream, activity } = this;
    const clock = clockStepsOf(stream, this.#strands);
    const facts: Fact[] = [
      ...clock.facts,
      ...this.#errors.facts(stream),
      ...this.requests.facts(stream),
      ...silencesOf(stream, this.#strands, clock.forward, activity, span.endMs),
    ];
    for (const kind of this.kinds.values()) kind.columns?.settle();
    const startMs = activity.firstMs ?? span.startMs;
    const startedMs = this.#startedMs(startMs);
    const bursts: BurstFact[] = [];
    const drops: RateDropFact[] = [];
    // A sequence is shared by kinds of record and told of once.
    const told = new Set<string>();
    for (const [id, kind] of this.kinds) {
      bursts.push(...burstsOf(stream, id, kind, activity, startedMs));
      drops.push(...rateDropsOf(stream, id, kind, activity));
      if (kind.columns === undefined) continue;
      for (const fact of this.#factsOfFields(id, kind.columns, startMs, told)) {
        if (fact.excerpts.length === 0) fact.excerpts = kind.linesBetween(fact.startMs, fact.endMs, 4);
        if (fact.excerpts.length > 0) facts.push(fact);
      }
    }
    facts.push(...bursts.sort((a, b) => weightOf(b) - weightOf(a)).slice(0, MAX_BURSTS));
    facts.push(...drops.sort((a, b) => b.expected - b.count - (a.expected - a.count)).slice(0, MAX_DROPS));
    return facts;
  }

  #factsOfFields(id: number, set: ColumnSet, startMs: number, told: Set<string>): Fact[] {
    const { stream } = this;
    const facts: Fact[] = [
      ...noProgressOf(stream, id, set.columns),
      ...sameBeforeOf(stream, id, set.chain, startMs),
    ];
    let duplicates: DuplicateFact[] = [];
    const idsOf = (found: readonly DuplicateFact[]): number => found.reduce((sum, { ids }) => sum + ids, 0);
    for (const column of set.columns) {
      facts.push(...fieldShiftsOf(stream, id, column, startMs), ...growthOf(stream, id, column));
      facts.push(...(column.shares?.hotKeysOf(stream, id, column.label) ?? []));
      const again = duplicatesOf(stream, id, column);
      if (idsOf(again) > idsOf(duplicates)) duplicates = again;
      if (column.sequence !== undefined && !told.has(column.name)) {
        told.add(column.name);
        facts.push(
          ...sequenceHolesOf(stream, id, column.name, column.sequence),
          ...lateArrivalsOf(stream, id, column.name, column.sequence),
        );
      }
    }
    return [...facts, ...duplicates];
  }

  /** When start-up was over: until then new kinds of record keep coming. */
  #startedMs(startMs: number): number {
    const times: number[] = [];
    for (const kind of this.kinds.values()) times.push(kind.firstMs);
    times.sort((a, b) => a - b);
    let startedMs = startMs;
    for (let i = 0; i + NEW_KINDS - 1 < times.length; i++) {
      const timeMs = times[i] ?? 0;
      const together = (times[i + NEW_KINDS - 1] ?? 0) - timeMs <= 2000;
      if (timeMs - startedMs > STARTUP_PAUSE_MS || timeMs - startMs > MAX_STARTUP_MS) break;
      if (together) startedMs = Math.max(startedMs, timeMs);
    }
    return startedMs;
  }
}

/** How much a burst deserves to be told. */
function weightOf(burst: BurstFact): number {
  const gravity = burst.level === 'error' || burst.level === 'fatal' ? 3 : burst.level === 'warn' ? 2 : 1;
  return gravity * Math.log2(burst.count);
}
