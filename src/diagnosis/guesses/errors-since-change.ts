import type { BurstFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import {
  type ClusterModel,
  distinct,
  type Hypothesis,
  listNames,
  overlap,
  type Proof,
  proofOf,
} from '../hypothesis.ts';
import { beginsJustBefore } from '../lives/lone-restart.ts';
import { reloadBefore } from '../lives/reload-before.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { clock } from '../wording.ts';

type Errors = BurstFact & { node: Node };

/** Errors, and the record of the change of their node with which they began. */
interface Changed {
  errors: Errors;
  change: Proof;
  isRestart: boolean;
}

/** Whatever starts has some trouble at first. */
const LASTS_MS = 20_000;
const STRENGTH = 0.58;
const EXPLAINS = 0.45;

/**
 * A kind of error in unknown words that nobody wrote before, and that goes on from a planned
 * restart or a reload of each node that has it: what came with that change fails.
 */
export function errorsSinceChange(model: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const found: Hypothesis[] = [];
  const kinds = groupBy(newErrors(model.input), ({ templateId }) => templateId);
  for (const all of kinds.values()) {
    const firsts = [...groupBy(all, ({ node }) => node).values()].flatMap((own) => own.slice(0, 1));
    const changed = firsts.flatMap((errors) => changeBefore(model, errors) ?? []);
    const one = changed.length === firsts.length ? hypothesisOf(model, changed, all) : undefined;
    const isTold = (other: Hypothesis): boolean =>
      one !== undefined && other.strength >= EXPLAINS && overlap(other, one, 0);
    if (one && ![...known, ...found].some(isTold)) found.push(one);
  }
  return found;
}

/** In order of time. */
function newErrors(input: Case): Errors[] {
  return factsOf(input, 'burst')
    .filter(({ level, usualPerMinute }) => (level === 'error' || level === 'fatal') && usualPerMinute === 0)
    .sort((a, b) => a.startMs - b.startMs);
}

function changeBefore(model: ClusterModel, errors: Errors): Changed | undefined {
  const { node, startMs } = errors;
  const start = model.lives
    .get(node)
    ?.find((life, i, all) => all[i - 1]?.ending === 'orderly' && beginsJustBefore(life, startMs))?.startBy;
  const change = start ?? reloadBefore(model, node, startMs);
  return change && { errors, change: proofOf(change, 4.5), isRestart: start !== undefined };
}

function hypothesisOf(
  { input }: ClusterModel,
  changed: readonly Changed[],
  all: readonly Errors[],
): Hypothesis | undefined {
  const [first] = changed;
  if (first === undefined || !all.some(({ startMs, endMs }) => endMs - startMs >= LASTS_MS)) return undefined;
  const culprits = distinct(changed.map(({ errors }) => errors.node));
  const who = listNames(culprits);
  const startMs = first.change.timeMs ?? first.errors.startMs;
  const count = all.reduce((sum, errors) => sum + errors.count, 0);
  const change = first.isRestart ? 'a planned restart' : 'a reload of settings';
  return {
    pattern: 'version-skew',
    culprits,
    nodes: culprits,
    startMs,
    endMs: endOfTrouble(input, [{ timeMs: Math.max(...all.map(({ endMs }) => endMs)) }]),
    title: `errors of a new kind at ${who} since ${change}`,
    summary: `Since ${change} at ${clock(startMs)}, ${who} logged ${count} errors of a new kind${culprits.length > 1 ? ', each from its own change on' : ''}. No line here is known to say why: read them.`,
    firstMove: goBackMove(who),
    proofs: [
      first.change,
      ...changed.flatMap(({ errors: { node, sightings } }) =>
        sightings.slice(0, 2).map((seen, i) => ({ ...seen, node, weight: 4 - i })),
      ),
    ],
    support: count,
    guessed: true,
    strength: STRENGTH,
  };
}
