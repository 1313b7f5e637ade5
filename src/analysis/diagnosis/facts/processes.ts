/**
 * Reports how the command and the services of a recording ended. The recorder saw each exit, so these facts
 * do not depend on what the processes logged.
 */

import { firstOfEach } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import type { ProcessState } from '#formats/files/recording-manifest';
import type { FactBase, Observations } from '../run/observations.ts';
import { UNPLACED } from '../run/observations.ts';
import { hasCrashed } from '../run/recordings.ts';
import type { Run } from '../run/run.ts';

export type ProcessFact = FactBase &
  /** A service ended with an error before the recorder stopped it. `row` is the last record of its log. */
  (
    | { readonly type: 'service-exit'; readonly service: ProcessState; readonly row: number | undefined }
    | {
        readonly type: 'processes';
        readonly commands: readonly ProcessState[];
        readonly services: readonly ProcessState[];
      }
  );

export function observeProcesses(run: Run): Observations<ProcessFact> {
  const { recordings } = run.loaded.inputs;
  const commands = recordings.flatMap(({ command }) => command ?? []);
  // Each run of a repeated command lists the same services.
  const all = firstOfEach(
    recordings
      .flatMap(({ services = [] }) => services)
      .sort((a, b) => Number(a.endMs === undefined) - Number(b.endMs === undefined)),
    ({ name }) => name,
  );
  const facts = all.filter(hasCrashed).map((service) => exitOf(run, service));
  const services = all.filter((service) => !hasCrashed(service));
  if (commands.length + services.length > 0)
    facts.push({ ...UNPLACED, type: 'processes', commands, services });
  return { facts };
}

function exitOf(run: Run, service: ProcessState): ProcessFact {
  const file = run.table.files.find(({ log }) => log.path === service.log);
  const row = file && file.endRow > file.firstRow ? file.endRow - 1 : undefined;
  const node = row === undefined ? undefined : run.loaded.nodes.byStream[run.table.stream[row] ?? -1];
  const { endMs } = service;
  return {
    type: 'service-exit',
    service,
    row,
    place: row === undefined ? undefined : run.placeOf(row),
    period: endMs === undefined ? undefined : { startMs: endMs, endMs },
    nodes: [node ?? quoteLine(service.name)],
  };
}
