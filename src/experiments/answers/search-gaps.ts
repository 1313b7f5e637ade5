/** Why a search may have missed a failure. The sentences have no full stop. */

import { distinct } from '#common/collections';
import { ACTION_NAMES, type Action } from '#common/fault';
import { counted } from '#common/plural';
import { MAX_EVENTS } from '../events/event-list.ts';
import { GO_KINDS } from '../events/kinds.ts';
import { ACTIONS, isDelay, isPartition } from '../faults/actions.ts';
import type { Coverage } from '../strategies/coverage.ts';
import type { Search } from '../strategies/search.ts';
import { isCluster, type SystemSpec } from '../system/spec.ts';
import { describeUnseen } from './describe-unseen.ts';

const LIST = new Intl.ListFormat('en');

export const PARTITIONS_NEED_TEXT =
  'partitions need --fails-with TEXT, the words with which the scenario reports the bug, since a safe cluster fails under them too, by timing out';

/** What to change so that a fault can fire. Empty if the search only ended too soon. */
export function whyNothingFired(
  { coverage, history, end }: Search,
  { services, instrument }: SystemSpec,
  actions: readonly Action[],
): string[] {
  if (coverage === undefined || coverage.isTruncated) return [];
  const { plain, points, unnamed, hasIdlePoints, candidates } = coverage;
  const isEmpty = points.length + unnamed.length === 0 && !hasIdlePoints;
  const taps = services.flatMap(({ name, tap }) => (tap ? `${tap.port} for ${name}` : []));
  if (candidates.length > 0)
    return end === 'complete' && !points.every(({ event }) => event.isUnsafe)
      ? [
          `No fault fired, since the messages differ from run to run, such as "${points[0]?.event.meaning.head}"`,
        ]
      : [];
  if (services.some(({ replica }) => replica) && isEmpty)
    return [
      'No request of the command passed a tap: give it addresses such as {{etcd1.client}}, without .listen',
    ];
  // `describeLimits` names the cause.
  if (history.unseen.length > 0 && taps.length === 0) return [];
  if (instrument && isEmpty)
    return [
      'The preloads saw no step that two runs had in common and that can be late. If the command uses a server through a native driver or program, give that server a "tap", or pass --tap NAME=PORT:TO_PORT',
    ];
  if (taps.length === 0 && !instrument)
    return [
      'No service has a tap, so no message was seen: give a "tap" to each server that the command talks to, or pass --tap NAME=PORT:TO_PORT',
    ];
  if (!plain.events.some(({ kind }) => kind.isLogged))
    return [
      `No message passed a tap: let the command and the services connect to the tap's port (${taps.join(', ')}), and not to the server's`,
    ];
  return hasIdlePoints
    ? describeIdle(coverage, actions)
    : ['Two plain runs had no words of a message in common, so no fault could name one'];
}

/** What the search could not see, name or hold, however long it ran. */
export function describeLimits({ coverage, history }: Search): string[] {
  const { isTruncated = false, unnamed = [], points = [], tried } = coverage ?? {};
  const unsafe = points.filter((point) => point.event.isUnsafe && !tried?.has(point));
  const sentences = [
    isTruncated &&
      `A plain run had more messages or lines than the search keeps (${MAX_EVENTS.toLocaleString('en')} of each, or fewer long ones), so the later ones got no fault: search a smaller scenario`,
    unnamed.length > 0 &&
      `No fault can name ${counted(unnamed.length, 'message')}, whose first word differed between two plain runs`,
    unsafe.length > 0 &&
      `No hold was allowed at ${counted(unsafe.length, 'point')}, since it could have cost a file that existed before the search: let the test work on a copy in a temporary folder`,
    history.opaqueRivals.size > 0 &&
      `Two runs of one program overlapped (${[...history.opaqueRivals].join(', ')}), and only the starts and ends of such programs can be held: a race between their steps needs a server behind a tap, or a Node.js or Python program`,
    ...describeUnseen(history.unseen),
  ];
  return sentences.filter((sentence) => sentence !== false);
}

export function describeGaps(
  { coverage, history, end }: Search,
  spec: SystemSpec,
  actions: readonly Action[],
): string[] {
  if (coverage === undefined) return [];
  const { instrument } = spec;
  const { tried, points, hasReordered, used, plain } = coverage;
  const seen = distinct(
    plain.kinds.includes(GO_KINDS.before) ? [GO_KINDS.before.name] : [],
    plain.kinds.flatMap(({ name, canBeHeld, timing }) => (timing ? [] : canBeHeld ? name : [])),
    plain.kinds.some(({ timing }) => timing) ? ['steps such as timers and starts'] : [],
  );
  const unused = ACTION_NAMES.filter((action) => ACTIONS[action].isHarmful && !actions.includes(action));
  // With preloads, only requested harmful actions are mentioned, since the usual ones often have no service to hit.
  const idle = describeIdle(
    coverage,
    instrument ? actions.filter((action) => ACTIONS[action].isHarmful) : actions,
  );
  const hasMissed = end === 'complete' && points.some((point) => !tried.has(point) && !point.event.isUnsafe);
  const other = history.entries.find(
    ({ fired, failure }) =>
      fired.length > 0 && fired.every(({ action }) => !isPartition(action)) && failure?.isWanted === false,
  )?.failure;
  const sentences = [
    isCluster(spec) &&
      !actions.includes('partition') &&
      'No partition was tried, which takes --fails-with and "partition" among the actions',
    ...idle,
    hasMissed && 'At some points no fault fired, since their messages do not come in every run',
    end !== 'complete' &&
      tried.size < points.length &&
      'A point counts only once its fault has fired where no other can have masked it',
    other !== undefined && `Runs failed in other ways, such as "${other.line}"`,
    !hasReordered &&
      points.some(({ isTiming }) => !isTiming) &&
      !isCluster(spec) &&
      used.values().some(isDelay) &&
      'Nothing overtook any delayed message: a test that awaits each step gives a delay nothing to reorder, so start the suspected operations together',
    plain.kinds.includes(GO_KINDS.before) &&
      'Holds do not reach plain variables and atomics, so also run the tests once with go test -race',
    `It could delay only ${LIST.format(seen)}, so this does not rule out a race in memory, in a program or connection that was not seen, in a step that the command does not take, or one that needs ${['longer delays', ...unused].join(' or ')}`,
  ];
  return sentences.filter((sentence) => sentence !== false);
}

function describeIdle({ candidates }: Readonly<Coverage>, actions: readonly Action[]): string[] {
  const idle = actions.filter((action) => !candidates.some(({ fault }) => fault.action === action));
  if (idle.length === 0) return [];
  const why = idle.includes('hold')
    ? 'no message passed a tap'
    : 'only a hold touches what the command itself sends, so run a client as a service to try more, or name the failure for a cut';
  return [`No point allowed ${idle.join(' or ')}: ${why}`];
}
