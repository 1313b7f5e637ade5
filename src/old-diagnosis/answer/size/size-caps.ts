import { DEFAULT_MAX_BYTES } from '../../../common/arguments.ts';
import type { SizePolicy } from '../../../common/size/fit-to-size.ts';

/** How much of each part of an answer is shown. Numbers are item counts unless noted. */
export interface SizeCaps {
  changes: number;
  /** Changes that are not errors, unless they belong to a first episode that did harm. */
  minorChanges: number;
  /** All episodes, and those after the first whose finding is not shown. */
  episodes: number;
  otherEpisodes: number;
  /** Findings of later serious episodes, besides those in `Analysis.incidents`. */
  leads: number;
  incidents: number;
  /** Findings besides the first and those of episodes. */
  otherFindings: number;
  steady: number;
  otherLines: boolean;
  /** Whether to show doubtful findings, rows that say the same, and advice beyond the first finding. */
  everything: boolean;
  /** Whether later findings have more than a short title and quote, and changes more than their message and cause. */
  details: boolean;
  /** Evidence lines for the first finding, and for any other. */
  evidence: number;
  minorEvidence: number;
  /** Characters of a quoted line, of a summary, of the texts of a short finding, and of the verdict. */
  quote: number;
  prose: number;
  brief: number;
  verdict: number;
  recommendations: number;
  nextSteps: number;
  ruledOut: number;
  timeline: number;
  /** Rows of each list of templates. */
  templates: number;
  /** All nodes, and those among them that are neither blamed nor interrupted. */
  nodes: number;
  healthyNodes: number;
  /** Node names in one list. */
  names: number;
  /** Files listed per node. */
  nodeFiles: number;
  formats: number;
  warnings: number;
  peers: number;
  services: number;
  /** Rows of broken objects, and of rollouts. */
  objects: number;
  suspects: number;
}

/** The default `max_bytes` for each level of detail. */
export const DEFAULT_BYTES = { concise: 8_000, full: DEFAULT_MAX_BYTES } as const;

/** What is shown if there is room. */
export const FULL_CAPS: Readonly<SizeCaps> = {
  changes: 400,
  minorChanges: 400,
  episodes: 200,
  otherEpisodes: 40,
  leads: 200,
  incidents: 200,
  otherFindings: 200,
  steady: 40,
  otherLines: true,
  everything: true,
  details: true,
  evidence: 40,
  minorEvidence: 40,
  quote: 300,
  prose: 2_000,
  brief: 110,
  verdict: 1_000,
  recommendations: 20,
  nextSteps: 10,
  ruledOut: 20,
  timeline: 300,
  templates: 40,
  nodes: 300,
  healthyNodes: 300,
  names: 300,
  nodeFiles: 20,
  formats: 40,
  warnings: 40,
  peers: 100,
  services: 100,
  objects: 100,
  suspects: 3,
};

/** The caps of the default answer, which apply even if there is room for more. */
export const CONCISE_CAPS: Readonly<SizeCaps> = {
  ...FULL_CAPS,
  changes: 24,
  minorChanges: 6,
  otherEpisodes: 2,
  otherFindings: 2,
  steady: 4,
  everything: false,
  details: false,
  evidence: 4,
  minorEvidence: 1,
  quote: 300,
  prose: 400,
  recommendations: 2,
  nextSteps: 3,
  ruledOut: 1,
  timeline: 6,
  templates: 1,
  nodes: 8,
  healthyNodes: 5,
  names: 6,
  nodeFiles: 2,
  formats: 3,
  warnings: 4,
  peers: 4,
  services: 3,
  objects: 6,
};

/**
 * Applied in turn until an answer fits, so the least valuable content goes first. Every list keeps a row until the key
 * lines of the first episode would have to go.
 */
export const REDUCTIONS: SizePolicy<SizeCaps, unknown>['reductions'] = [
  { otherLines: false },
  { templates: 10, nodeFiles: 6, timeline: 120, minorEvidence: 15, healthyNodes: 100, names: 40, steady: 20 },
  { shrink: 'changes', to: 100 },
  {
    templates: 3,
    timeline: 40,
    evidence: 12,
    minorEvidence: 5,
    ruledOut: 6,
    nodes: 40,
    peers: 20,
    otherEpisodes: 10,
  },
  { shrink: 'changes', to: 40 },
  {
    templates: 1,
    timeline: 20,
    evidence: 8,
    minorEvidence: 3,
    ruledOut: 3,
    nodes: 12,
    peers: 8,
    services: 8,
    objects: 20,
    warnings: 10,
    steady: 8,
    names: 12,
  },
  { shrink: 'changes', to: 24 },
  {
    everything: false,
    timeline: 12,
    evidence: 5,
    minorEvidence: 2,
    recommendations: 4,
    nodeFiles: 2,
    otherEpisodes: 4,
    otherFindings: 6,
  },
  { shrink: 'changes', to: 16 },
  CONCISE_CAPS,
  // The lists that mostly repeat the changes and the suspects go down to one row before those or the nodes are cut.
  { timeline: 3, peers: 2, services: 1, nextSteps: 1, nodeFiles: 1, steady: 3, otherFindings: 1 },
  // A timeline keeps the onset and one logged event, since programs read the fields of both.
  { timeline: 2, peers: 1, recommendations: 1, formats: 1, steady: 2, evidence: 3, names: 4 },
  { healthyNodes: 1, nodes: 4, warnings: 2 },
  { shrink: 'changes', to: 12 },
  { otherFindings: 0, leads: 3, nodes: 2, prose: 300, quote: 260, brief: 70, names: 3 },
  { shrink: 'changes', to: 7 },
  { episodes: 10, objects: 4 },
  { shrink: 'leads', to: 0 },
  { steady: 1, otherEpisodes: 1, quote: 180, evidence: 2, warnings: 1 },
  { shrink: 'changes', to: 4 },
  { otherEpisodes: 0, nodes: 1, prose: 200, quote: 140, brief: 48, names: 2 },
  { shrink: 'changes', to: 1 },
  { objects: 2, suspects: 1, evidence: 1, prose: 120, quote: 100, brief: 36 },
  { shrink: 'episodes', to: 1 },
  { shrink: 'incidents', to: 0 },
  { templates: 0, timeline: 0, peers: 0, services: 0, ruledOut: 0 },
  { objects: 1, recommendations: 0, steady: 0, nodeFiles: 0 },
  { nextSteps: 0, nodes: 0 },
  { episodes: 0, warnings: 0, objects: 0, suspects: 0 },
  { changes: 0, verdict: 300 },
];
