/** Finds the ids in the logs by how they are used, and follows them through all their records. */

import { distinct, groupBy, maxBy, tally } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { Period } from '../../../common/interval.ts';
import { once } from '../../../common/once.ts';
import type { StreamStats } from '../../records/pass/stream-stats.ts';
import type { IdReading } from '../../records/reread/beyond-budget.ts';
import type { Vocabulary } from '../../records/statements/vocabulary.ts';
import type { ChosenId } from '../../records/stores/id-table.ts';
import { gaplessPeriod, sourcesOf } from '../../records/stores/sources.ts';
import { Records } from '../entries.ts';
import { type Deviation, deviationsOf, USUAL } from './deviations.ts';
import { type HopFact, hopFactsOf } from './hop-facts.ts';
import { IdCollector, idsIn } from './id-records.ts';
import { type Cohort, cohortsOf, kindOf, MIN_IDS } from './stories.ts';

/** The ids of one form. */
interface Form {
  readonly name: string;
  readonly sources: ReturnType<typeof sourcesOf>;
  readonly hasSteps: boolean;
  ids: readonly ChosenId[];
  /** Up to this time, no record of them is missing. Later ones are left out. */
  untilMs: number;
}

/** Finds the ids in the kept records and follows them. Only the templates that have ids are read again. */
export class FollowedIds {
  readonly #vocabulary: Vocabulary;
  readonly #templateText: (id: number) => string;
  readonly #sources: ReturnType<typeof sourcesOf>;
  readonly #periods: ReadonlyMap<string, Period>;
  readonly #forms = once(() => this.#findForms());
  readonly #cohorts = once((): Cohort[] =>
    this.#forms().flatMap(({ ids, untilMs }) => cohortsOf(ids, untilMs, this.#templateText)),
  );
  readonly #periodOf = (stream: string): Period => this.#periods.get(stream) ?? { startMs: 0, endMs: 0 };
  readonly #deviations = once(() =>
    this.#cohorts().flatMap((cohort) => deviationsOf(cohort, this.#periodOf)),
  );
  readonly #hopFacts = once(() => hopFactsOf(this.#cohorts(), this.#periodOf));

  constructor(
    streamStats: readonly StreamStats[],
    vocabulary: Vocabulary,
    templateText: (id: number) => string,
  ) {
    this.#vocabulary = vocabulary;
    this.#templateText = templateText;
    this.#sources = sourcesOf(streamStats);
    this.#periods = new Map(
      streamStats.map(({ stream, activity }) => [
        stream,
        { startMs: activity.firstMs ?? 0, endMs: activity.lastMs ?? 0 },
      ]),
    );
  }

  get deviations(): readonly Deviation[] {
    return this.#deviations();
  }

  /** The ids that were lost, late, queued or reordered between two steps. */
  get hopFacts(): readonly HopFact[] {
    return this.#hopFacts();
  }

  /** The time up to which all ids that have several steps were followed. */
  get untilMs(): number {
    return Math.min(...this.#forms().flatMap(({ hasSteps, untilMs }) => (hasSteps ? untilMs : [])));
  }

  /** Reads the records of the ids that were not all kept. Call it before `deviations` and `hopFacts`. */
  async followAll({ read, span, maxRecords, maxParsed }: IdReading): Promise<void> {
    // A reduced log does not have the records that it omits.
    const cut = this.#forms().filter(
      ({ hasSteps, untilMs, sources }) =>
        Number.isFinite(untilMs) && !sources.some(({ stats }) => stats.isThinned) && hasSteps,
    );
    if (cut.length === 0) return;
    const sources = distinct(cut.flatMap((form) => form.sources));
    const count = sumBy(sources, ({ stats }) => stats.count);
    const endMs =
      count > maxRecords
        ? Math.floor(span.startMs + ((span.endMs - span.startMs) * maxRecords) / count)
        : Infinity;
    const collector = new IdCollector(cut, this.#vocabulary, maxParsed);
    const period = { startMs: span.startMs, endMs: Math.min(span.endMs, endMs) };
    if (!(await read(sources, period, (event, file, source) => collector.add(event, file, source)))) return;
    const untilMs = Math.min(endMs, collector.missingFromMs - 1);
    const chosen = collector.table.choose();
    for (const form of cut.filter((one) => one.untilMs < untilMs)) {
      form.ids = upTo(chosen.get(form.name) ?? [], untilMs);
      form.untilMs = untilMs;
    }
  }

  #findForms(): Form[] {
    const vocabulary = this.#vocabulary;
    const { probes } = new Records(this.#sources, vocabulary);
    const byTemplate = groupBy(this.#sources, ({ templateId }) => templateId);
    // An id links several kinds of records, and one kind of record has many ids.
    const seen = probes.flatMap((probe) => idsIn(probe, vocabulary).map((one) => ({ ...one, probe })));
    const forms = [...groupBy(seen, ({ form }) => form)].flatMap(([name, own]) => {
      const kinds = groupBy(own, ({ probe }) => kindOf(probe, this.#templateText));
      const varies = [...kinds.values()].some((some) => new Set(some.map(({ id }) => id)).size > 2);
      if (!(kinds.size > 1 && varies) && new Set(own.map(({ id }) => id)).size <= 4) return [];
      const templates = new Set(own.map(({ probe }) => probe.templateId));
      return { name, sources: [...templates].flatMap((id) => byTemplate.get(id) ?? []) };
    });
    const collector = new IdCollector(forms, vocabulary);
    for (const source of distinct(forms.flatMap(({ sources }) => sources)))
      for (const record of source.stats.kept) if (record.event.timeMs) collector.addKept(record, source);
    const chosen = collector.table.choose();
    return forms.map(({ name, sources }): Form => {
      const ids = chosen.get(name) ?? [];
      const { untilMs } = gaplessPeriod(sources);
      return { name, sources, hasSteps: haveSteps(ids), ids: upTo(ids, untilMs), untilMs };
    });
  }
}

function upTo(ids: Form['ids'], untilMs: number): Form['ids'] {
  if (untilMs === Infinity) return ids;
  return ids.flatMap((one) => {
    const records = one.records.filter(({ timeMs }) => timeMs <= untilMs);
    return records.length > 0 ? { ...one, records } : [];
  });
}

/** This many of the earliest ids decide whether their form is followed. */
const FIRST_IDS = 25 * MIN_IDS;

/**
 * Whether the earliest ids look like pieces of work: most of those with several kinds of records begin only once, and
 * enough begin alike to be compared. Names that are used again and again, such as those of threads, have no sequence.
 */
function haveSteps(ids: Form['ids']): boolean {
  const linked = ids
    .map(({ records }) => ({ records, first: maxBy(records, ({ timeMs }) => -timeMs) }))
    .sort((a, b) => (a.first?.timeMs ?? 0) - (b.first?.timeMs ?? 0))
    .slice(0, FIRST_IDS)
    .filter(({ records, first }) => records.some(({ kind }) => kind !== first?.kind));
  const single = linked.filter(({ records, first }) =>
    records.every((one) => one === first || one.kind !== first?.kind),
  );
  const openings = tally(single.map(({ first }) => first?.kind.templateId));
  return single.length >= linked.length * USUAL && [...openings.values()].some((count) => count >= MIN_IDS);
}
