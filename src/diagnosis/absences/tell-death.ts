import { workloadOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Hypothesis, listNames } from '../hypothesis.ts';
import { clock, duration, when } from '../wording.ts';
import type { Absence } from './absences.ts';
import type { TimeOfDeath } from './time-of-death.ts';

const ASK = 'Some software is as silent when it is restarted on purpose: ask whether it was.';
const ASK_KUBERNETES =
  'The events of the pod tell whether it was evicted or deleted, or its machine was lost.';

const MAY_HAVE_HUNG =
  'They ran into timeouts, not into closed connections: it may have hung before it ended, or its machine was gone.';
/** The first thing to do about a process that says why it cannot start. */
const MEND_START = {
  lasting: 'mend what its own error names, or undo the last change, and start it again',
  over: 'see that what its own error names is mended for good, and on the other members before their next start',
};

/** What the log of a node tells of its death. */
interface Ending {
  /** It was started anew, and says why it cannot run. */
  failedToStart: boolean;
  /** Its last words are those of a process that dies. */
  cried: boolean;
  /** Its log begins only afterwards. */
  isUnseen: boolean;
  /** Nor does its next start say that it had not been stopped in order. */
  lacksLastWords: boolean;
  /** A restart on purpose looks the same. */
  mayBePlanned: boolean;
  /** Others ran into timeouts, not into closed connections. */
  wasWaitedFor: boolean;
}

/** A death in words that claim no more than is known. */
export function tellDeath(
  { node, life, toMs }: Absence,
  { ms: diedMs, onset }: TimeOfDeath,
  witnesses: readonly Node[],
  { failedToStart, cried, isUnseen, lacksLastWords, mayBePlanned, wasWaitedFor }: Ending,
): Pick<Hypothesis, 'title' | 'summary' | 'firstMove' | 'undecided'> {
  const restarted = life?.successor ? ' or was deleted' : mayBePlanned ? ' or was restarted' : '';
  const or = lacksLastWords ? ' or was stopped' : restarted;
  const silently = isUnseen
    ? 'was gone (its log begins only with its return: how it ended, these files do not tell)'
    : 'stopped without a goodbye';
  const back = life?.successor ? `${life.successor.node.name} took its place` : 'was back';
  const later = (ms: number): string =>
    onset ? `at ${clock(ms)}` : ms > diedMs ? `${duration(ms - diedMs)} later` : 'at once';
  const then = toMs === undefined ? 'did not come back before the logs end' : `${back} ${later(toMs)}`;
  const how = failedToStart ? 'could not be started (its own line says why)' : cried ? 'died' : silently;
  const sentences = [
    `${node.name} ${how}${onset ? ` ${when(diedMs, onset)}` : ''} and ${then}.`,
    ...(witnesses.length > 0 ? [`${listNames(witnesses)} lost it.`] : []),
    ...(wasWaitedFor ? [MAY_HAVE_HUNG] : []),
    ...(life?.successor ? [ASK_KUBERNETES] : mayBePlanned ? [ASK] : []),
  ];
  return {
    title: `${node.name} ${failedToStart ? 'failed to start' : `crashed${or}`}`,
    summary: sentences.join(' '),
    undecided: !failedToStart && or !== '',
    ...(failedToStart && { firstMove: MEND_START }),
  };
}

/** Deaths in a row (`span`: between which times): of one node, or of pods that took each other's place. */
export function tellLoop(
  nodes: readonly Node[],
  starts: number,
  deaths: number,
  span: string,
): Pick<Hypothesis, 'title' | 'summary'> {
  const names = listNames(nodes);
  // Where the two differ by more, some starts or deaths left no line, or two.
  const counted =
    Math.abs(starts - deaths) > 1
      ? `died at least ${deaths} times`
      : `was started ${starts} times and died ${deaths} times`;
  return nodes.length > 1
    ? {
        title: `pods of ${workloadOf(nodes[0]?.name ?? '')} end soon after they start`,
        summary: `${names} each stopped without a goodbye ${span}, and the next took its place. ${ASK_KUBERNETES}`,
      }
    : {
        title: `${names} crashes at every start`,
        summary: `${names} ${counted} ${span}.`,
      };
}
