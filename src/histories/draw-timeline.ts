import { cleanName } from '../safety/clean-text.ts';
import { truncateText } from '../safety/quote-line.ts';
import { describeOperation } from './describe-operation.ts';
import type { Operation } from './operation.ts';

const MOST_OPERATIONS = 16;
/** Label widths, tried in order until the diagram fits. */
const LABELS = [32, 18, 10];
const MOST_COLUMNS = 150;

/**
 * Draws operations as bars, one row per process. Overlapping bars are concurrent. The axis shows the order of
 * invocations and completions, not durations. An operation that never completed is open to the right.
 * @param marked the operation to highlight
 */
export function drawTimeline(operations: readonly Operation[], marked?: Operation): string | undefined {
  if (operations.length < 2 || operations.length > MOST_OPERATIONS) return undefined;
  const pictures = LABELS.map((chars) => draw(operations, marked, chars));
  return pictures.find((rows) => rows.every((row) => row.length <= MOST_COLUMNS))?.join('\n');
}

function draw(operations: readonly Operation[], marked: Operation | undefined, chars: number): string[] {
  const label = (operation: Operation): string =>
    ` ${truncateText(describeOperation(operation), chars)}${operation === marked ? ' <!>' : ''} `;
  const moments = operations.flatMap((operation) => [
    { operation, at: operation.calledAt, ends: false },
    { operation, at: operation.endedAt, ends: true },
  ]);
  moments.sort((a, b) => (a.at === b.at ? Number(a.ends) - Number(b.ends) : a.at - b.at));
  const starts = new Map<Operation, number>();
  const ends = new Map<Operation, number>();
  let column = 0;
  for (const { operation, ends: isEnd } of moments) {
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
