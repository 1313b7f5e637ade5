/** How the command and the services of a recording ended. The recorder saw that, whatever they logged. */

import { firstOfEach, groupBy, soleItem, tally } from '../../common/collections.ts';
import { counted } from '../../common/plural.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import { listAndCount } from '../../common/shorten.ts';
import { describeEnding, type ProcessState } from '../../input/files/recording-manifest.ts';
import type { Difference } from '../../requests/difference.ts';
import { hasCrashed } from '../run/recordings.ts';
import type { Run } from '../run/run.ts';
import type { Observations, Statement } from '../run/statement.ts';

/** A service that ended with an error before the recorder stopped it. */
interface Crash {
  readonly statement: Statement;
  /** The last record of its log. */
  readonly row: number | undefined;
}

export interface ProcessFacts extends Observations {
  readonly crashes: readonly Crash[];
}

/** Above that of any outage that is only inferred from logs. */
const HARM = 0.95;
const NAMES_SHOWN = 10;

export function observeProcesses(run: Run): ProcessFacts {
  const { recordings, map } = run.loaded.inputs;
  const commands = recordings.flatMap(({ command }) => command ?? []);
  // Each run of a repeated command lists the same services.
  const services = firstOfEach(
    recordings
      .flatMap(({ services = [] }) => services)
      .sort((a, b) => Number(a.endMs === undefined) - Number(b.endMs === undefined)),
    ({ name }) => name,
  );
  const crashes = services.filter(hasCrashed).map((service) => crashOf(run, service));
  const others = services.filter((service) => !hasCrashed(service));
  const ofOthers = Array.from(
    groupBy(others, (service) => describeService(run, service)),
    ([what, same]) =>
      `${listAndCount(same, NAMES_SHOWN, ({ name }) => quoteLine(name))} ${same.length > 1 ? what.replace(/^was /, 'were ') : what}`,
  );
  const text = [describeCommands(run, commands), ...ofOthers].filter(Boolean).join('; ');
  const rest: Statement = { topic: 'processes', text, place: undefined, period: undefined, nodes: [] };
  const differences = crashes.flatMap(({ statement }): Difference | [] => {
    const {
      nodes: [component],
      place,
      period,
      text: why,
    } = statement;
    if (component === undefined || place === undefined) return [];
    const service = map.serviceOf(component);
    return { measure: 'state', scope: 'own', harm: HARM, component, service, period, why, ...place };
  });
  const statements = crashes.map(({ statement }) => statement);
  // The page always has room for the first two rows.
  statements.splice(1, 0, ...(text === '' ? [] : [rest]));
  return { crashes, differences, statements };
}

function crashOf(run: Run, service: ProcessState): Crash {
  const file = run.table.files.find(({ log }) => log.path === service.log);
  const row = file && file.endRow > file.firstRow ? file.endRow - 1 : undefined;
  const node = row === undefined ? undefined : run.loaded.nodes.byStream[run.table.stream[row] ?? -1];
  const { endMs } = service;
  const text = `${quoteLine(service.name)} ${describeService(run, service)}`;
  const statement: Statement = {
    topic: 'processes',
    text,
    place: row === undefined ? undefined : run.placeOf(row),
    period: endMs === undefined ? undefined : { startMs: endMs, endMs },
    nodes: [node ?? quoteLine(service.name)],
    failure: { sentence: text, harm: HARM },
  };
  return { statement, row };
}

/** `the command (pytest.log) exited with status 1 at 14:02:10`, or for several runs the count of each ending. */
function describeCommands({ clock }: Run, commands: readonly ProcessState[]): string {
  const only = soleItem(commands);
  if (only?.endMs !== undefined)
    return `the command (${quoteLine(only.name)}.log) ${describeEnding(only)} at ${clock.at(only.endMs)}`;
  const counts = Array.from(
    tally(commands.map(describeEnding)),
    ([how, runs]) => `${how} in ${counted(runs, 'run')}`,
  );
  return counts.length > 0 ? `the command ${counts.join(', ')}` : '';
}

function describeService({ clock }: Run, service: ProcessState): string {
  if (service.endMs === undefined) return 'kept running';
  return `${describeEnding(service)} ${service.wasStopped ? 'when stopped by the recorder' : `at ${clock.at(service.endMs)}`}`;
}
