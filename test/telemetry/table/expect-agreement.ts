import { expect } from 'vitest';
import { parseEveryLine } from './parse-every-line.ts';
import { readTable } from './read-table.ts';

const microseconds = (timeMs) => Math.round((timeMs ?? Number.NaN) * 100);

/** Compares the rows of a log, and their records as they are read again, with what the parsers make of it. */
export async function expectAgreement(text) {
  const read = await readTable({ 'sample.log': text });
  const { table, access, rows } = read;
  const [{ log, pipeline }] = table.files;
  // Only the table reverses a file whose newest record comes first.
  if (pipeline.context.isReversed) return read;
  const events = await parseEveryLine(log);
  const inTable = rows.map((row) => {
    const { level, format } = table.formOf(row);
    const { node, resource, origin, program } = table.streamOf(row);
    const { raw, message, rest, fields } = access.reader.event(row);
    const header = {
      line: table.line[row],
      time: microseconds(table.fileOf(row).strays?.get(row)?.timeMs ?? table.timeOf(row)),
      level,
      format,
    };
    return { ...header, node, resource, origin, program, raw, message, rest, fields };
  });
  expect(inTable).toEqual(
    events.map(
      ({ line, timeMs, level, format, node, resource, origin, program, raw, message, rest, fields }) => ({
        ...{ line, time: microseconds(timeMs), level, format },
        ...{ node, resource, origin, program, raw, message, rest, fields },
      }),
    ),
  );
  return read;
}
