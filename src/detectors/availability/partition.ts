import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, cite, citeAll, type EvidenceLine, WEIGHT } from '../detector.ts';
import { flapsOf, MIN_FLAPS, seriesOf } from './flapping.ts';
import { isolationCandidates } from './isolation.ts';
import { type Contacts, contactsOf, type Signs, signsOf } from './signs.ts';
import { type Suspect, suspectsOf } from './suspects.ts';

/** A suspect with what is known about it. */
interface Case {
  readonly suspect: Suspect;
  readonly contacts: Contacts;
  readonly signs: Signs;
}

/** The signs that each finding is scored by. */
const FEATURES = {
} as const satisfies Record<string, readonly (keyof Signs)[]>;

/** From this share of its losses on, a suspect's downtime is known, and other modules propose the crash or the pause. */
const MOSTLY = 0.5;

/** Proposes, for each node that others lost contact with, every explanation that its peers' logs allow. */
export function partitionCandidates(timeline: ClusterTimeline): Candidate[] {
  const suspects = timeline.outages.flatMap((outage) => suspectsOf(timeline, outage));
  const examine = (suspect: Suspect): Case => {
    const contacts = contactsOf(timeline, suspect);
    return { suspect, contacts, signs: signsOf(timeline, suspect, contacts) };
  };
  return [
    ...suspects.map(examine).flatMap(explanationsOf),
    ...seriesOf(suspects).filter((series) => timesLost(series) >= MIN_FLAPS).map(examine).map(flapping),
    ...isolationCandidates(timeline, suspects),
  ];
}

function explanationsOf(known: Case): Candidate[] {
  const { signs, contacts } = known;
  const candidates = [partition(known)];
  if (signs.exited < MOSTLY) candidates.push(partialPartition(known));
  if (signs.exited + signs.silent >= MOSTLY || contacts.witnesses.length === 0) return candidates;
  if (signs.refused > 0 || signs.closed > 0) candidates.push(crash(known));
  return [...candidates, pause(known)];
}

function partition(known: Case): Candidate {
  const { signs, suspect } = known;
  const ambiguous = !signs.logging && !signs.noRoute && !signs.reportsLoss;
  return propose(known, 'network-partition', 'isolated', { ambiguous, nonspecific: !suspect.isCertain });
}

/** One link or one direction failed. Nothing shows which end of a single link is at fault, so both are culprits. */
function partialPartition(known: Case): Candidate {
  const { suspect, contacts, signs } = known;
  const { onlyPartner, lost, witnesses, unaffected, heard } = contacts;
  const base = propose(known, 'asymmetric-partition', 'link', { nonspecific: !suspect.isCertain });
  const other = onlyPartner && [onlyPartner];
  const [from, to] = lost.length > 0 ? [suspect.nodes, other ?? lost] : [other ?? witnesses, suspect.nodes];
  const hearers = heard.map(({ observer }) => observer);
  const data = { from, to, unaffected, hearers, center: suspect.nodes[0], isRefusing: signs.refusedWhileRunning };
  return {
    ...base,
    message: { id: 'link', data },
    culprits: [...suspect.nodes, ...(other ?? [])],
    evidence: [...base.evidence, ...citeAll(heard, WEIGHT.supporting)],
  };
}

function crash(known: Case): Candidate {
  return propose(known, 'node-crash', 'refusing', { ambiguous: known.signs.refused === 0 });
}

function pause(known: Case): Candidate {
  return propose(known, 'process-pause', 'unresponsive', { ambiguous: !known.signs.wokeUp, nonspecific: !known.suspect.isCertain });
}

function flapping(known: Case): Candidate {
  const { suspect } = known;
  const base = propose(known, 'membership-flapping', 'flapping', {});
  return {
    ...base,
    message: { id: 'flapping', data: { partners: suspect.partners, times: timesLost(suspect) } },
    evidence: [...base.evidence, ...citeAll(suspect.recoveries, WEIGHT.supporting)],
  };
}

function timesLost(suspect: Suspect): number {
  const { rejoins, bursts } = flapsOf(suspect);
  return rejoins >= MIN_FLAPS ? rejoins : bursts;
}

function propose(
  { suspect, contacts, signs }: Case,
  pattern: string,
  id: keyof typeof FEATURES,
  caveats: Candidate['caveats'],
): Candidate {
  const { nodes, partners, interval, recovery, losses } = suspect;
  const { witnesses: observers, lost } = contacts;
  return {
    pattern,
    message: { id, data: { partners, observers, lost, noLog: signs.noLog, keptLogging: signs.logging > 0 } },
    culprits: nodes,
    affected: partners,
    interval,
    evidence: evidenceOf(suspect),
    support: losses.length,
    features: signs,
    caveats: { ...caveats, endUnconfirmed: recovery === undefined && interval.endMs !== undefined },
  };
}

function evidenceOf({ losses, symptoms, earlySigns, recovery }: Suspect): EvidenceLine[] {
  const lines = losses.map(({ line }) => line);
  return [
    ...citeAll(lines.filter(({ match }) => match === 'phrase'), WEIGHT.key),
    ...citeAll(lines.filter(({ match }) => match === 'keyword'), WEIGHT.supporting),
    ...citeAll(symptoms, WEIGHT.supporting),
    ...earlySigns.slice(0, 1).map((line) => cite(line, WEIGHT.supporting)),
    ...earlySigns.slice(1).map((line) => cite(line, WEIGHT.context)),
    ...(recovery ? [cite(recovery, WEIGHT.supporting)] : []),
  ];
}
