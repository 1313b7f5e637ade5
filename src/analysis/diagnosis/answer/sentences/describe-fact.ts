/**
 * Turns any fact (something logged or measured, such as a restart) into text, and gives its topic: the
 * section of the page, the plain-text answer, in which it is listed.
 */

import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import { describeObject } from '../../../objects/find-problems.ts';
import { countStates, describeGroup } from '../../../objects/hangs.ts';
import { describeSilentNode } from '../../../requests/peers/silence-rows.ts';
import type { BaselineFact } from '../../changes/baseline.ts';
import type { DifferenceFact } from '../../comparisons.ts';
import type { Fact, FactOf } from '../../observed.ts';
import type { Problem } from '../../problems/problem.ts';
import type { Run } from '../../run/run.ts';
import { describeLoss, describeSplit } from './links.ts';
import {
  describeClockOffset,
  describeDowntime,
  describeLeaders,
  describeOverlap,
  describePlanned,
  describeVacancy,
} from './nodes.ts';
import { describeRecords } from './records.ts';
import { describePeers, describeRequests } from './requests.ts';
import { describeFailedSpans } from './spans.ts';
import {
  describeAgentProblem,
  describeAgentWork,
  describeGrowth,
  describeMetric,
  describeProcesses,
  describeServices,
  describeStep,
} from './telemetry.ts';
import { describeFailedTest, describeFlake, describeTotals } from './tests.ts';
import type { Wording } from './wording.ts';
import { during, nameAll, plain } from './wording.ts';
import { describeWork } from './work.ts';

/** The sections of the page that hold facts, in their order, each with its types of fact. */
const TYPES = {
  tests: ['test-totals', 'test-failure', 'test-flake'],
  project: ['project'],
  processes: ['service-exit', 'processes'],
  objects: ['object', 'rollout', 'unresolved-policy', 'other-objects'],
  dumps: ['hang', 'threads', 'waiting-threads'],
  agents: ['agent-problem', 'agent-work'],
  spans: ['failed-spans'],
  peers: ['peers'],
  requests: ['requests', 'request-change'],
  nodes: ['downtime', 'silent-node', 'clock-offset', 'planned-restarts'],
  leaders: ['leaders', 'two-leaders', 'no-leader'],
  links: ['split', 'loss'],
  work: ['work'],
  metrics: ['growth', 'metric', 'metric-step'],
  differences: ['bad-requests', 'against-baseline', 'odd-setting', 'longer-duration', 'missing-line'],
} satisfies Record<string, Fact['type'][]>;

export type Topic = keyof typeof TYPES;
export const TOPICS: readonly Topic[] = Object.keys(TYPES).filter((name): name is Topic => name in TYPES);

/** Undefined for what has no row of its own. */
export function topicOf({ type }: Problem['fact']): Topic | undefined {
  return TOPICS.find((topic) => TYPES[topic].some((member) => member === type));
}

/** Like `topicOf`, but all comparisons of peers stand together, whatever their source. */
export function sectionOf(fact: Fact): Topic | undefined {
  return fact.type === 'metric' && fact.row.isOfPeers ? 'peers' : topicOf(fact);
}

const CULPRITS_SHOWN = 5;

export function describeFact(run: Run, fact: Problem['fact']): Wording {
  const { clock } = run;
  switch (fact.type) {
    case 'test-totals':
      return plain(describeTotals(fact));
    case 'test-flake':
      return describeFlake(fact);
    case 'test-failure':
      return describeFailedTest(run, fact);
    case 'project':
      return plain(
        `The project pattern "${quoteLine(fact.pattern.title)}" matched ${counted(fact.rows.length, 'record')}${during(run, fact.period)}`,
      );
    case 'service-exit':
      return plain(describeServices([fact.service], clock));
    case 'processes':
      return plain(describeProcesses(fact.commands, fact.services, clock));
    case 'object':
      return plain(`${describeObject(fact.problem)} ${describeProblem(fact)}`);
    case 'rollout': {
      const when = fact.timeMs === undefined ? '' : ` at ${clock.at(fact.timeMs)}`;
      return plain(`${describeObject(fact.rollout)} changed${when}, ${fact.rollout.text}`);
    }
    case 'unresolved-policy':
      return plain(fact.text);
    case 'other-objects':
      return plain(`No problem found in ${fact.fine}`);
    case 'hang':
      return plain(`${fact.process.name} ${fact.problem.text}`);
    case 'threads': {
      const { name, dump, dumpCount } = fact.process;
      const among = dumpCount > 1 ? `, in one of ${dumpCount} dumps` : '';
      return plain(`${name}: ${countStates([dump])}${among}${dump.flaw ? `; the dump ${dump.flaw}` : ''}`);
    }
    case 'waiting-threads':
      return plain(`${fact.process.name}: ${describeGroup(fact.group, fact.process.dump)}`);
    case 'agent-problem':
      return describeAgentProblem(fact.problem);
    case 'agent-work':
      return plain(describeAgentWork(fact.agents, fact.count));
    case 'requests':
      return describeRequests(fact.problem, clock);
    case 'request-change':
      return plain(fact.difference.why);
    case 'peers':
      return describePeers(fact.difference);
    case 'failed-spans':
      return describeFailedSpans(run, fact);
    case 'silent-node':
      return plain(describeSilentNode(fact, (timeMs) => clock.at(timeMs)));
    case 'downtime':
      return describeDowntime(run, fact);
    case 'clock-offset':
      return plain(describeClockOffset(fact));
    case 'planned-restarts':
      return plain(describePlanned(run, fact.restarts));
    case 'leaders':
      return describeLeaders(run, fact);
    case 'two-leaders':
      return plain(describeOverlap(run, fact.overlap));
    case 'no-leader':
      return plain(describeVacancy(run, fact.vacancy));
    case 'split':
      return describeSplit(run, fact.split);
    case 'loss':
      return describeLoss(run, fact);
    case 'work':
      return describeWork(fact, clock);
    case 'growth':
      return plain(describeGrowth(fact, clock));
    case 'metric':
      return fact.row.isOfPeers ? describePeers(fact.row) : describeMetric(fact, clock);
    case 'metric-step':
      return plain(describeStep(fact));
    case 'bad-requests':
    case 'against-baseline':
    case 'odd-setting':
    case 'longer-duration':
    case 'missing-line':
      return plain(describeDifference(fact));
    default:
      return describeRecords(run, fact);
  }
}

/** What is wrong with an object, without its name. */
export function describeProblem({ problem: { text, members, culprits } }: FactOf<'object'>): string {
  const isShared = members.length > 1 && culprits.length > 1;
  return isShared ? `${text} (the same for ${listAndCount(culprits.slice(1), CULPRITS_SHOWN)})` : text;
}

function describeDifference(fact: DifferenceFact | BaselineFact): string {
  switch (fact.type) {
    case 'bad-requests':
      return `${fact.failureMode} requests ${fact.row.bad}, others ${fact.row.good}: ${fact.row.what}: ${fact.row.text}`;
    case 'against-baseline':
      return `here ${fact.row.bad}, in the baseline ${fact.row.good}: ${fact.row.what}: ${fact.row.text}`;
    case 'odd-setting': {
      const { key, odd, others } = fact.setting;
      return `${odd.party} logged ${key}=${odd.value}, but ${nameAll(others.map(({ party }) => party))} ${key}=${others[0]?.value}`;
    }
    case 'longer-duration': {
      const [now, before] = [fact.nowMs, fact.beforeMs].map((ms) => Number(ms.toFixed(1)));
      return `the median of "${fact.label}" is ${now} ms, and was about ${before} ms in the baseline: ${quoteLine(fact.template)}`;
    }
    case 'missing-line':
      return `no line like "${quoteLine(fact.template)}"; the baseline has ${fact.count}`;
  }
}
