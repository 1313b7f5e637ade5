/**
 * Draws the few operations of a counterexample as a text diagram, so that a reader can see which of them
 * overlapped.
 */
import { cleanName } from '#common/safety/clean-text';
import { truncateText } from '#common/shorten';
import { type ClientOperation, describeOperation } from './operation.ts';

const MAX_OPERATIONS = 16;
/** Label widths, tried in order until the diagram fits. */
const LABEL_WIDTHS = [32, 18, 10];
const MAX_COLUMNS = 150;

/**
 * Draws operations as bars, one row per process. Overlapping bars are concurrent. The axis shows the order of
 * invocations and completions, not durations. An operation that never completed is open to the right.
 * @param marked the operation to highlight
 */
export function drawTimeline(
  operations: readonly ClientOperation[],
  marked?: ClientOperation,
): string | undefined {
  if (operations.length < 2 || operations.length > MAX_OPERATIONS) return undefined;
  const diagrams = LABEL_WIDTHS.map((chars) => draw(operations, marked, chars));
  return diagrams.find((rows) => rows.every((row) => row.length <= MAX_COLUMNS))?.join('\n');
}

function draw(
  operations: readonly ClientOperation[],
  marked: ClientOperation | undefined,
  chars: number,
): string[] {
  const label = (operation: ClientOperation): string =>
    ` ${truncateText(describeOperation(operation), chars)}${operation === marked ? ' <!>' : ''} `;
  const events = operations.flatMap((operation) => [
    { operation, at: operation.calledAt, ends: false },
    { operation, at: operation.endedAt, ends: true },
  ]);
  events.sort((a, b) => (a.at === b.at ? Number(a.ends) - Number(b.ends) : a.at - b.at));
  const starts = new Map<ClientOperation, number>();
  const ends = new Map<ClientOperation, number>();
  let column = 0;
  for (const { operation, ends: isEnd } of events) {
    const start = starts.get(operation);
    if (isEnd && start !== undefined) column = Math.max(column, start + label(operation).length + 1);
    (isEnd ? ends : starts).set(operation, column);
    column += 1;
  }
  const names = [...new Set(operations.map(({ process }) => process))];
  const width = Math.max(...names.map((name) => cleanName(name).length));
  return names.map((name) => {
    let row = `${name === 'nil' ? '' : 'process '}${(name === 'nil' ? '' : cleanName(name)).padEnd(width)}  `;
    const offset = row.length;
    for (const operation of operations.filter(({ process }) => process === name)) {
      const length = (ends.get(operation) ?? 0) - (starts.get(operation) ?? 0) - 1;
      const open = operation.endedAt === Number.POSITIVE_INFINITY;
      row = row.padEnd(offset + (starts.get(operation) ?? 0));
      row += `|${label(operation).padEnd(length, '-')}${open ? '...' : '|'}`;
    }
    return row;
  });
}
