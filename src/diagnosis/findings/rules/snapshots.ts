/** The problems of objects and dumps, which come with their pattern. */

import { quoteEvidence } from '../../../common/safety/quote-line.ts';
import { shortSentence } from '../../facts/short-sentence.ts';
import type { Observed } from '../../observed.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';

export function snapshotFaults({ state }: Observed): Finding[] {
  return state.problems.map((problem): Finding => {
    const { pattern, text, certainty, culprits, period, evidence, isCited, isOver } = problem;
    const isFirm = certainty === 'stated' || certainty === 'likely';
    // The state is one source. The platform's reason is another, and so is an error that names the object.
    const isAgreed = certainty === 'stated' || isCited;
    return {
      pattern,
      title: shortSentence(text),
      summary: `${text}. ${isOver ? 'It was over when the state was saved' : 'This is the state when it was saved'}.`,
      severity: isFirm ? 'high' : 'low',
      confidence: CONFIDENCE[isFirm ? (isAgreed ? 'agreed' : 'stated') : 'lead'],
      culprits,
      nodes: culprits,
      period,
      isLasting: !isOver,
      evidence: evidence.map(({ file, line, text }) => ({ file, line, text: quoteEvidence(text) })),
      evidenceCount: evidence.length,
      role: isFirm || isCited ? undefined : 'risk',
    };
  });
}
