import { distinct } from '../../common/collections.ts';
import { inTimeOrder, isComplaint, isError } from '../changes/change.ts';
import { countRecords } from '../changes/line-kinds.ts';
import { quoteBriefly, shorten } from '../changes/record-text.ts';
import type { Candidate, EvidenceLine } from '../detectors/detector.ts';
import { WEIGHT } from '../detectors/detector.ts';
import { keyLinesOf } from '../episodes/choose-lines.ts';
import type { Episode } from '../episodes/episode.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Node } from '../topology/node.ts';
import type { Ranked } from './ranked.ts';
import { scoreCandidate } from './score.ts';

const TITLE_CHARS = 110;
const FRAME_CHARS = 100;

/** The finding of an episode with errors that no pattern explains. It says where to look, so its score is its confidence. */
export function programError(
  episode: Episode,
  timelines: readonly ClusterTimeline[],
  misreadFiles: ReadonlySet<string>,
): Ranked | undefined {
  const { first, suspect, changes, background, isOngoing, harm } = episode;
  const nodes = new Map(timelines.flatMap((timeline) => timeline.nodes.map((node) => [node.name, node])));
  const nodesOf = (names: readonly string[]): Node[] => names.flatMap((name) => nodes.get(name) ?? []);
  const [writer] = nodesOf(first.nodes);
  const timeline = timelines.find((one) => writer && one.nodes.includes(writer));
  if (
    !writer ||
    !timeline ||
    !(isComplaint(first) || first.event === 'exited') ||
    misreadFiles.has(first.sample.file)
  )
    return undefined;
  const evidence = distinct(keyLinesOf(episode), suspect ? [suspect] : []).map(
    ({ sample: { quote, line, message }, nodes: names, event }, i, all): EvidenceLine => ({
      ...quote,
      ...(event && { note: 'last-line' }),
      node: nodesOf(names)[0] ?? writer,
      weight: WEIGHT.cause + 2 * (all.length - i),
      head: quote.line === line ? undefined : message,
    }),
  );
  const data = {
    error: quoteBriefly(first.sample, TITLE_CHARS),
    writer,
    writers: nodesOf(first.nodes),
    count: first.count,
    frame: first.sample.trace?.frame && shorten(first.sample.trace.frame, FRAME_CHARS),
    silent: nodesOf(suspect?.nodes ?? []),
  };
  const { startMs = timeline.startMs } = suspect && inTimeOrder(suspect, first) < 0 ? suspect : first;
  const candidate: Candidate = {
    pattern: 'program-error',
    message: { id: background === 'steady' ? 'steady' : 'unexplained', data },
    culprits: suspect ? data.silent : [writer],
    affected: nodesOf(episode.nodes),
    interval: { startMs, endMs: isOngoing ? undefined : (episode.endMs ?? startMs) },
    evidence,
    support: countRecords(changes.filter(isError)),
    features: { fatal: first.severity === 'fatal' },
    caveats: { endUnconfirmed: true },
  };
  const lead = { ...scoreCandidate(candidate, { id: 'unexplained' }, timeline), alternatives: [] };
  const unknown = { cause: undefined, background: undefined, impact: undefined, features: undefined };
  return {
    lead,
    group: { kind: 'single', members: [lead] },
    confidence: lead.score,
    severity: isError(first) ? 'medium' : harm,
    ...unknown,
  };
}
