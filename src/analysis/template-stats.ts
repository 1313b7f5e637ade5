import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import { type ClusterEvidence, factsOf } from '../evidence/evidence.ts';
import { SUSTAINED_MS } from '../evidence/time.ts';
import type { TemplateStats } from '../facts/template-stats.ts';
import type { TimeBins } from '../facts/time-bins.ts';
import { isProblem } from '../logs/event.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { TemplateOrigin } from '../scan/record-template.ts';
import { factCollectors } from '../scan/stream-scan.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { iso } from './iso.ts';
import { planTest } from './maintenance-phases.ts';
import type { TemplateRow } from './types.ts';

/** A kind of record (template) of all nodes, with what tells whether it is worth reading. */
export interface LineKind {
  row: TemplateRow;
  firstMs: number | undefined;
  /** Its first record, its level, and when each node wrote the kind. */
  origin: FinalOrigin;
  /** Whether nobody wrote it in the calm at the beginning of the logs. */
  isNew: boolean;
  /** Records of its burst; 0 where it had none, or one within a start or a planned stop. */
  surge: number;
  /** Its words tell of trouble, or it is a warning or an error other than those of a start or stop. */
  complains: boolean;
  /** Whether it came first (after a calm), or at all, when no node of its system was starting or away as planned. */
  unplanned: 'first' | 'later' | 'never';
}

/** Lines without a time at the head of a file are those of a start. */
const BANNER_LINES = 20;

/** All kinds of records of a scan. */
export function lineKinds(
  scan: LogScan,
  { input, directory, collectors }: BuiltEvidence,
  timelines: readonly ClusterTimeline[],
): LineKind[] {
  const origins = finalOrigins(scan);
  const complaints = complaintsOf(input);
  const isPlanned = planTest(timelines);
  const surges = new Map(
    factsOf(input, 'burst')
      .filter(({ node, startMs, endMs }) => !isPlanned(node, startMs) || !isPlanned(node, endMs))
      .map(({ templateId, count }) => [scan.miner.resolve(templateId), count]),
  );
  const calmMs = input.startMs + SUSTAINED_MS;
  const later = new Set<number>();
  for (const [node, { templates }] of collectors)
    for (const [id, kind] of templates)
      if (timesOf(kind).some((timeMs) => !isPlanned(node, timeMs))) later.add(scan.miner.resolve(id));
  return scan.miner.templates().flatMap(({ id, text, count }) => {
    const origin = origins.get(id);
    if (origin === undefined) return [];
    const { file, line, timeMs, streams, isProblem } = origin;
    const nodes = [...new Set([...streams].flatMap((key) => directory.ofStream(key) ?? []))];
    const timed = timeMs !== undefined && { start: iso(timeMs) };
    const beganAsPlanned =
      timeMs === undefined
        ? line <= BANNER_LINES
        : timeMs < calmMs || nodes.some((node) => isPlanned(node, timeMs));
    const unplanned = !beganAsPlanned ? 'first' : later.has(id) ? 'later' : 'never';
    return {
      row: { template: text, count, first: { file, line }, ...timed, nodes: nodes.map(({ name }) => name) },
      firstMs: timeMs,
      origin,
      isNew: timeMs !== undefined && timeMs >= calmMs,
      surge: surges.get(id) ?? 0,
      complains: complaints.has(id) || (isProblem && unplanned !== 'never'),
      unplanned,
    };
  });
}

/** Kinds whose words tell of trouble: much software gives its lines no level. */
function complaintsOf({ observations }: ClusterEvidence): Set<number> {
  return new Set(
    observations
      .filter(({ tone, isBaseline }) => tone === 'bad' && !isBaseline)
      .map(({ templateId }) => templateId),
  );
}

/** Times at which a kind was written, to the precision of its histogram: after each pause, and last. */
function timesOf({ afterPauses, rate }: TemplateStats): number[] {
  return [
    ...afterPauses.flatMap(({ timeMs }) => timeMs ?? []),
    ...(rate.length > 0 ? [rate.startOf(rate.length - 1)] : []),
  ];
}

/** Where a template was first seen, and the keys of all streams that wrote it. */
export interface FinalOrigin extends TemplateOrigin {
  streams: Set<string>;
  /** When each of them wrote it. */
  rates: TimeBins[];
  /** Whether any of them wrote it as a warning or an error. */
  isProblem: boolean;
}

/** Origins under the final ids of the templates. */
export function finalOrigins({ origins, miner, streams }: LogScan): Map<number, FinalOrigin> {
  const final = new Map<number, FinalOrigin>();
  for (const [id, origin] of origins) {
    const key = miner.resolve(id);
    const known = final.get(key);
    if (!known || (origin.timeMs ?? Number.POSITIVE_INFINITY) < (known.timeMs ?? Number.POSITIVE_INFINITY))
      final.set(key, { streams: new Set(), rates: [], isProblem: false, ...origin });
  }
  for (const [key, stream] of streams)
    for (const [id, { level, rate }] of factCollectors(stream).flatMap(({ templates }) => [...templates])) {
      const origin = final.get(miner.resolve(id));
      if (origin === undefined) continue;
      origin.streams.add(key);
      origin.rates.push(rate);
      origin.isProblem ||= isProblem(level);
    }
  return final;
}
