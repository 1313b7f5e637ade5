import type { HistoryEvent, Operation } from '../operation.ts';
import { isList, type Value } from '../value.ts';

/**
 * Pairs each completion with an open invocation of its process, the first matching one if there are several. An
 * invocation without a completion has an unknown outcome. A completion without an invocation still counts.
 * Jepsen's nemesis is skipped, as is any named process in a history with numbered clients.
 */
export function pairEvents(events: readonly HistoryEvent[]): Operation[] {
  const numbered = events.some(({ process }) => isNumber(process));
  const open = new Map<string, Operation[]>();
  const operations: Operation[] = [];
  for (const [place, event] of events.entries()) {
    const { process, type, f, key, value, line } = event;
    if (process === 'nemesis' || (numbered && !isNumber(process) && process !== 'nil')) continue;
    const mine = open.get(process) ?? [];
    open.set(process, mine);
    if (type === 'invoke') {
      const operation: Operation = {
        process,
        f,
        ...(key !== undefined && { key }),
        input: value,
        output: value,
        outcome: 'info',
        calledAt: place,
        endedAt: Number.POSITIVE_INFINITY,
        invoked: true,
        line,
      };
      operations.push(operation);
      mine.push(operation);
      continue;
    }
    const begun = mine.length > 1 ? (mine.find((operation) => fits(operation, event)) ?? mine[0]) : mine[0];
    if (begun === undefined) {
      const ended = { process, f, ...(key !== undefined && { key }), input: value, output: value };
      operations.push({ ...ended, outcome: type, calledAt: place, endedAt: place, invoked: false, line });
      continue;
    }
    mine.splice(mine.indexOf(begun), 1);
    begun.outcome = type;
    begun.endLine = line;
    if (type !== 'info') begun.endedAt = place;
    if (type === 'ok') begun.output = value;
  }
  return operations;
}

function isNumber(process: string): boolean {
  return /^\d+$/.test(process);
}

/** Whether a completion has the function and the known arguments of an invocation. */
function fits({ f, input }: Operation, end: HistoryEvent): boolean {
  return f === end.f && agrees(input, end.value);
}

function agrees(input: Value, output: Value): boolean {
  if (input === null) return true;
  if (isList(input)) {
    return (
      isList(output) &&
      input.length === output.length &&
      input.every((item, i) => agrees(item, output[i] ?? null))
    );
  }
  return typeof input === 'object' || input === output;
}
