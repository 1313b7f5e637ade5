/**
 * Fits an answer into `max_bytes`. A tool's *policy* builds the answer under *caps*, which are limits such as the
 * number of rows. It also lists the *reductions* that lower those caps, least valuable content first. This file
 * applies them until the answer fits. An *omission* tells the caller what was left out.
 */

import { partitionPoint } from '../binary-search.ts';
import { type Omission, OmissionList } from '../omission.ts';
import type { SuggestedCall } from '../safety/markup.ts';
import { deliveredSizer, jsonBytes } from '../safety/safe-output.ts';

/** The upper limit of `max_bytes`. */
export const MAX_ANSWER_BYTES = 40_000;

/**
 * One way to make an answer smaller. It stays in effect for the reductions after it.
 * - A level, such as `{ evidence: 3, diagram: false }`, sets some caps. It never raises a number.
 * - A search, such as `{ shrink: 'rows', to: 1 }`, lowers one finite cap as little as possible, and at most to `to`.
 */
type Reduction<Caps> = Partial<Caps> | CapSearch<Caps>;

interface CapSearch<Caps> {
  shrink: { [Name in keyof Caps]: Caps[Name] extends number ? Name : never }[keyof Caps];
  to: number;
}

export interface SizePolicy<Caps, Answer> {
  /** How much of each part is shown if there is room. */
  caps: Caps;
  /** Applied in order until the answer fits, so the least valuable content comes first. */
  reductions: readonly Reduction<NoInfer<Caps>>[];
  /** Builds the answer under some caps. What it reports to `omitted` is appended to the answer's `omissions`. */
  build(caps: Caps, omitted: OmissionList): Answer;
  /**
   * The tool call that shows an omission for which `build` gave no call. `index` is the omission's position among
   * those reported.
   */
  followUp?(what: string, index: number): SuggestedCall | undefined;
  /**
   * A cheaper measure of size, such as `jsonBytes`, which must also be within the limit. The search then uses only
   * this measure and sanitizes just its result, which makes fitting a long list much faster.
   */
  measure?(answer: NoInfer<Answer>, caps: Caps): number;
  /** Replacements, best first, for an answer that is too large after all reductions. */
  lastResorts?(smallest: NoInfer<Answer>): NoInfer<Answer>[];
}

/**
 * The largest answer of a policy that takes at most `maxBytes` as the caller receives it: sanitized, without empty
 * fields, as UTF-8 JSON. If none does, the smallest. The result itself is not sanitized.
 */
export function fitToSize<Caps extends object, Answer extends { omissions?: Omission[] | undefined }>(
  maxBytes: number,
  policy: SizePolicy<Caps, Answer>,
): Answer {
  const deliveredBytes = deliveredSizer();
  const isDeliverable = (answer: Answer): boolean =>
    maxBytes === Infinity || deliveredBytes(answer) <= maxBytes;
  let best = search(policy, maxBytes, policy.measure ? () => true : isDeliverable);
  // Masking can lengthen an answer that passed `measure`.
  if (policy.measure && best.fits && !isDeliverable(best.answer))
    best = search(policy, maxBytes, isDeliverable);
  if (best.fits) return best.answer;
  const resorts = policy.lastResorts?.(best.answer) ?? [];
  const fitting = resorts.find((answer) => jsonBytes(answer) <= maxBytes && isDeliverable(answer));
  return fitting ?? resorts.at(-1) ?? best.answer;
}

interface Sized<Answer> {
  answer: Answer;
  fits: boolean;
}

/** Applies the reductions in order. Returns the first answer that fits, or the smallest. */
function search<Caps extends object, Answer extends { omissions?: Omission[] | undefined }>(
  policy: SizePolicy<Caps, Answer>,
  maxBytes: number,
  isDeliverable: (answer: Answer) => boolean,
): Sized<Answer> {
  const sized = (caps: Caps): Sized<Answer> => {
    const answer = buildAnswer(policy, caps);
    if ((policy.measure?.(answer, caps) ?? 0) > maxBytes) return { answer, fits: false };
    return { answer, fits: isDeliverable(answer) };
  };

  let { caps } = policy;
  let best = sized(caps);
  for (const reduction of policy.reductions) {
    if (best.fits) break;
    if (isSearch(reduction)) {
      const { shrink, to } = reduction;
      const from = Number(caps[shrink]);
      // The last value that fits is the largest. If none does, the last one tried is `to`.
      partitionPoint(from - to, (i) => {
        const next = sized({ ...caps, [shrink]: to + i });
        if (next.fits || !best.fits) best = next;
        return next.fits;
      });
      caps = { ...caps, [shrink]: Math.min(from, to) };
    } else {
      const lowered = applyLevel(caps, reduction);
      if (lowered !== caps) best = sized(lowered);
      caps = lowered;
    }
  }
  return best;
}

function isSearch<Caps>(reduction: Reduction<Caps>): reduction is CapSearch<Caps> {
  return 'shrink' in reduction;
}

/** The caps after a level. The same object if the level changes nothing. */
function applyLevel<Caps extends object>(caps: Caps, level: Partial<Caps>): Caps {
  const current = new Map<string, unknown>(Object.entries(caps));
  const changes = Object.entries(level).filter(([name, value]) =>
    typeof value === 'number' ? value < Number(current.get(name)) : value !== current.get(name),
  );
  return changes.length === 0 ? caps : { ...caps, ...Object.fromEntries(changes) };
}

function buildAnswer<Caps, Answer extends { omissions?: Omission[] | undefined }>(
  policy: SizePolicy<Caps, Answer>,
  caps: Caps,
): Answer {
  const omitted = new OmissionList();
  const answer = policy.build(caps, omitted);
  if (omitted.items.length === 0) return answer;
  const reported = omitted.items.map((omission, index) => {
    const see = omission.see ?? policy.followUp?.(omission.what, index);
    return { ...omission, ...(see && { see }) };
  });
  return { ...answer, omissions: [...(answer.omissions ?? []), ...reported] };
}
