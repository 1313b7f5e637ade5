/** Puts the comparison with an earlier run into an analysis: its verdict, its rows, and the call that stores the fix. */

import { quoteLine } from '../../../common/safety/quote-line.ts';
import { isSerious } from '../../causes/ranking/conclusions.ts';
import { shorten } from '../../changes/shorten-text.ts';
import type { ComparisonRow, Outcome } from '../../verification/sign.ts';
import type { Verification } from '../../verification/verify.ts';
import type { Analysis, NextStep } from '../types.ts';
import { patternAndCulprits } from './verdict.ts';

const MAX_ROWS = 40;
const SIGN_CHARS = 220;
const LABELS: Readonly<Record<Outcome, string>> = {
  gone: 'Gone',
  reduced: 'Reduced',
  'still there': 'Still there',
  'not exercised': 'Not exercised',
};

/** `orders POST /checkout: 0 of 140 failed, before 69 of 102 failed` */
export function describeComparison({ what, before, after }: ComparisonRow): string {
  return `${what}: ${after}, before ${before}`;
}

/** @param earlier the analysis of the run that had the fault */
export function withVerification(
  analysis: Analysis,
  verification: Verification,
  earlier: Analysis,
): Analysis {
  const { signs, better, novel } = verification;
  const [sign] = signs;
  // The fault may be in what was not read, or in what a failed command did not reach.
  const isCut = analysis.unread !== undefined || analysis.hasFailedCommand === true;
  const isUnproven = isCut && verification.outcome === 'gone';
  const outcome = isUnproven ? 'not exercised' : verification.outcome;
  const worse = [
    ...verification.worse,
    ...novel
      .filter(
        (one) => isSerious(one) && !one.cause && !one.lead.fault && one.lead.pattern.id !== 'program-error',
      )
      .map(({ lead, severity }) => ({
        what: patternAndCulprits({
          pattern: lead.pattern.id,
          culprits: lead.candidate.culprits.map(({ name }) => name),
        }),
        before: 'none',
        after: `a ${severity} finding`,
      })),
  ];
  const [rows = [], worseRows = []] = [[...signs, ...better], worse].map((some) =>
    some.slice(0, MAX_ROWS).map(({ what, before, after }) => ({
      what: quoteLine(what),
      before: quoteLine(before),
      after: quoteLine(after),
    })),
  );
  const figures =
    rows[0] && sign ? describeComparison(rows[0]) : 'the earlier run shows no incident to look for';
  const needed = isUnproven
    ? `${analysis.unread === undefined ? 'A run that succeeds' : 'The whole input'} would tell.`
    : outcome === 'not exercised' && sign?.needed && `It would take ${sign.needed} to tell.`;
  const partial = analysis.unread === undefined ? '' : `Partial result: ${analysis.unread}. `;
  const isClean = outcome === 'gone' && worse.length === 0;
  const verdict = [
    `${partial}${LABELS[outcome]}: ${figures}.`,
    needed,
    worseRows[0]
      ? `Worse: ${shorten(describeComparison(worseRows[0]), SIGN_CHARS)}${worse.length > 1 ? `, and ${worse.length - 1} more` : ''}.`
      : 'Nothing got worse.',
    !isClean && `In this run: ${analysis.verdict.replace(partial, '')}`,
  ];
  const steps = outcome === 'gone' ? [storeFix(analysis, earlier, figures)] : [];
  const warnings = [
    ...(earlier.unread === undefined ? [] : [`The earlier run was read only in part: ${earlier.unread}.`]),
    ...(analysis.warnings ?? []),
  ];
  return {
    ...analysis,
    verdict: verdict.filter(Boolean).join(' '),
    verification: { outcome, rows, worse: worseRows },
    next_steps: [...steps, ...(analysis.next_steps ?? [])],
    warnings,
    novel: [...novel, ...verification.worse].flatMap(({ severity }) => severity ?? []),
  };
}

/** The memory links to this analysis, which offers the fingerprint of the earlier incident. */
function storeFix(
  { analysis_id: id }: Analysis,
  { verdict, findings: [finding] }: Analysis,
  figures: string,
): NextStep {
  const cause =
    finding && finding.role !== 'background' ? finding.title.replace(/^unconfirmed: /, '') : verdict;
  return {
    tool: 'memory_create',
    arguments: {
      content: `Cause: ${shorten(cause, SIGN_CHARS)} Fix: WHAT YOU CHANGED. Verified: ${figures}.`.replace(
        /\.? Fix:/,
        '. Fix:',
      ),
      status: 'confirmed',
      outcome: 'resolved',
      links: [{ to: id }],
    },
    why: 'fill in the fix and store it',
  };
}
