import { isProblem } from '../../logs/is-problem.ts';
import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { byTime, type Case, type Exchange, type Observation, observationsOf } from '../case.ts';
import { firstOfEach, onePerRecord } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { clock, duration } from '../wording.ts';
import { type ExchangeLapse, lapsesAmong, proofOfLapse } from './lapses-of.ts';

/** Work rests for less by chance: so long, and so many of its longest steps. */
const LONG = { lastsMs: 15_000, steps: 6 };
/** What one fault stops, it stops within so long. */
const TOGETHER_MS = 4_000;
/** So many records meanwhile are work that goes on. */
const GOES_ON = 3;
/** Tries that fail at once keep so much of the pace of the work; those that wait for an answer do not. */
const AT_ITS_PACE = 0.5;
const STRENGTH = 0.52;
/** What is known of that time with such a strength is told in place of this. */
const KNOWN = 0.4;
const GAP_ALONE = 'This is inferred from the gap alone; an idle period looks the same.';

/** Lapses that begin together, and the time that lies in all of them. */
interface Spell {
  lapses: ExchangeLapse[];
  fromMs: number;
  toMs: number;
}

/**
 * Nodes with which all routine ceased for long and began again, while the like went on elsewhere, though nobody complains:
 * callers without timeouts wait in silence. A guess that needs no wording, for times that nothing else is `told` of.
 */
export function lapsedNodes(model: ClusterModel, told: readonly Hypothesis[]): Hypothesis[] {
  const exchanges = model.input.exchanges?.() ?? [];
  const long = lapsesAmong(exchanges).filter(
    ({ last, next, stepMs }) => next.timeMs - last.timeMs >= Math.max(LONG.lastsMs, LONG.steps * stepMs),
  );
  return spellsOf(long)
    .filter((spell) => !isPlanned(model, spell))
    .flatMap((spell) => explain(model.input, exchanges, spell) ?? [])
    .filter((guess) => !told.some((other) => other.strength >= KNOWN && overlap(guess, other, 0)));
}

function spellsOf(lapses: readonly ExchangeLapse[]): Spell[] {
  const spells: Spell[] = [];
  for (const lapse of [...lapses].sort((a, b) => a.last.timeMs + a.stepMs - b.last.timeMs - b.stepMs)) {
    const spell = spells.at(-1);
    if (spell !== undefined && lapse.last.timeMs <= spell.fromMs + TOGETHER_MS) {
      spell.lapses.push(lapse);
      spell.toMs = Math.min(spell.toMs, lapse.next.timeMs);
    } else
      spells.push({ lapses: [lapse], fromMs: lapse.last.timeMs + lapse.stepMs, toMs: lapse.next.timeMs });
  }
  return spells;
}

/** Whether work was announced as it began, or any node was stopped or started meanwhile. */
function isPlanned({ lives, input, isExcused }: ClusterModel, { fromMs, toMs }: Spell): boolean {
  const around = { fromMs: fromMs - 2 * TOGETHER_MS, toMs: fromMs + TOGETHER_MS };
  return (
    observationsOf(input, ['planned-maintenance'], around).length > 0 ||
    input.nodes.some(
      (node) =>
        [fromMs, toMs].some((timeMs) => isExcused(node, timeMs)) ||
        (lives.get(node) ?? []).some(({ startMs }) => startMs >= fromMs && startMs <= toMs),
    )
  );
}

function explain(input: Case, exchanges: readonly Exchange[], spell: Spell): Hypothesis | undefined {
  const { lapses, fromMs, toMs } = spell;
  const going = exchanges.filter(
    ({ records }) =>
      records.filter(({ timeMs }) => timeMs > fromMs + TOGETHER_MS && timeMs < toMs - TOGETHER_MS).length >=
      GOES_ON,
  );
  const alike = going.filter(({ templateId }) => lapses.some((lapse) => lapse.templateId === templateId));
  const common = distinct(lapses.flatMap(endsOf)).filter((node) =>
    lapses.every((lapse) => endsOf(lapse).includes(node)),
  );
  const idle = common.filter((node) => !alike.some((exchange) => endsOf(exchange).includes(node)));
  const observers = distinct(lapses.map(({ observer }) => observer));
  // Of two with which nothing goes on, the one that tells of it has fellows at the same work.
  const node = idle.find((each) => observers.includes(each)) ?? idle[0];
  if (node === undefined) return common.length === 2 ? ofLink(spell, common) : undefined;
  // One that has no log may be a caller, and rest.
  const isBorneOut =
    observers.filter((observer) => observer !== node).length > 1 ||
    (alike.length > 0 && input.activity.has(node));
  return isBorneOut ? ofNode(input, spell, node) : undefined;
}

function endsOf({ observer, subject }: Pick<Exchange, 'observer' | 'subject'>): Node[] {
  return [observer, subject];
}

function ofNode(input: Case, spell: Spell, node: Node): Hypothesis {
  const { lapses, fromMs, toMs } = spell;
  const others = distinct(lapses.flatMap(endsOf)).filter((other) => other !== node);
  const wrote = input.activity.get(node)?.count(fromMs + TOGETHER_MS / 2, toMs - TOGETHER_MS / 2);
  const errors = errorsAbout(input, spell, node, others);
  const missed = (toMs - fromMs) / Math.min(...lapses.map(({ stepMs }) => stepMs));
  if (errors.length >= missed * AT_ITS_PACE) return ofFailedWork(spell, node, errors);
  const meaning =
    wrote === undefined
      ? 'It has no log here to show whether it was paused or partitioned.'
      : wrote > 0
        ? 'It kept running, so it was partitioned or could not do that work.'
        : 'It logged nothing meanwhile, so it was paused or received no traffic.';
  return {
    ...baseOf(spell, [node], `${node.name} and ${listNames(others)}`, `${meaning} ${GAP_ALONE}`),
    pattern: wrote === 0 ? 'process-pause' : 'network-partition',
    title: `traffic with ${node.name} stopped for ${duration(toMs - fromMs)}`,
    firstMove: tellApartMove(node.name),
  };
}

/** What those who worked with a node complain of it in place of that work. */
function errorsAbout(input: Case, { fromMs, toMs }: Spell, node: Node, callers: Node[]): Observation[] {
  const errors = [...input.observations, ...(input.unworded?.() ?? [])].filter(
    ({ level, observer, subjects, timeMs }) =>
      timeMs >= fromMs - TOGETHER_MS &&
      timeMs <= toMs &&
      isProblem(level) &&
      callers.includes(observer) &&
      subjects.includes(node),
  );
  return onePerRecord(errors.sort(byTime));
}

/** Work that is tried and fails tells more by its errors than by its gap, whatever their words. */
function ofFailedWork(spell: Spell, node: Node, errors: readonly Observation[]): Hypothesis {
  const callers = listNames(distinct(errors.map(({ observer }) => observer)));
  const meaning = `The gap contains ${counted(errors.length, 'error')} about ${node.name}; check what was logged.`;
  const base = baseOf(spell, [node], `${node.name} and ${callers}`, meaning);
  const move = `find the reason in the quoted errors, and check for it on ${node.name} (log, disks, limits, permissions)`;
  return {
    ...base,
    pattern: 'cascading-failure',
    title: `operations of ${callers} on ${node.name} failed for ${duration(spell.toMs - spell.fromMs)}`,
    proofs: [...firstOfEach(errors).map((seen) => proofOf(seen, 5)), ...base.proofs],
    firstMove: { lasting: move, over: move },
  };
}

function ofLink(spell: Spell, ends: Node[]): Hypothesis {
  return {
    ...baseOf(
      spell,
      ends,
      listNames(ends),
      `Both kept working with other nodes, so the link between them was down. ${GAP_ALONE}`,
    ),
    pattern: 'asymmetric-partition',
    title: `traffic between ${listNames(ends)} stopped for ${duration(spell.toMs - spell.fromMs)}`,
    partial: true,
  };
}

function baseOf({ lapses, fromMs, toMs }: Spell, culprits: Node[], between: string, meaning: string) {
  const earliestMs = Math.min(fromMs, Math.max(...lapses.map(({ last }) => last.timeMs)));
  return {
    culprits,
    nodes: distinct(culprits, lapses.flatMap(endsOf)),
    startMs: fromMs,
    onset: { earliestMs, latestMs: fromMs },
    endMs: toMs,
    isSeenToEnd: true,
    summary: `Routine activity between ${between} is missing from the logs from ${clock(fromMs)} to ${clock(toMs)}, then resumes. ${meaning}`,
    proofs: lapses
      .slice(0, 3)
      .flatMap((lapse) => [proofOfLapse(lapse, 'last', 4), proofOfLapse(lapse, 'next', 4)]),
    support: 2 * lapses.length,
    strength: STRENGTH,
    guessed: true,
    undecided: true,
  };
}
