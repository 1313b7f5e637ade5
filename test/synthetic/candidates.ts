import { loadCatalog } from '../../src/catalog/patterns/load-catalog.ts';
import { buildFindings } from '../../src/old-diagnosis/answer/explain/findings.ts';
import type { Finding } from '../../src/old-diagnosis/answer/types.ts';
import { type Candidate, cite } from '../../src/old-diagnosis/causes/detectors/detector.ts';
import { conclude, type Scope } from '../../src/old-diagnosis/causes/ranking/conclusions.ts';
import {
  detect,
  type Ranking,
  type RankingContext,
  rank,
} from '../../src/old-diagnosis/causes/ranking/rank.ts';
import type { Observation } from '../../src/old-diagnosis/records/observations/observation.ts';
import type { Node } from '../../src/system/node.ts';
import { deepFreeze } from './deep-freeze.ts';
import { observed, timelineWith } from './observations.ts';
import { atSecond } from './write-log.ts';

/** The real catalog, with a message in every pattern whose score is the feature `score`. */
const TEST_MESSAGE = {
  score: { base: 0, score: 1 },
  title: 'fault on <node>',
  summary: 'It began <onset>.',
  advice: { lasting: 'run <command>' },
  against: { 'no-refused': 'no connection to <node> was refused' },
};
const real = loadCatalog();
const catalog = {
  ...real,
  patterns: new Map(
    [...real.patterns].map(([id, entry]) => [
      id,
      { ...entry, findings: { ...entry.findings, test: TEST_MESSAGE } },
    ]),
  ),
};

/** A candidate on one node between two seconds, with two evidence lines of its own. */
export function candidate(
  pattern: string,
  node: Node,
  [fromS, toS]: [number, number?],
  score = 0.9,
  more: Partial<Candidate> = {},
): Candidate {
  return {
    pattern,
    message: { id: 'test' },
    culprits: [node],
    affected: [],
    interval: { startMs: atSecond(fromS), endMs: toS === undefined ? undefined : atSecond(toS) },
    evidence: ['write-failed', 'request-failed'].map((signal) => cite(observed(fromS, node, signal), 5)),
    features: { score },
    ...more,
  };
}

interface Options extends RankingContext {
  /** All candidates come from one exclusive detector. */
  exclusive?: boolean;
  observations?: Observation[];
  scope?: Scope;
}

/** Ranks candidates, which are frozen so that no step can edit one. */
export function ranking(
  candidates: Candidate[],
  { exclusive = false, observations, ...context }: Options = {},
): Ranking {
  const nodes = [...new Set(candidates.flatMap(({ culprits, affected }) => [...culprits, ...affected]))];
  const timeline = timelineWith(nodes, observations, catalog);
  const detector = { id: 'test', patterns: [], exclusive, detect: () => deepFreeze(candidates) };
  return rank([timeline], detect(timeline, [detector]), context);
}

export function findingsFor(candidates: Candidate[], options: Options = {}): Finding[] {
  const { shown } = conclude(ranking(candidates, options).findings, options.scope);
  return buildFindings(shown, { paths: [], analysisId: 'an-1' });
}
