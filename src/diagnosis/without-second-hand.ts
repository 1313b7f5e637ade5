import { type Case, momentOf, type Observation, observationsOf, placeOf, placesOf } from './case.ts';
import { distinct, type Hypothesis, listNames } from './hypothesis.ts';
import { quotesStatus } from './server-error.ts';

/** The disks of two machines do not fill so close together by chance. */
const TOGETHER_MS = 5_000;
/** An answer is passed on so soon. */
const AT_ONCE_MS = 50;
/** So many records do not all follow another node's by chance. */
const SEVERAL = 3;

/**
 * Faults that several nodes seem to have from one moment on, without those that are known only at second hand beside one that
 * its node tells in its own words: an error travels to whoever asked, and a server names those that it fails.
 * `signals`: what states the fault.
 */
export function withoutSecondHand(
  input: Case,
  faults: readonly Hypothesis[],
  signals: readonly string[],
): Hypothesis[] {
  if (faults.length < 2) return [...faults];
  const quoted = placesOf(
    observationsOf(input, ['server-quoted', 'server-answer']).filter(
      ({ signal, observer }) => signal === 'server-quoted' || observer.kind === undefined,
    ),
  );
  const own = faults.filter((fault) => isFirstHand(input, fault, signals, quoted));
  const sourceOf = (fault: Hypothesis): Hypothesis =>
    own.includes(fault) ? fault : (own.find((one) => mayBeSourceOf(one, fault)) ?? fault);
  return faults
    .filter((fault) => sourceOf(fault) === fault)
    .map((fault) =>
      withHearers(
        fault,
        faults.filter((other) => other !== fault && sourceOf(other) === fault),
      ),
    );
}

/** A server that writes nothing of its trouble is still not the one to have it from its client. */
function mayBeSourceOf(one: Hypothesis, other: Hypothesis): boolean {
  const isServers = ({ culprits }: Hypothesis): boolean => culprits.some(({ kind }) => kind !== undefined);
  return Math.abs(one.startMs - other.startMs) <= TOGETHER_MS && (isServers(one) || !isServers(other));
}

function isFirstHand(
  input: Case,
  { culprits: [node], startMs, endMs = input.endMs }: Hypothesis,
  signals: readonly string[],
  quoted: ReadonlySet<string>,
): boolean {
  const all = observationsOf(input, signals, { fromMs: startMs - AT_ONCE_MS, toMs: endMs });
  const isQuoted = (seen: Observation): boolean => quoted.has(placeOf(seen)) || quotesStatus(seen);
  // The lines of one trace share its time; so do unrelated records where times are to the second.
  const moments = new Set(all.filter((seen) => isQuoted(seen) && seen.timeMs % 1_000 !== 0).map(momentOf));
  const plain = all.filter((seen) => !isQuoted(seen) && !moments.has(momentOf(seen)));
  const said = plain.filter(({ observer }) => observer === node);
  const follows = ({ timeMs }: Observation): boolean =>
    plain.some(
      (other) => other.observer !== node && other.timeMs <= timeMs && timeMs - other.timeMs <= AT_ONCE_MS,
    );
  return said.length > 0 && (said.length < SEVERAL || !said.every(follows));
}

function withHearers(fault: Hypothesis, others: readonly Hypothesis[]): Hypothesis {
  const hearers = distinct(others.flatMap(({ culprits }) => culprits));
  const nodes = distinct(fault.nodes, ...others.map((other) => other.nodes));
  if (hearers.length === 0) return { ...fault, nodes };
  return {
    ...fault,
    nodes,
    summary: `${fault.summary} ${listNames(hearers)} logged the same error from then on, but only second-hand; check there too.`,
  };
}
