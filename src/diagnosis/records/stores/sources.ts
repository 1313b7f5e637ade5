import type { StreamStats } from '../pass/stream-stats.ts';
import type { TemplateStats } from '../pass/template-stats.ts';

/** The records of one template in one stream. */
export interface Source {
  readonly stream: string;
  readonly templateId: number;
  readonly stats: Pick<TemplateStats, 'kept' | 'missingFromMs' | 'level'>;
  /** Set for the records around an episode. */
  readonly episode?: {
    /** The time of the last record before them. */
    readonly afterMs: number;
    /** Up to this time, the first records of the template cover the stream. */
    readonly knownUntilMs: number;
  };
}

/** The first records of each template in some streams. */
export function sourcesOf(streamStats: Iterable<StreamStats>): (Source & { stats: TemplateStats })[] {
  return [...streamStats].flatMap(({ stream, templates }) =>
    [...templates].map(([templateId, stats]) => ({ stream, templateId, stats })),
  );
}

/** The period in which no record of some sources is missing, without the part that their first records cover. */
export function gaplessPeriod(sources: readonly Source[]): { afterMs: number; untilMs: number } {
  let [afterMs, knownUntilMs, untilMs] = [-Infinity, Infinity, Infinity];
  for (const { stats, episode } of sources) {
    afterMs = Math.max(afterMs, episode?.afterMs ?? -Infinity);
    knownUntilMs = Math.min(knownUntilMs, episode?.knownUntilMs ?? -Infinity);
    untilMs = Math.min(untilMs, stats.missingFromMs - 1);
  }
  return { afterMs: Math.max(afterMs, knownUntilMs), untilMs };
}
