/** Why a search may have missed a failure. The sentences have no full stop. */

import { ACTIONS, type Action } from '#common/fault';
import { isDelay, KINDS } from '../faults/actions.ts';
import type { Coverage, Search } from '../strategies/search.ts';
import type { SystemSpec } from '../system/spec.ts';

/** What to change so that a fault can fire. Empty if the search only ended too soon. */
export function whyNothingFired(
  { coverage, end }: Search,
  { services }: SystemSpec,
  actions: readonly Action[],
): string[] {
  if (coverage === undefined) return [];
  const { plain, points, candidates } = coverage;
  const taps = services.flatMap(({ name, tap }) => (tap ? `${tap.port} for ${name}` : []));
  if (candidates.length > 0)
    return end === 'complete'
      ? [`No fault fired, since the messages differ from run to run, such as "${points[0]?.selector.on}"`]
      : [];
  if (taps.length === 0)
    return [
      'No service has a tap, so no message was seen: give a "tap" to each server that the command talks to, or pass --tap NAME=PORT:TO_PORT',
    ];
  if (!plain.events.some(({ isLine }) => !isLine))
    return [
      `No message passed a tap: let the command and the services connect to the tap's port (${taps.join(', ')}), and not to the server's`,
    ];
  return points.length > 0
    ? describeIdle(coverage, actions)
    : ['Two plain runs had no words of a message in common, so no fault could name one'];
}

export function describeGaps({ coverage, history, end }: Search, actions: readonly Action[]): string[] {
  if (coverage === undefined) return [];
  const { tried, points, hasReordered, used } = coverage;
  const unused = ACTIONS.filter((action) => KINDS[action].isHarmful && !actions.includes(action));
  const idle = describeIdle(coverage, actions);
  const untried =
    end === 'complete' && idle.length === 0 ? points.find((point) => !tried.has(point)) : undefined;
  const other = history.entries.find(
    ({ fired, failure }) => fired.length > 0 && failure?.isWanted === false,
  )?.failure;
  const sentences = [
    ...idle,
    untried !== undefined && `No fault fired at some points, such as "${untried.selector.on}"`,
    other !== undefined && `Runs failed in other ways, such as "${other.line}"`,
    !hasReordered &&
      used.values().some(isDelay) &&
      'Nothing overtook any delayed message: a test that awaits each step gives a delay nothing to reorder, so start the suspected operations together',
    `This does not rule out a race within one process, on a connection without a tap, in a step that the command does not take, or one that needs ${['longer delays', ...unused].join(' or ')}`,
  ];
  return sentences.filter((sentence) => sentence !== false);
}

function describeIdle({ candidates }: Readonly<Coverage>, actions: readonly Action[]): string[] {
  const idle = actions.filter((action) => !candidates.some(({ fault }) => fault.action === action));
  if (idle.length === 0) return [];
  const why = idle.includes('hold')
    ? 'no message passed a tap'
    : 'only a hold touches what the command itself sends, so run a client as a service to try more';
  return [`No point allowed ${idle.join(' or ')}: ${why}`];
}
