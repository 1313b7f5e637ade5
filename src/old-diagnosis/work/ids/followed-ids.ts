/** Finds the ids in the logs by how they are used, and follows them through all their records. */

import { groupBy, maxBy, tally } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { Period } from '../../../common/interval.ts';
import { once } from '../../../common/once.ts';
import { LIMITS } from '../../read/limits.ts';

import type { StreamStats } from '../../records/pass/stream-stats.ts';
import { completeUntilMs, type Source, sourcesOf } from '../../records/table/sources.ts';
import { probeRows, RANK_STEP, spacedTimes } from '../entries.ts';
import { type ChosenId, chooseIds } from './choose-ids.ts';
import { type Deviation, deviationsOf, USUAL } from './deviations.ts';
import { type HopFact, hopFactsOf } from './hop-facts.ts';
import { IdRows, type Mentions } from './id-records.ts';
import { type Cohort, cohortsOf, kindOf, MIN_IDS } from './stories.ts';

/** The ids of one form. */
interface Form {
  readonly hasSteps: boolean;
  readonly mentions: Mentions;
  /** Up to this time, no record of them is missing. Later ones are left out. */
  readonly untilMs: number;
}

/** This many of the earliest mentions show whether the ids of a form have steps. If not, a long form is left out. */
const FIRST_MENTIONS = 10_000;

export class FollowedIds {
  readonly #templateText: (id: number) => string;
  readonly #sources: readonly Source[];
  readonly #periods: ReadonlyMap<string, Period>;
  readonly #rows = new IdRows();
  readonly #forms = once(() => this.#findForms());
  readonly #cohorts = once((): Cohort[] => {
    const rate = LIMITS.idRecords / sumBy(this.#forms(), ({ mentions }) => mentions.rows.length);
    return this.#forms().flatMap(({ mentions, untilMs }) =>
      cohortsOf(chooseIds(mentions, this.#rows, rate), untilMs, this.#templateText),
    );
  });
  readonly #periodOf = (stream: string): Period => this.#periods.get(stream) ?? { startMs: 0, endMs: 0 };
  readonly #deviations = once(() =>
    this.#cohorts().flatMap((cohort) => deviationsOf(cohort, this.#periodOf)),
  );

  readonly #hopFacts = once(() => hopFactsOf(this.#cohorts(), this.#periodOf));

  constructor(streamStats: readonly StreamStats[], templateText: (id: number) => string) {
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

  #findForms(): Form[] {
    const byTemplate = groupBy(this.#sources, ({ templateId }) => templateId);
    const seen = [...byTemplate].flatMap(([templateId, sources]) => {
      const source = maxBy(sources, ({ stats }) => stats.rows.length);
      if (source === undefined) return [];
      const { table } = source.stats;
      return probeRows(source).flatMap((row) => {
        const { fields, events } = table.formOf(row);
        return fields.flatMap(({ idForm }, at) =>
          idForm ? { idForm, id: table.valueAt(row, at), templateId, events } : [],
        );
      });
    });
    // An id links several kinds of records, and one kind of record has many ids.
    return [...groupBy(seen, ({ idForm }) => idForm)].flatMap(([name, own]): Form | [] => {
      const kinds = groupBy(own, (probe) => kindOf(probe, this.#templateText));
      const varies = [...kinds.values()].some((some) => new Set(some.map(({ id }) => id)).size > 2);
      if (!(kinds.size > 1 && varies) && new Set(own.map(({ id }) => id)).size <= 4) return [];
      const templates = new Set(own.map(({ templateId }) => templateId));
      return this.#follow(
        name,
        [...templates].flatMap((id) => byTemplate.get(id) ?? []),
      );
    });
  }

  #follow(name: string, sources: readonly Source[]): Form | [] {
    const untilMs = completeUntilMs(sources);
    const firstMs = Math.min(
      untilMs,
      spacedTimes(sources, RANK_STEP)[FIRST_MENTIONS / RANK_STEP] ?? Infinity,
    );
    const first = this.#rows.mentionsOf(name, sources, firstMs);
    const hasSteps = haveSteps(chooseIds(first, this.#rows, 1));
    if (!hasSteps && sumBy(sources, ({ stats }) => stats.rows.length) > LIMITS.followed) return [];
    return {
      hasSteps,
      mentions: firstMs < untilMs ? this.#rows.mentionsOf(name, sources, untilMs) : first,
      untilMs,
    };
  }
}

/** This many of the earliest ids decide whether their form is followed. */
const FIRST_IDS = 25 * MIN_IDS;

/**
 * Whether the earliest ids look like pieces of work: most of those with several kinds of records begin only once, and
 * enough begin alike to be compared. Names that are used again and again, such as those of threads, have no sequence.
 */
function haveSteps(ids: readonly ChosenId[]): boolean {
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
