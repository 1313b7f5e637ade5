import { adviceOf, catalogEntry, PROJECT_FINDING } from '../../../catalog/project/catalog-entry.ts';
import type { ProjectPattern } from '../../../catalog/project/project-pattern.ts';
import { distinct, groupBy } from '../../../common/collections.ts';
import { contains } from '../../../common/interval.ts';
import { behaviorOf } from '../../../common/statistics/usual-rate.ts';
import type { Node } from '../../../system/node.ts';
import type { Change } from '../../changes/change.ts';
import type { ChangeList } from '../../changes/find-changes.ts';
import { countRecords, lastTimeOf, splitAtGaps } from '../../changes/logged-kinds.ts';
import { compareExcerpts } from '../../read/excerpt.ts';
import type { ProjectLines } from '../../records/pass/project-search.ts';
import type { ScannedLogs } from '../../records/read-logs.ts';
import { listBuckets } from '../../summary/histogram.ts';
import { type Candidate, WEIGHT } from '../detectors/detector.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Scored } from './score.ts';

/** A candidate for each run of lines that match a pattern of the project. Steady lines are one chronic candidate. */
export function projectCandidates(
  { scan, built }: ScannedLogs,
  timelines: readonly ClusterTimeline[],
  changeList: ChangeList,
): Scored[] {
  const found = scan.projectLines.flatMap((lines) => {
    const node = built.directory.ofStream(lines.stream);
    return node ? { ...lines, node } : [];
  });
  return timelines.flatMap((timeline) => {
    const inSystem = found.filter(({ node }) => timeline.nodes.includes(node));
    return [...groupBy(inSystem, ({ pattern }) => pattern)].flatMap(([pattern, own]) =>
      candidatesOf(pattern, own, timeline, changeList),
    );
  });
}

function candidatesOf(
  project: ProjectPattern,
  found: readonly (ProjectLines & { node: Node })[],
  timeline: ClusterTimeline,
  { changes, steady, kinds, baseline, span, gapMs }: ChangeList,
): Scored[] {
  const buckets = found
    .flatMap(({ node, times }) => listBuckets(times).map((bucket) => ({ ...bucket, node })))
    .sort((a, b) => a.startMs - b.startMs);
  const lines = found
    .flatMap(({ node, lines }) => lines.map((one) => ({ ...one, node })))
    .sort(compareExcerpts);
  const pattern = catalogEntry(project, timeline.catalog);
  const propose = (run: typeof buckets, isChronic: boolean): Scored => {
    const isTimed = run.length > 0;
    const [startMs, endMs] = [run[0]?.startMs ?? timeline.startMs, lastTimeOf(run)];
    const cited = lines.filter(({ timeMs = NaN }) => !isTimed || contains({ startMs, endMs }, timeMs));
    const nodes = distinct((isTimed ? run : found).map(({ node }) => node));
    const count = countRecords(isTimed ? run : found);
    const data = { title: project.title, file: project.file, advice: adviceOf(project)[0], count };
    const occurrence = {
      culprits: nodes,
      affected: [],
      interval: { startMs, endMs: isTimed ? endMs : undefined },
      evidence: cited.map((line, i) => ({ ...line, weight: i === 0 ? WEIGHT.cause : WEIGHT.key })),
      support: count,
      caveats: { endUnconfirmed: true },
    };
    // The type of a claim lists only the catalog's findings.
    const claim = { pattern: project.id, message: { id: 'unexplained', data }, features: {} };
    const candidate = { ...claim, ...occurrence } as Candidate;
    const scored = { spec: PROJECT_FINDING, score: PROJECT_FINDING.score.base };
    return {
      ...scored,
      candidate,
      detector: { id: 'project' },
      timeline,
      pattern,
      nodes,
      isChronic,
      isTimed,
    };
  };

  // Match changes by their text. They omit ordinary steady lines, and those that differ from others only in a number.
  const isOwn = ({ sample }: Pick<Change, 'sample'>): boolean =>
    [sample.quote.text, sample.message].some(project.search.test);
  const own = changes.filter((one) => (one.change === 'new' || one.change === 'surge') && isOwn(one));
  const news = own.filter(({ untested }) => untested !== 'startup');
  const usual = steady.filter(isOwn);
  const isInBaseline =
    baseline !== undefined &&
    own.length === 0 &&
    kinds.some(isOwn) &&
    usual.every(({ versusBaseline }) => versusBaseline === 'same');
  if (isInBaseline) return [{ ...propose(buckets, false), isInBaseline }];
  if (buckets.length === 0) return [propose([], usual.length > 0 && news.length === 0)];
  const behavior = behaviorOf(buckets, span, 1);
  const isSteady = usual.length > 0 || (behavior.kind === 'steady' && news.length === 0);
  const periods = news.length > 0 ? news : behavior.surges;
  const unusual = buckets.filter(
    (one) => !isSteady || periods.some(({ startMs = 0, endMs }) => contains({ startMs, endMs }, one.startMs)),
  );
  return [
    ...splitAtGaps(unusual, gapMs).map((run) => propose(run, false)),
    ...(isSteady ? [propose(buckets, true)] : []),
  ].filter(({ candidate }) => candidate.evidence.length > 0);
}
