import { counted } from '../../logs/plural.ts';
import { workloadOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Hypothesis, listNames } from '../hypothesis.ts';
import { clock, duration, when } from '../wording.ts';
import type { Absence } from './absences.ts';
import type { TimeOfDeath } from './time-of-death.ts';

const ASK = 'Some software logs nothing on a planned restart either; ask whether this was one.';
const ASK_KUBERNETES = "The pod's events show whether it was evicted or deleted, or its host was lost.";

const MAY_HAVE_HUNG =
  'They saw timeouts, not closed connections: it may have hung before it exited, or its host was down.';
/** The first thing to do about a process that says why it cannot start. */
const MEND_START = {
  lasting: 'fix the error that it logged, or roll back the last change, and start it again',
  over: 'confirm that the error it logged is fixed permanently, also on the other members before they restart',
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
    ? 'went down (its log starts only after that, so how it exited is unknown)'
    : 'stopped without logging a shutdown';
  const back = life?.successor ? `was replaced by ${life.successor.node.name}` : 'restarted';
  const later = (ms: number): string =>
    onset ? `at ${clock(ms)}` : ms > diedMs ? `${duration(ms - diedMs)} later` : 'immediately';
  const then = toMs === undefined ? 'was still down when the logs end' : `${back} ${later(toMs)}`;
  const how = failedToStart ? 'failed to start (its log gives the reason)' : cried ? 'crashed' : silently;
  const sentences = [
    `${node.name} ${how}${onset ? ` ${when(diedMs, onset)}` : ''} and ${then}.`,
    ...(witnesses.length > 0 ? [`${listNames(witnesses)} lost contact with it.`] : []),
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
  const crashes =
    Math.abs(starts - deaths) > 1
      ? `crashed at least ${counted(deaths, 'time')}`
      : `started ${counted(starts, 'time')} and crashed ${counted(deaths, 'time')}`;
  return nodes.length > 1
    ? {
        title: `pods of ${workloadOf(nodes[0]?.name ?? '')} exit soon after starting`,
        summary: `${names} each stopped without logging a shutdown ${span} and were replaced. ${ASK_KUBERNETES}`,
      }
    : {
        title: `${names} crashes on every start`,
        summary: `${names} ${crashes} ${span}.`,
      };
}
