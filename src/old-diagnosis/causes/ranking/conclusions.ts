import type { Category } from '../../../catalog/patterns/categories.ts';
import { distinct } from '../../../common/collections.ts';
import type { Interval } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import type { Ranked } from './ranked.ts';
import type { Selected } from './select.ts';

/** The highest confidence once time has run out, since the real cause may have been skipped. Chosen, not fitted. */
export const PARTIAL_CONFIDENCE = 0.6;

/** What the caller asked for, and whether the analysis is complete. */
export interface Scope {
  readonly check?: readonly (Category | 'all')[] | undefined;
  /** Names of nodes. */
  readonly nodes?: readonly string[] | undefined;
  readonly maxFindings?: number | undefined;
  readonly isOutOfTime?: boolean | undefined;
}

/** All that a finding claims. Later steps put it into words and change none of it. */
export interface Conclusion {
  readonly ranked: Ranked;
  /** F1, F2, ... */
  readonly id: string;
  /** Its role in the answer. A consequence whose cause is out of scope counts as a root cause. */
  readonly role: 'root-cause' | 'consequence' | 'background' | 'risk';
  readonly causeId: string | undefined;
  readonly confidence: number;
  /** The candidates whose culprits, time and evidence it reports. For a recurring fault that is only the first. */
  readonly reported: readonly Selected[];
  readonly culprits: readonly Node[];
  /** All nodes that are affected. */
  readonly nodes: readonly Node[];
  readonly interval: Interval;
  /** Its end is the last symptom, and no recovery was logged. Never set on minor findings. */
  readonly isEndUnconfirmed: boolean;
}

/** A ranking as seen within a scope. */
export interface Conclusions {
  /** The findings that `check` and `nodes` select. */
  readonly selected: readonly Ranked[];
  /** The first `maxFindings` of them. */
  readonly shown: readonly Conclusion[];
  /** The first root cause, if `check` or `nodes` exclude it. */
  readonly excludedCause: Conclusion | undefined;
}

/** Selects the findings within a scope, and sets the id, role, confidence and interval that each one reports. */
export function conclude(findings: readonly Ranked[], scope: Scope = {}): Conclusions {
  const selected = findings.filter((one) => isInScope(one, scope));
  const [first] = findings;
  const excluded = first && first !== selected[0] ? conclusionOf(first, [first], scope) : undefined;
  return {
    selected,
    shown: selected.slice(0, scope.maxFindings).map((one) => conclusionOf(one, selected, scope)),
    excludedCause: excluded?.role === 'root-cause' ? excluded : undefined,
  };
}

/** Whether a finding is severe enough to be called a cause. */
export function isSerious({ severity }: Pick<Ranked, 'severity'>): boolean {
  return severity !== 'low' && severity !== 'info';
}

function isInScope({ lead, group }: Ranked, { check, nodes }: Scope): boolean {
  if (check && !check.includes('all') && !check.includes(lead.pattern.category)) return false;
  return !nodes || group.members.some((one) => one.nodes.some(({ name }) => nodes.includes(name)));
}

function conclusionOf(ranked: Ranked, listed: readonly Ranked[], { isOutOfTime }: Scope): Conclusion {
  const { lead, group, cause, background } = ranked;
  const idOf = (one: Ranked): string => `F${listed.indexOf(one) + 1}`;
  const causeId = cause && listed.includes(cause) ? idOf(cause) : undefined;
  const isBackground = background !== undefined || (!isSerious(ranked) && !cause && !ranked.isLead);
  const isRisk = !cause && background !== 'baseline' && lead.candidate.caveats?.isRisk === true;
  const reported = group.kind === 'parallel' ? group.members : [lead];
  const endMs = Math.max(...reported.map(({ candidate }) => candidate.interval.endMs ?? Infinity));
  const isOpen =
    endMs === Infinity ||
    (ranked.isOngoing && lead.candidate.caveats?.endUnconfirmed) ||
    background === 'chronic';
  return {
    ranked,
    id: idOf(ranked),
    role: isRisk ? 'risk' : isBackground ? 'background' : causeId ? 'consequence' : 'root-cause',
    causeId,
    confidence: Math.round(Math.min(ranked.confidence, isOutOfTime ? PARTIAL_CONFIDENCE : 1) * 100) / 100,
    reported,
    culprits: distinct(...reported.map(({ candidate }) => candidate.culprits)),
    nodes: distinct(...group.members.map(({ nodes }) => nodes)),
    interval: { startMs: lead.candidate.interval.startMs, endMs: isOpen ? undefined : endMs },
    isEndUnconfirmed: lead.candidate.caveats?.endUnconfirmed === true && !isOpen && isSerious(ranked),
  };
}
