/**
 * Writes what an answer says about memories, the stored notes on past investigations: the ones that it
 * recalls, and the suggested call that stores a verified fix.
 */

import type { RecalledMemory } from '#common/answer-fields';
import type { SuggestedCall } from '#common/safety/markup';
import { truncateText } from '#common/shorten';
import type { Diagnosis } from './diagnosis.ts';
import type { Identity } from './follow-ups.ts';

const MAX_SIGN_CHARS = 160;

export function describeMemory(memory: RecalledMemory): string {
  const { id, title, shared, outcome, status, score, same_system, cause, fix, snippet } = memory;
  const facts = [
    shared ? `shared memory ${id}` : id,
    outcome,
    status,
    `score ${score}`,
    same_system === false && 'another system',
  ];
  const lesson = [cause && `Cause: ${cause}`, fix && `Fix: ${fix}`, snippet].filter(Boolean).join(' ');
  return [
    memory.effect_only && 'Only an effect is shared, so the cause may be another:',
    `"${title}" (${facts.filter(Boolean).join(', ')})${lesson && `: "${lesson}"`}`,
    listLines('Its lines in these logs, numbers aside', memory.present, memory.more_present) ||
      (memory.why && `Listed because ${memory.why}.`),
    listLines('Its lines not in these logs', memory.absent, memory.more_absent),
  ]
    .filter(Boolean)
    .join(' ');
}

function listLines(label: string, lines: readonly string[] = [], more?: number): string {
  const quotes = lines.map((line) => `"${line}"`).join(', ');
  return quotes && `${label}: ${quotes}${more ? ` and ${more} more` : ''}.`;
}

/** After a fix was verified, the call that stores it. Its link gives the memory the fingerprint of the earlier run. */
export function storeFix({ verification }: Diagnosis, { id, isPiped }: Identity): SuggestedCall | undefined {
  if (verification?.outcome !== 'gone' || id === undefined || isPiped) return undefined;
  const figures = verification.rows
    .slice(0, 1)
    .map(
      ({ what, before, after }) =>
        ` Verified: ${truncateText(what, MAX_SIGN_CHARS)}: now ${after}; before ${before}.`,
    );
  return {
    tool: 'memory_create',
    arguments: {
      content: `Cause: WHAT YOU FOUND. Fix: WHAT YOU CHANGED.${figures.join('')}`,
      status: 'confirmed',
      outcome: 'resolved',
      links: [{ to: id }],
    },
  };
}
