import { counted } from '../../logs/plural.ts';
import { groupBy } from '../../statistics/group-by.ts';
import type { Case, Observation } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { beginsJustBefore } from '../lives/lone-restart.ts';
import { reloadBefore } from '../lives/reload-before.ts';
import { plannedStarts, rolloutBefore, versionsTold } from '../lives/rollouts.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { clock } from '../wording.ts';
import { explaining } from './explaining.ts';
import { type NewErrors, newErrors, proofsOfErrors } from './new-errors.ts';

/** The record of a planned start, with its life, or that of a reload of settings. */
interface Change {
  seen: Observation;
  start?: Life;
}

/** Whatever starts has some trouble at first. */
const LASTS_MS = 20_000;
const STRENGTH = 0.58;
const EXPLAINS = 0.45;

/**
 * A kind of error in unknown words that nobody wrote before, and that goes on from a planned restart or a reload of each node
 * that has it: what came with that change fails. Where it goes on from a new version of another application, the two do not fit.
 */
export function errorsSinceChange(model: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const all of groupBy(newErrors(model.input), ({ templateId }) => templateId).values()) {
    if (!all.some(({ startMs, endMs }) => endMs - startMs >= LASTS_MS)) continue;
    const firsts = [...groupBy(all, ({ node }) => node).values()].flatMap((own) => own.slice(0, 1));
    const own = firsts.flatMap((errors) => ownChange(model, errors) ?? []);
    const changes = own.length === firsts.length ? own : othersRelease(model, firsts);
    const one = hypothesisOf(model.input, changes, firsts, all);
    const same = one ? explaining([...known, ...found], one, EXPLAINS) : [];
    // That requests fail, at whomever, explains nothing.
    if (one && same.every(({ structural, unspecific }) => structural && unspecific))
      found.push({ ...one, absorbs: same });
  }
  return found;
}

function ownChange(model: ClusterModel, { node, startMs }: NewErrors): Change | undefined {
  const start = plannedStarts(model.lives, node).find(
    (life) => life.startBy && beginsJustBefore(life, startMs),
  );
  if (start?.startBy) return { seen: start.startBy, start };
  const seen = reloadBefore(model, node, startMs);
  return seen && { seen };
}

/** Callers have errors after any restart of their server: it must have brought another version. */
function othersRelease({ lives }: ClusterModel, firsts: readonly NewErrors[]): Change[] {
  const { starts = [] } = rolloutBefore(lives, firsts[0]?.startMs ?? 0) ?? {};
  const isOfOthers = starts.every(
    ({ node }) => node.kind === undefined && firsts.every((errors) => errors.node !== node),
  );
  return isOfOthers && starts.some(({ newVersion }) => newVersion)
    ? starts.flatMap((start) => (start.startBy ? { seen: start.startBy, start } : []))
    : [];
}

/** `firsts`: the first errors of each node. */
function hypothesisOf(
  input: Case,
  changes: readonly Change[],
  firsts: readonly NewErrors[],
  all: readonly NewErrors[],
): Hypothesis | undefined {
  const [first] = changes;
  if (first === undefined) return undefined;
  const culprits = distinct(changes.map(({ seen }) => seen.observer));
  const writers = firsts.map(({ node }) => node);
  const isOwn = writers.includes(first.seen.observer);
  const startMs = first.start?.startMs ?? first.seen.timeMs;
  const count = all.reduce((sum, errors) => sum + errors.count, 0);
  const change = `${first.start ? 'a planned restart' : 'a configuration reload'}${isOwn ? '' : ` of ${listNames(culprits)}`}`;
  const versions = versionsTold(changes.flatMap(({ start }) => start ?? []));
  const each = isOwn && writers.length > 1 ? ', each starting with its own change' : '';
  return {
    pattern: isOwn ? 'faulty-release' : 'version-skew',
    culprits,
    nodes: distinct(culprits, writers),
    startMs,
    endMs: endOfTrouble(input, [{ timeMs: Math.max(...all.map(({ endMs }) => endMs)) }]),
    title: `new errors on ${listNames(writers)} since ${change}`,
    summary: `Since ${change} at ${clock(startMs)}${versions}, ${listNames(writers)} logged ${counted(count, 'new error')}${each}. No recognized line gives the cause; check the errors.`,
    firstMove: goBackMove(listNames(culprits), startMs),
    proofs: [proofOf(first.seen, 4.5), ...firsts.flatMap(proofsOfErrors)],
    support: count,
    guessed: true,
    tellsChange: true,
    strength: STRENGTH,
  };
}
