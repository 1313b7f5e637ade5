import { type Case, factsOf, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, overlap, type Proof } from '../hypothesis.ts';
import { SOON_MS } from '../lives/lone-restart.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { clock, duration, during } from '../wording.ts';
import { explaining } from './explaining.ts';
import { newErrors, proofsOfErrors } from './new-errors.ts';

type Absence = Hypothesis & { endMs: number };

/** Errors or failed requests, with the lines that show them. */
interface Failures {
  startMs: number;
  endMs: number;
  count: number;
  proofs: Proof[];
}

/** An application is started anew within so long. */
const BRIEF_MS = 15_000;
/** What a restart itself does to requests is over sooner. */
const LASTS_MS = 30_000;
const STRENGTH = { takenBack: 0.66, lasting: 0.58 };
const EXPLAINS = 0.6;

/**
 * An application that is away for a moment without a word, and from its return on things fail that did not before: it has come
 * back as something else. Where they end with its next such absence, that was the rollback, and neither was a crash.
 */
export function backOtherwise({ input }: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const isOfHere = (one: Hypothesis): boolean => one.nodes.some((node) => input.nodes.includes(node));
  const brief = known
    .filter(isBriefAbsence)
    .filter(isOfHere)
    .sort((a, b) => logsOf(b) - logsOf(a) || a.startMs - b.startMs);
  const found: Hypothesis[] = [];
  for (const away of brief) {
    const failures = failuresOf(input).filter(
      ({ startMs, endMs }) =>
        startMs >= away.startMs - 1_000 && startMs <= away.endMs + SOON_MS && endMs >= away.endMs + LASTS_MS,
    );
    if (failures.length === 0) continue;
    const one = hypothesisOf(input, away, brief, failures);
    const others = [...known, ...found].filter((other) => !isBriefAbsence(other) && !other.unspecific);
    if (explaining(others, one, EXPLAINS).length === 0 && !found.some((other) => overlap(other, one, 0)))
      found.push(one);
  }
  return found;
}

function isBriefAbsence(one: Hypothesis): one is Absence {
  const { pattern, culprits, startMs, endMs } = one;
  return (
    pattern === 'node-crash' &&
    endMs !== undefined &&
    endMs - startMs <= BRIEF_MS &&
    culprits.length === 1 &&
    culprits.every(({ kind }) => kind === undefined)
  );
}

/** A node's own log says who was away better than an address does. */
const logsOf = ({ culprits }: Hypothesis): number => Math.sign(culprits[0]?.streams.length ?? 0);

function failuresOf(input: Case): Failures[] {
  const requests = [...factsOf(input, 'bad-requests'), ...factsOf(input, 'bad-route')]
    .filter(({ trouble }) => trouble === 'error')
    .map((fact) => ({
      ...fact,
      proofs: fact.excerpts.slice(-1).map((seen) => ({ ...seen, node: fact.node, weight: 3 })),
    }));
  return [...newErrors(input).map((errors) => ({ ...errors, proofs: proofsOfErrors(errors) })), ...requests];
}

function hypothesisOf(
  input: Case,
  away: Absence,
  brief: readonly Absence[],
  failures: readonly Failures[],
): Hypothesis {
  const { culprits, startMs } = away;
  const who = culprits[0]?.name ?? '';
  const lastMs = Math.max(...failures.map(({ endMs }) => endMs));
  const again = [
    ...brief.filter((other) => other.culprits[0] === culprits[0]),
    ...refusalsBy(input, away),
  ].find((other) => other.startMs > away.endMs && Math.abs(other.startMs - lastMs) <= SOON_MS);
  const went = again
    ? `They stop when it goes down again at ${clock(again.startMs)}, which looks like a rollback.`
    : 'It may have come back with a different release or configuration.';
  return {
    pattern: 'faulty-release',
    culprits,
    nodes: distinct(
      away.nodes,
      failures.flatMap(({ proofs }) => proofs.map(({ node }) => node)),
    ),
    startMs,
    endMs: again?.endMs,
    title: `errors persist since ${who} came back`,
    summary: `${who} was unavailable for ${duration(away.endMs - startMs)} at ${clock(startMs)}, and errors continued long after it came back, ${during(away.endMs, lastMs)}. ${went} Only timing links them.`,
    firstMove: goBackMove(who, startMs),
    proofs: [...away.proofs.slice(0, 1), ...failures.flatMap(({ proofs }) => proofs)],
    support: Math.max(...failures.map(({ count }) => count)),
    absorbs: again ? brief.filter((other) => overlap(other, away, 0) || overlap(other, again, 0)) : [],
    guessed: true,
    tellsChange: true,
    strength: STRENGTH[again ? 'takenBack' : 'lasting'],
  };
}

/** The moments in which nothing listened at a node that had been away. */
function refusalsBy(input: Case, { culprits }: Absence): Pick<Absence, 'startMs' | 'endMs'>[] {
  return observationsOf(input, ['connection-refused'])
    .filter(({ subjects }) => subjects.some((node) => culprits.includes(node)))
    .map(({ timeMs }) => ({ startMs: timeMs, endMs: timeMs }));
}
