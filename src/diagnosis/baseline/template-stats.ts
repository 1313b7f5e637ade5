import { distinct } from '../../common/collections.ts';
import { iso } from '../../common/iso.ts';
import { isProblem } from '../../logs/event.ts';
import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import { type ClusterEvidence, factsOf } from '../evidence/evidence.ts';
import { SUSTAINED_MS } from '../evidence/time.ts';
import type { TemplateStats } from '../facts/template-stats.ts';
import type { TimeBins } from '../facts/time-bins.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { TemplateOrigin } from '../scan/record-template.ts';
import { factCollectors } from '../scan/stream-scan.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { TemplateRow } from '../types.ts';
import { createMaintenanceTest } from './maintenance-phases.ts';

/** A template across all nodes, with the attributes that decide whether it is worth showing. */
export interface TemplateProfile {
  row: TemplateRow;
  firstMs: number | undefined;
  /** Its first record, its level, and when each node logged it. */
  origin: FinalOrigin;
  /** Whether it is absent from the first seconds of the logs. */
  isNew: boolean;
  /** The number of records in its burst. 0 if it had none, or only during startup or maintenance. */
  surge: number;
  /** It matches a failure signal, or is a warning or error outside startup and maintenance. */
  isErrorReport: boolean;
  /** Which of its records fell outside startup and maintenance: the first, only later ones, or none. */
  unplanned: 'first' | 'later' | 'never';
}

/** Lines without a timestamp this near the top of a file are a startup banner. */
const BANNER_LINES = 20;

/** Profiles all templates of a scan. */
export function profileTemplates(
  scan: LogScan,
  { input, directory, collectors }: BuiltEvidence,
  timelines: readonly ClusterTimeline[],
): TemplateProfile[] {
  const origins = finalOrigins(scan);
  const failures = failureTemplates(input);
  const isPlanned = createMaintenanceTest(timelines);
  const surges = new Map(
    factsOf(input, 'burst')
      .filter(({ node, startMs, endMs }) => !isPlanned(node, startMs) || !isPlanned(node, endMs))
      .map(({ templateId, count }) => [scan.miner.resolve(templateId), count]),
  );
  const warmUpEndMs = input.startMs + SUSTAINED_MS;
  const outsideMaintenance = new Set<number>();
  for (const [node, { templates }] of collectors)
    for (const [id, stats] of templates) {
      const finalId = scan.miner.resolve(id);
      if (!outsideMaintenance.has(finalId) && sampleTimes(stats).some((timeMs) => !isPlanned(node, timeMs)))
        outsideMaintenance.add(finalId);
    }
  return scan.miner.templates().flatMap(({ id, text, count }) => {
    const origin = origins.get(id);
    if (origin === undefined) return [];
    const { file, line, timeMs, streams, isProblem } = origin;
    const nodes = distinct([...streams].map((key) => directory.ofStream(key))).filter(
      (node) => node !== undefined,
    );
    const timed = timeMs !== undefined && { start: iso(timeMs) };
    const beganAsPlanned =
      timeMs === undefined
        ? line <= BANNER_LINES
        : timeMs < warmUpEndMs || nodes.some((node) => isPlanned(node, timeMs));
    const unplanned = !beganAsPlanned ? 'first' : outsideMaintenance.has(id) ? 'later' : 'never';
    return {
      row: { template: text, count, first: { file, line }, ...timed, nodes: nodes.map(({ name }) => name) },
      firstMs: timeMs,
      origin,
      isNew: timeMs !== undefined && timeMs >= warmUpEndMs,
      surge: surges.get(id) ?? 0,
      isErrorReport: failures.has(id) || (isProblem && unplanned !== 'never'),
      unplanned,
    };
  });
}

/** The templates that match a failure signal. Much software logs no level. */
function failureTemplates({ observations }: ClusterEvidence): Set<number> {
  return new Set(
    observations
      .filter(({ tone, isBaseline }) => tone === 'bad' && !isBaseline)
      .map(({ templateId }) => templateId),
  );
}

/** Times at which a template was logged: after each pause, and in the last bin of its histogram. */
function sampleTimes({ afterPauses, rate }: TemplateStats): number[] {
  return [
    ...afterPauses.flatMap(({ timeMs }) => timeMs ?? []),
    ...(rate.length > 0 ? [rate.startOf(rate.length - 1)] : []),
  ];
}

/** Where a template first occurred, and the keys of all streams that logged it. */
export interface FinalOrigin extends TemplateOrigin {
  streams: Set<string>;
  /** When each stream logged it. */
  rates: TimeBins[];
  /** Whether any stream logged it as a warning or an error. */
  isProblem: boolean;
}

/** The origins of all templates, keyed by their ids after merging. */
export function finalOrigins({ origins, miner, streams }: LogScan): Map<number, FinalOrigin> {
  const final = new Map<number, FinalOrigin>();
  for (const [id, origin] of origins) {
    const key = miner.resolve(id);
    const known = final.get(key);
    if (!known || (origin.timeMs ?? Number.POSITIVE_INFINITY) < (known.timeMs ?? Number.POSITIVE_INFINITY))
      final.set(key, { streams: new Set(), rates: [], isProblem: false, ...origin });
  }
  for (const [key, stream] of streams)
    for (const { templates } of factCollectors(stream))
      for (const [id, { level, rate }] of templates) {
        const origin = final.get(miner.resolve(id));
        if (origin === undefined) continue;
        origin.streams.add(key);
        origin.rates.push(rate);
        origin.isProblem ||= isProblem(level);
      }
  return final;
}
