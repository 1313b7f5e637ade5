import { withTable } from '#telemetry/with-table';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';

const START_MS = Date.parse('2026-03-02T10:00:00Z');

export const at = (second) => new Date(START_MS + second * 1000).toISOString();

/** A line every ten seconds. */
export function lines(write, count = 10, from = 0) {
  return Array.from({ length: count }, (_, i) => `${write(at(from + i * 10), i)}\n`).join('');
}

export const text = (message = 'request served', count = 10, from = 0) =>
  lines((time) => `${time} INFO ${message}`, count, from);

export const json = (members, count = 10, from = 0) =>
  lines((time) => JSON.stringify({ time, level: 'info', msg: 'request served', ...members }), count, from);

export const syslog = (host, program) => lines((time) => `${time} ${host} ${program}[71]: request served`);

export function load(files) {
  return withTable(
    { from: { paths: ['.'] } },
    { baseFolder: temporaryFolder(files) },
    async (loaded) => loaded,
  );
}

/** The sorted names of the nodes of all rows, with `-` for rows that have none. */
export async function namesOf(files) {
  const { table, nodes } = await load(files);
  const streams = new Set(table.stream.subarray(0, table.rows));
  return [...new Set(Array.from(streams, (stream) => nodes.byStream[stream] ?? '-'))].sort();
}
