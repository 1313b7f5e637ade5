/** How much of each part of an answer is shown. Numbers are item counts unless noted. */
export interface SizeCaps {
  findings: number;
  /** Whether findings of severity low or info are shown. */
  minorFindings: boolean;
  /** Whether to show doubtful findings, lines already quoted, and advice beyond the first root cause. */
  everything: boolean;
  /** Evidence lines for a root cause, for any other finding, and for one of severity low or info. */
  evidence: number;
  minorEvidence: number;
  lowEvidence: number;
  /** Characters of a quoted line. */
  quote: number;
  /** Characters of a summary. */
  prose: number;
  recommendations: number;
  nextSteps: number;
  ruledOut: number;
  timeline: number;
  /** Rows of each list of templates. */
  templates: number;
  nodes: number;
  /** Files listed per node. */
  nodeFiles: number;
  formats: number;
  warnings: number;
  peers: number;
  /** The share of the answer that the other parts must leave to `changes`, if it needs so much. */
  changesPercent: number;
}

/** The initial caps for each level of detail. */
export const START_CAPS: Readonly<Record<'concise' | 'full', Readonly<SizeCaps>>> = {
  concise: {
    findings: 50,
    minorFindings: true,
    everything: false,
    evidence: 5,
    minorEvidence: 3,
    lowEvidence: 1,
    quote: 300,
    prose: 600,
    recommendations: 4,
    nextSteps: 3,
    ruledOut: 3,
    timeline: 30,
    templates: 2,
    nodes: 30,
    nodeFiles: 3,
    formats: 8,
    warnings: 8,
    peers: 12,
    changesPercent: 65,
  },
  full: {
    findings: 200,
    minorFindings: true,
    everything: true,
    evidence: 40,
    minorEvidence: 40,
    lowEvidence: 40,
    quote: 300,
    prose: 2000,
    recommendations: 20,
    nextSteps: 10,
    ruledOut: 20,
    timeline: 300,
    templates: 40,
    nodes: 300,
    nodeFiles: 20,
    formats: 40,
    warnings: 40,
    peers: 100,
    changesPercent: 65,
  },
};

/** Caps that are applied in turn until an answer fits. The least valuable content goes first. */
export const CAP_STEPS: readonly Partial<SizeCaps>[] = [
  { templates: 20, nodeFiles: 6 },
  { timeline: 120 },
  { minorEvidence: 15, nodes: 100 },
  { evidence: 20 },
  { templates: 10, timeline: 60 },
  { minorEvidence: 6, lowEvidence: 3, ruledOut: 6 },
  { evidence: 10, warnings: 10 },
  { nodes: 40, nextSteps: 3, recommendations: 5 },
  { templates: 3, peers: 20 },
  { templates: 1, timeline: 20, minorEvidence: 3 },
  { nodes: 20, nodeFiles: 2 },
  { nodes: 12, timeline: 12, peers: 8 },
  { minorEvidence: 2, lowEvidence: 1, nodes: 8 },
  { evidence: 4, ruledOut: 2, nodeFiles: 1, recommendations: 3 },
  { timeline: 8, nodes: 6, peers: 6, warnings: 4 },
  { minorFindings: false, nextSteps: 1, recommendations: 2 },
  { changesPercent: 50 },
  { evidence: 3, minorEvidence: 1, quote: 240, nodes: 4 },
  { changesPercent: 40 },
  { prose: 400, quote: 180 },
  { timeline: 4, templates: 0, peers: 3 },
  { changesPercent: 25 },
  { findings: 10, warnings: 4 },
  { evidence: 2, ruledOut: 1 },
  // Shorten findings before dropping any.
  { recommendations: 1, formats: 3, timeline: 0 },
  { changesPercent: 15, peers: 0 },
  { findings: 8 },
  { findings: 6 },
  { findings: 5 },
  { evidence: 1, minorEvidence: 0, quote: 140 },
  { findings: 4, warnings: 2, prose: 250 },
  { findings: 3, recommendations: 0 },
  { nodes: 3, nodeFiles: 0, ruledOut: 0 },
  { findings: 2, warnings: 1, formats: 1 },
  { findings: 1, nextSteps: 0, nodes: 2, prose: 160 },
  { nodes: 0, warnings: 0, quote: 100 },
  { changesPercent: 0 },
];
