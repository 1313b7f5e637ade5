import { isProblem } from '../../logs/is-problem.ts';
import { isRequest } from '../../logs/is-request.ts';
import { PROBLEM } from '../../scan/unworded-excerpt.ts';
import { type Case, factsOf, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { onePerRecord } from '../complaints.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { quotesInternalError, quotesStatus } from '../server-error.ts';
import { BACK, UNREACHABLE } from '../signal-groups.ts';
import { isLasting, LASTING_MS, type Spell, spellsOf, TOGETHER_MS, VAGUE } from './spells.ts';
import { unplannedTest } from './unplanned-test.ts';

/**
 * Testimony that needs no phrase: a node that after a calm speaks ill of one other, by its level or by single words, is
 * taken to miss it where something bears that out; and to have it back when it then speaks well of it.
 */
export function guessedLosses(model: ClusterModel, unworded: readonly Observation[]): Observation[] {
  const { input } = model;
  const spells = unusualSpellsOf(input, complaintsOf(input, unworded));
  const isUnplanned = unplannedTest(model, unworded);
  const hintedGood = new Set(unworded.filter(({ signal }) => signal === 'peer-reachable'));
  const good = [...hintedGood, ...observationsOf(input, BACK)].sort((a, b) => a.timeMs - b.timeMs);
  const losses = spells.map((spell) => ({
    ...spell,
    hint: spell.records.find((seen) => isHinted(seen) && isUnplanned(seen)),
    returns: returnsOf(spell, good),
  }));
  const worded = observationsOf(input, UNREACHABLE).filter(isUnplanned);
  return losses
    .filter(
      (loss) =>
        isShared(loss, losses, worded) ||
        isToldBack(loss) ||
        isLastingLoss(input, loss) ||
        isFeltThere(input, loss),
    )
    .flatMap(({ records, returns }) => [
      ...records.map(asLoss),
      ...returns.filter((seen) => hintedGood.has(seen)),
    ])
    .filter(isUnplanned);
}

/** The complaints of one node about one other. */
interface Loss extends Spell {
  /** The first whose words hint at a loss. */
  hint: Observation | undefined;
  returns: Observation[];
}

/** Records that speak ill of one other node, and do not say in known words what is wrong. */
function complaintsOf(input: Case, unworded: readonly Observation[]): Observation[] {
  const told = placesOf(
    input.observations.filter(({ tone, signal }) => tone === 'bad' && !VAGUE.includes(signal)),
  );
  const vague = observationsOf(input, VAGUE).filter((seen) => !told.has(placeOf(seen)));
  const unknown = unworded.filter(
    (seen) => seen.signal === PROBLEM || (isHinted(seen) && (isProblem(seen.level) || !isRequest(seen))),
  );
  return onePerRecord([...unknown.filter((seen) => !isHinted(seen)), ...vague, ...unknown.filter(isHinted)])
    .map(withoutUnheard)
    .filter(
      (seen) =>
        seen.subjects.length === 1 && !seen.untimed && !quotesStatus(seen) && !quotesInternalError(seen),
    )
    .sort((a, b) => a.timeMs - b.timeMs);
}

/** The spells of each node about each other, where their kind of record is not its everyday either. */
function unusualSpellsOf(input: Case, complaints: readonly Observation[]): Spell[] {
  const unusual = new Set(
    spellsOf(input, complaints, ({ templateId }) => `${templateId}`).flatMap(({ records }) =>
      isOfCrowd(records) ? [] : records,
    ),
  );
  return spellsOf(input, complaints, ({ subjects }) => subjects[0]?.name ?? '').filter(({ records }) =>
    records.some((seen) => unusual.has(seen)),
  );
}

const FEW_STRANGERS = 3;

/** Whether like records are of one stranger after the other: callers come and go, and none is missed. */
function isOfCrowd(records: readonly Observation[]): boolean {
  const strangers = records.flatMap(({ subjects }) => subjects.filter(({ streams }) => streams.length === 0));
  return new Set(strangers).size > FEW_STRANGERS;
}

/** An address that no log claims, beside a node that has a log, is most likely that node's. */
function withoutUnheard(seen: Observation): Observation {
  const heard = seen.subjects.filter(({ streams }) => streams.length > 0);
  return heard.length > 0 ? { ...seen, subjects: heard } : seen;
}

function isHinted({ signal }: Observation): boolean {
  return UNREACHABLE.includes(signal);
}

function asLoss(seen: Observation): Observation {
  return isHinted(seen) ? seen : { ...seen, signal: 'peer-unreachable', tone: 'bad' };
}

/**
 * Whether another link of one of its two ends is lost at the same time, or the same link as its other end tells, and one of
 * them for more than a moment: connections are closed for many reasons.
 */
function isShared(loss: Loss, all: readonly Loss[], worded: readonly Observation[]): boolean {
  const { hint } = loss;
  if (hint === undefined) return false;
  const others = all.filter((other) => other.hint !== undefined && isBeside(hint, other.hint));
  const known = worded.filter((seen) => isBeside(hint, seen));
  if (known.some(({ signal }) => signal === 'connection-timeout')) return true;
  return others.length + known.length > 0 && [loss, ...others].some(isEnduring);
}

function isBeside(one: Observation, other: Observation): boolean {
  if (Math.abs(one.timeMs - other.timeMs) > TOGETHER_MS) return false;
  const [subject, otherSubject] = [one.subjects[0], other.subjects[0]];
  if (otherSubject === undefined || (one.observer === other.observer && subject === otherSubject))
    return false;
  if (subject === otherSubject) return true;
  // That a node loses two callers at one time says nothing of either.
  const areHeard = [subject, otherSubject].every((node) => node?.streams.length);
  return areHeard && [one.observer, subject].some((end) => end === other.observer || end === otherSubject);
}

/** Whether the log of the one that is missed bears it out: it is silent against its habit, or gets no answers itself. */
function isFeltThere(input: Case, { hint }: Loss): boolean {
  const [observer] = hint?.subjects ?? [];
  if (hint === undefined || observer === undefined) return false;
  const near = { observer, fromMs: hint.timeMs - TOGETHER_MS, toMs: hint.timeMs + TOGETHER_MS };
  return (
    observationsOf(input, ['no-route', 'connect-unanswered', 'quorum-lost'], near).length > 0 ||
    factsOf(input, 'silence').some(
      ({ node, startMs, endMs }) =>
        node === observer && startMs < hint.timeMs && endMs > hint.timeMs + MOMENT_MS,
    )
  );
}

const MOMENT_MS = 5_000;

function isEnduring({ records, returns, fromMs, toMs }: Loss): boolean {
  return records.some(isGrave) || Math.max(toMs, returns[0]?.timeMs ?? 0) - fromMs >= MOMENT_MS;
}

/** Who gives up waiting has waited. */
function isGrave({ signal, level }: Observation): boolean {
  return signal === 'connection-timeout' || (isProblem(level) && level !== 'warn');
}

/** Whether one node alone gives another up, and much later says that it has it again. */
function isToldBack({ hint, returns: [back] }: Loss): boolean {
  return hint !== undefined && back !== undefined && isGrave(hint) && back.timeMs - hint.timeMs >= LASTING_MS;
}

/** What members do when they miss each other. */
const UNREST = ['election-started', 'leader-lost', 'quorum-lost', 'connection-timeout'];

/** Whether one node alone complains again and again, amid unrest in its cluster, or with errors of a fellow or of one that is silent. */
function isLastingLoss(input: Case, spell: Spell): boolean {
  const { first, records, fromMs, toMs } = spell;
  const [subject] = first.subjects;
  if (subject === undefined || !isLasting(spell)) return false;
  const { cluster: family } = first.observer;
  const isFellow = subject.cluster === family;
  const isRestless = observationsOf(input, UNREST, { fromMs: fromMs - LASTING_MS, toMs }).some(
    ({ observer }) => observer.cluster === family,
  );
  if (isRestless && (isFellow || subject.streams.length === 0)) return true;
  // A mere warning may be of anything.
  const hasFailed = records.some(({ signal, level }) => signal !== PROBLEM || level !== 'warn');
  return hasFailed && (isFellow || input.activity.get(subject)?.count(fromMs, toMs - 1_000) === 0);
}

/** Good words of the same node about the same other, amid its complaints and first after them. */
function returnsOf({ first, fromMs, toMs }: Spell, good: readonly Observation[]): Observation[] {
  const since = good.filter(
    ({ observer, subjects, timeMs }) =>
      observer === first.observer &&
      timeMs > fromMs &&
      subjects.some((node) => first.subjects.includes(node)),
  );
  return since.filter((_, i) => (since[i - 1]?.timeMs ?? fromMs) <= toMs);
}
