import { counted, plural } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, caseWith, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { quoteMessage } from '../describe-lines.ts';
import { loneComplaints } from '../guesses/lone-complaints.ts';
import { type Hypothesis, listNames } from '../hypothesis.ts';
import { type Proposal, propose } from '../proposal.ts';
import { oldComplaints } from './old-complaints.ts';
import { passersBy, withoutHangUps } from './passers-by.ts';

/** A case parted into what changes in it, and what goes on beside that. */
export interface Parted {
  input: Case;
  /** Complaints that are older than the logs. */
  old: Observation[];
  passers: ReadonlySet<Node>;
}

/** A passer-by that is turned away all the time is worth a word, and no alarm. */
const TURNED_AWAY = 0.55;
const WORTH_A_WORD = 0.5;

/** Said of a finding that may be the everyday of its system. */
export const GOES_ON =
  'It spans the whole period analyzed, so it is not the cause of a problem that began later.';

/** Sets aside the everyday of a system: callers that hang up, and complaints that go on from first to last. */
export function partEveryday(whole: Case): Parted {
  const passers = passersBy(whole);
  const heard = withoutHangUps(whole, passers);
  const old = withRedeliveries(heard, oldComplaints(heard));
  const observations = heard.observations.filter((seen) => !old.has(seen));
  return { input: { ...heard, observations }, old: [...old], passers };
}

/** That a message will come again, said in the record of an everyday failure, is as everyday as that. */
function withRedeliveries(input: Case, old: ReadonlySet<Observation>): Set<Observation> {
  const places = placesOf([...old]);
  const again = observationsOf(input, ['redelivery']).filter((seen) => places.has(placeOf(seen)));
  return new Set([...old, ...again]);
}

/** A proposal with the old trouble as its background, each told once: for where something new began. */
export function withOldBeside(fresh: Proposal, { old }: Parted): Proposal {
  if (old.length === 0) return fresh;
  const places = placesOf(old);
  const told = propose(caseWith(fresh.input, old)).hypotheses.filter(
    (one) => one.strength >= WORTH_A_WORD && restsOn(one, places),
  );
  const alike = groupBy(told, ({ pattern, culprits }) => `${pattern} ${listNames(culprits)}`);
  return { ...fresh, hypotheses: [...fresh.hypotheses, ...[...alike.values()].map(asBackground)] };
}

/** A proposal with the old trouble in full, for where nothing new began: it may be why the logs were kept. */
export function withOldInFull(fresh: Proposal, { old, passers }: Parted): Proposal {
  if (old.length === 0) return fresh;
  const ofPassers = placesOf(old.filter(({ subjects }) => subjects.some((node) => passers.has(node))));
  const whole = propose(caseWith(fresh.input, old));
  const places = placesOf(old);
  const lone = loneComplaints(whole.model, [...fresh.hypotheses, ...whole.hypotheses]);
  const all = [...whole.hypotheses, ...lone.filter((one) => restsOn(one, places))].map((one) =>
    restsOn(one, places)
      ? {
          ...one,
          strength: restsOn(one, ofPassers) ? Math.min(one.strength, TURNED_AWAY) : one.strength,
          summary: `${one.summary} ${GOES_ON}`,
        }
      : one,
  );
  return { ...whole, hypotheses: [...fresh.hypotheses, ...all] };
}

/** Whether most of what speaks for a hypothesis stands at some places. */
export function restsOn({ proofs }: Hypothesis, places: ReadonlySet<string>): boolean {
  return proofs.filter((proof) => places.has(placeOf(proof))).length * 2 > proofs.length;
}

function asBackground(times: readonly Hypothesis[]): Hypothesis {
  const first = times.reduce((earliest, one) => (one.startMs < earliest.startMs ? one : earliest));
  const support = times.reduce((sum, one) => sum + one.support, 0);
  const example = first.proofs[0] === undefined ? '' : ` such as ${quoteMessage(first.proofs[0])}`;
  return {
    ...first,
    endMs: undefined,
    support,
    background: true,
    isOld: true,
    title: `chronic: ${first.title}`,
    summary: `${counted(support, 'line')}${example} ${plural(support, 'occurs', 'occur')} at a steady rate throughout the logs, so this is not what changed.`,
  };
}
