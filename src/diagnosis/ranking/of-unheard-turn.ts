import type { Node } from '../../nodes/node-directory.ts';
import { LONG_AWAY_MS } from '../absences/witnesses-of-death.ts';
import { observationsAbout, observationsOf } from '../case.ts';
import { AWAY, type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';

const ABSENT = new Set([...AWAY, 'node-crash']);
/** The next members are restarted so soon after one is back. */
const NEXT_TURNS_MS = 120_000;
/** Callers miss a node for so much longer than it is away, and one start takes longer than another. */
const LONGER_MS = 20_000;
/** Members that are started together are all there within so long. */
const STAGGERED_MS = 45_000;
/** A member has tried all its fellows so soon after its start. */
const FIRST_TRIES_MS = 15_000;
/** So long nobody must have missed it, for it to be back. */
const CALM_MS = 10_000;

/**
 * Softens the absence of a node without a log where it looks like its turn in a rolling restart, or a late start.
 * Its goodbye is missing too. Its absence is nothing to act upon where its fellows were stopped in
 * order for about as long just before or after, or where it was missed only while they started. After one such restart, or
 * where it was back at once, it is worth a question; the last also where it has a log, without times.
 */
export function ofUnheardTurn(model: ClusterModel, absence: Hypothesis): Hypothesis {
  const { pattern, culprits, startMs, endMs, summary } = absence;
  const [node, ...others] = culprits;
  if (!ABSENT.has(pattern) || node === undefined || others.length > 0 || model.input.activity.has(node))
    return absence;
  const backMs = endMs ?? absence.lastToldMs ?? lastMissedMs(model, node);
  const isOver = endMs !== undefined || backMs <= model.input.endMs - CALM_MS;
  if (node.streams.length > 0) return isOver ? ifBrief(absence, backMs) : absence;
  const fellows = fellowsOf(model, node, absence.nodes);
  const restarted = fellows.filter((fellow) => hadItsTurn(model, fellow, startMs, backMs));
  const also = `${summary} ${listNames(restarted)} had a planned restart around then`;
  if (restarted.length > 0 && restarted.length >= Math.min(2, fellows.length))
    return isOver
      ? {
          ...absence,
          background: true,
          summary: `${also}, so this was most likely part of a rolling restart.`,
        }
      : {
          ...absence,
          mayBeBenign: true,
          summary: `${also}, so this may be part of a rolling restart; confirm that it comes back.`,
        };
  if (!isOver) return absence;
  if (backMs - startMs <= STAGGERED_MS && cameLate(model, node, startMs))
    return {
      ...absence,
      background: true,
      summary: `${summary} The others had just started, so most likely it was started later.`,
    };
  if (observationsOf(model.input, ['repeats-suppressed'], { fromMs: startMs, toMs: backMs }).length > 0)
    return {
      ...absence,
      endUnconfirmed: true,
      mayBeBenign: true,
      summary: `${summary} Its callers suppress repeats of this error, so it may have been down much longer than logged. Ask whether the restart was planned.`,
    };
  if (restarted.length > 0)
    return { ...absence, mayBeBenign: true, summary: `${also}; ask whether this was one too.` };
  return ifBrief(absence, backMs);
}

function ifBrief(absence: Hypothesis, backMs: number): Hypothesis {
  const { pattern, startMs, summary } = absence;
  return pattern === 'node-crash' && backMs - startMs < LONG_AWAY_MS
    ? {
        ...absence,
        mayBeBenign: true,
        summary: `${summary} A planned restart is just as brief; ask whether this was one.`,
      }
    : absence;
}

/** Whether a member is missed from the first tries of a fellow on, and was not there before. */
function cameLate({ input, lives }: ClusterModel, node: Node, missedMs: number): boolean {
  if (observationsAbout(input, node).some(({ tone, timeMs }) => tone === 'good' && timeMs < missedMs))
    return false;
  return [...lives].some(
    ([{ cluster: family }, [first]]) =>
      family === node.cluster && first?.startBy !== undefined && missedMs <= first.startMs + FIRST_TRIES_MS,
  );
}

function lastMissedMs({ input }: ClusterModel, node: Node): number {
  const last = observationsAbout(input, node).findLast(({ signal }) => UNREACHABLE.includes(signal));
  return last?.timeMs ?? input.endMs;
}

/** Those of its software; where that is not known, of the software of those who missed it. */
function fellowsOf({ input }: ClusterModel, node: Node, witnesses: readonly Node[]): Node[] {
  const own = input.nodes.filter(({ cluster: family }) => family === node.cluster);
  const families = distinct(witnesses.map(({ cluster: family }) => family));
  return own.length > 0 ? own : input.nodes.filter(({ cluster: family }) => families.includes(family));
}

function hadItsTurn({ lives }: ClusterModel, fellow: Node, fromMs: number, toMs: number): boolean {
  return (lives.get(fellow) ?? []).some(({ ending, endBy, endMs }, i, all) => {
    const next = all[i + 1];
    if (ending !== 'orderly' || next === undefined) return false;
    const [downMs, upMs] = [endBy?.timeMs ?? endMs, next.readyMs ?? next.startMs];
    const isNear = upMs >= fromMs - NEXT_TURNS_MS && downMs <= toMs + NEXT_TURNS_MS;
    return isNear && toMs - fromMs <= upMs - downMs + LONGER_MS;
  });
}
