/** Names what went wrong with the leaders of a service: two at once, none, or one after another. */

import { distinct } from '../../../common/collections.ts';
import { contains, lengthOf, type Period } from '../../../common/interval.ts';
import { listAndCount } from '../../../common/shorten.ts';
import type { Leadership, Overlap, Vacancy } from '../../facts/cluster/leadership.ts';
import { NAMES_SHOWN } from '../../facts/cluster/link-statements.ts';
import { hasSignal } from '../../facts/cluster/signal-rows.ts';
import type { Observed } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import { CONFIDENCE, type Finding } from '../finding.ts';

type LeadershipNaming = Omit<Finding, 'title' | 'summary' | 'period' | 'nodes' | 'evidenceCount'>;

/** With fewer members, one alone may decide, as the primary of a pair does. */
const MIN_MEMBERS = 3;
/** A majority that is away for less time only delays an election. */
const MIN_ABSENCE_MS = 5_000;
const ABSENCES = ['node-crash', 'process-pause', 'network-partition'];

/** @param faults those of nodes and links */
export function nameLeaderships({ cluster, run }: Observed, faults: readonly Finding[]): Finding[] {
  const { map } = run.loaded.inputs;
  return cluster.leaderships.flatMap((leadership) => {
    const service = map.serviceOf(leadership.tenures[0]?.leader ?? '');
    const members = run.nodes.flatMap(({ name }) => (name && map.serviceOf(name) === service ? name : []));
    const named = (fact: Leadership | Overlap | Vacancy, name: LeadershipNaming): Finding[] => {
      const { failure, text, period, nodes = [] } = cluster.statementOf(fact) ?? {};
      if (failure === undefined) return [];
      const words = { title: failure.sentence, summary: `${text}.` };
      return [
        { ...name, ...words, period, nodes: distinct(nodes, members), evidenceCount: name.evidence.length },
      ];
    };
    return [
      ...leadership.overlaps.flatMap((overlap) => named(overlap, ofOverlap(run, overlap))),
      ...lostMajorities(run, members, faults),
      ...leadership.vacancies.flatMap((vacancy) => named(vacancy, ofVacancy(run, vacancy))),
      ...named(leadership, ofChurn(leadership)),
    ];
  });
}

/** A leader with an older term is deposed, and its peers refuse it. Without terms to tell them apart, both are obeyed. */
function ofOverlap(run: Run, { shownBy, tenure, next, period }: Overlap): LeadershipNaming {
  const isDeposed = (next.term ?? -Infinity) > (tenure.term ?? Infinity);
  return {
    pattern: isDeposed ? 'stale-leader' : 'split-brain',
    severity: isDeposed ? 'high' : 'critical',
    confidence: shownBy === 'resignation' ? CONFIDENCE.stated : CONFIDENCE.agreed,
    culprits: shownBy === 'term' ? [tenure.leader, next.leader] : [tenure.leader],
    isLasting:
      run.isWhole &&
      shownBy !== 'resignation' &&
      !tenure.endMs &&
      !next.endMs &&
      period.endMs >= (run.period?.endMs ?? 0) - MIN_ABSENCE_MS,
    evidence: [next.row, tenure.row],
  };
}

/** An election may also fail for other reasons than a missing majority. */
function ofVacancy(run: Run, { next, row }: Vacancy): LeadershipNaming {
  return {
    pattern: 'quorum-loss',
    severity: 'high',
    confidence: hasSignal(run, row, ['quorum-lost']) || !next ? CONFIDENCE.stated : CONFIDENCE.lead,
    culprits: [],
    isLasting: next === undefined,
    evidence: [row],
  };
}

function ofChurn({ tenures, electionsMs }: Leadership): LeadershipNaming {
  const elected = tenures.flatMap((tenure, i) =>
    tenure.startMs !== undefined && electionsMs.includes(tenure.startMs)
      ? { tenure, previous: tenures[i - 1] }
      : [],
  );
  return {
    pattern: 'leader-election-churn',
    severity: 'high',
    confidence: CONFIDENCE.stated,
    culprits: distinct(elected.flatMap(({ previous }) => previous?.leader ?? [])),
    isLasting: false,
    evidence: elected.map(({ tenure }) => tenure.row),
  };
}

/** The times at which at least half of the members were down, paused or cut off. */
function lostMajorities(run: Run, members: readonly string[], faults: readonly Finding[]): Finding[] {
  const absences = faults.flatMap((fault) =>
    fault.period &&
    fault.confidence > CONFIDENCE.lead &&
    ABSENCES.includes(fault.pattern) &&
    fault.culprits.some((node) => members.includes(node))
      ? { ...fault, period: fault.period }
      : [],
  );
  if (members.length < MIN_MEMBERS) return [];
  return absences.flatMap(({ period: { startMs } }) => {
    const concurrent = absences.filter(({ period }) => contains(period, startMs));
    const away = members.filter((node) => concurrent.some(({ culprits }) => culprits.includes(node)));
    const period: Period = { startMs, endMs: Math.min(...concurrent.map((fault) => fault.period.endMs)) };
    // Two nodes that only lost each other may both still reach the rest.
    const isOnePair = concurrent.every(({ nodes }) => nodes.length <= 2) && concurrent.length === 1;
    if (2 * away.length < members.length || lengthOf(period) < MIN_ABSENCE_MS || isOnePair) return [];
    const title = `${away.length} of ${members.length} members were down or cut off ${run.clock.during(period)}: ${listAndCount(away, NAMES_SHOWN)}`;
    const evidence = concurrent.flatMap((fault) => fault.evidence.slice(0, 1));
    return {
      pattern: 'quorum-loss',
      title,
      summary: `${title}. The others are no majority of the members that have a log.`,
      severity: 'critical',
      confidence: CONFIDENCE.stated,
      culprits: away,
      nodes: members,
      period,
      isLasting: concurrent.every(({ isLasting }) => isLasting),
      evidence,
      evidenceCount: evidence.length,
    } satisfies Finding;
  });
}
