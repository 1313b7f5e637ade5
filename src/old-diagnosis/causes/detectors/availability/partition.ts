import { pick } from '../../../../common/collections.ts';
import { hasOwnLog } from '../../../../system/node.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import {
  type Candidate,
  cite,
  citeAll,
  type EvidenceLine,
  type MessageData,
  type Occurrence,
  WEIGHT,
} from '../detector.ts';
import { MIN_FLAPS, rejoinsOf } from './flapping.ts';
import { isolationCandidates } from './isolation.ts';
import { type Contacts, contactsOf, type Signs, signsOf } from './signs.ts';
import { joinConsecutive, type Suspect, suspectsOf } from './suspects.ts';

/** A suspect with what is known about it. */
interface Profile {
  readonly suspect: Suspect;
  readonly contacts: Contacts;
  readonly signs: Signs;
}

/** The signs that each finding is scored by. */
const FEATURES = {
  isolated: [
    'noRoute',
    'connectTimeouts',
    'lostSeveral',
    'leaderless',
    'sustained',
    'bothDirections',
    'timedOut',
    'reported',
    'silent',
    'readTimeouts',
    'onlyReadTimeouts',
    'wokeUp',
    'lostTime',
    'stillHeard',
    'pairOnly',
    'rejoins',
    'refused',
    'bothWorking',
    'closedFirst',
    'otherFaults',
    'minor',
    'exited',
  ],
  link: [
    'refusedWhileRunning',
    'onlyReadTimeouts',
    'sustained',
    'pairOnly',
    'connectTimeouts',
    'oneCaller',
    'reportsLoss',
    'stillHeard',
    'logging',
    'silent',
    'lostSeveral',
    'minor',
    'refused',
    'closed',
    'rejoins',
    'noRoute',
  ],
  refusing: [
    'repeated',
    'refused',
    'noLog',
    'witnesses',
    'suspected',
    'logging',
    'minor',
    'wokeUp',
    'reportsLoss',
  ],
  unresponsive: [
    'wokeUp',
    'readTimeouts',
    'witnesses',
    'lostTime',
    'timedOut',
    'sustained',
    'recovered',
    'suspected',
    'leaderless',
    'otherFaults',
    'reportsLoss',
    'noLog',
    'refused',
    'noRoute',
    'logging',
  ],
  flapping: ['noRoute', 'lostTime', 'silent', 'closed', 'exited', 'minor'],
} as const satisfies Record<string, readonly (keyof Signs)[]>;

/** The share of losses during a suspect's known downtime from which `crash.ts` and `pause.ts` explain it instead. */
const MOSTLY = 0.5;

/** Proposes, for each node that others lost contact with, every explanation that its peers' logs allow. */
export function partitionCandidates(timeline: ClusterTimeline): Candidate[] {
  const suspects = suspectsOf(timeline);
  const examine = (suspect: Suspect): Profile => {
    const contacts = contactsOf(timeline, suspect);
    return { suspect, contacts, signs: signsOf(timeline, suspect, contacts) };
  };
  return [
    ...suspects.map(examine).flatMap(explanationsOf),
    ...joinConsecutive(suspects, () => true)
      .filter((series) => rejoinsOf(series) >= MIN_FLAPS)
      .map(examine)
      .map(flapping),
    ...isolationCandidates(timeline, suspects),
  ];
}

function explanationsOf(profile: Profile): Candidate[] {
  const { suspect, signs, contacts } = profile;
  const candidates = [partition(profile)];
  // Without the log of the other end, nothing tells a broken link from a slow server.
  const mayBeSlow = signs.onlyReadTimeouts && (signs.noLog || !suspect.partners.some(hasOwnLog));
  if (signs.exited < MOSTLY && !mayBeSlow) candidates.push(partialPartition(profile));
  if (signs.exited + signs.silent >= MOSTLY || contacts.witnesses.length === 0) return candidates;
  if (signs.refused > 0 || signs.closed > 0) candidates.push(crash(profile));
  return [...candidates, pause(profile)];
}

function partition(profile: Profile): Candidate {
  const { signs } = profile;
  const ambiguous = !signs.logging && !signs.noRoute && !signs.reportsLoss;
  return {
    ...propose(profile, 'isolated', { ambiguous }),
    pattern: 'network-partition',
  };
}

/** The candidate that one link or direction failed. Both ends of a single link are culprits: either may be at fault. */
function partialPartition(profile: Profile): Candidate {
  const { suspect, contacts, signs } = profile;
  const { onlyPartner, lost, witnesses, unaffected, heard } = contacts;
  const base = propose(profile, 'link', {});
  const other = onlyPartner && [onlyPartner];
  const [from, to] = lost.length > 0 ? [suspect.nodes, other ?? lost] : [other ?? witnesses, suspect.nodes];
  const isMutual = onlyPartner !== undefined && signs.bothDirections;
  const hearers = heard.map(({ observer }) => observer);
  const data = { from, to, unaffected, hearers, center: suspect.nodes[0], isMutual };
  return {
    ...base,
    pattern: 'asymmetric-partition',
    message: { id: 'link', data },
    culprits: [...suspect.nodes, ...(other ?? [])],
    evidence: [...base.evidence, ...citeAll(heard, WEIGHT.supporting)],
  };
}

function crash(profile: Profile): Candidate {
  return {
    ...propose(profile, 'refusing', { ambiguous: profile.signs.refused === 0 }),
    pattern: 'node-crash',
  };
}

function pause(profile: Profile): Candidate {
  const { wokeUp } = profile.signs;
  return {
    ...propose(profile, 'unresponsive', { ambiguous: !wokeUp }),
    pattern: 'process-pause',
  };
}

function flapping(profile: Profile): Candidate {
  const { suspect } = profile;
  const base = propose(profile, 'flapping', {});
  return {
    ...base,
    pattern: 'membership-flapping',
    message: { id: 'flapping', data: { partners: suspect.partners, times: rejoinsOf(suspect) } },
    evidence: [...base.evidence, ...citeAll(suspect.recoveries, WEIGHT.supporting)],
  };
}

/** A candidate without its pattern. */
function propose<Id extends keyof typeof FEATURES>(
  { suspect, contacts, signs }: Profile,
  id: Id,
  caveats: Candidate['caveats'],
): Occurrence & {
  message: { id: Id; data: MessageData };
  features: Pick<Signs, (typeof FEATURES)[Id][number]>;
} {
  const { nodes, partners, interval, recovery, losses } = suspect;
  const { witnesses: observers, lost } = contacts;
  return {
    message: { id, data: { partners, observers, lost, noLog: signs.noLog, keptLogging: signs.logging > 0 } },
    culprits: nodes,
    affected: partners,
    interval,
    evidence: evidenceOf(suspect),
    support: losses.length,
    features: pick(signs, FEATURES[id]),
    caveats: { ...caveats, endUnconfirmed: recovery === undefined && interval.endMs !== undefined },
  };
}

function evidenceOf({ losses, symptoms, earlySigns, recovery }: Suspect): EvidenceLine[] {
  const lines = losses.map(({ line }) => line);
  return [
    ...citeAll(lines, WEIGHT.key),
    ...citeAll(symptoms, WEIGHT.supporting),
    ...earlySigns.slice(0, 1).map((line) => cite(line, WEIGHT.supporting)),
    ...earlySigns.slice(1).map((line) => cite(line, WEIGHT.context)),
    ...(recovery ? [cite(recovery, WEIGHT.supporting)] : []),
  ];
}
