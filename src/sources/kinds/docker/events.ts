/** The starts, exits, kills and health changes of containers, and the removed containers that they reveal. */

import { z } from 'zod';
import { iso } from '#common/iso';
import type { FetchedPage, SourceQuery } from '../../source.ts';
import type { Program } from '../containers/program.ts';
import { eventEntries } from '../containers/reports.ts';
import { type ContainerLabels, type DockerContainer, labelsSchema } from './containers.ts';

/** The engine keeps this many events of all kinds, in memory. Each health check takes three. */
const KEPT_EVENTS = 256;
/** Success, or a requested stop (128 plus SIGINT or SIGTERM). */
const CLEAN_EXITS = ['0', '130', '143'];

const eventSchema = z
  .object({
    Type: z.string(),
    Action: z.string(),
    Actor: z.object({ Attributes: labelsSchema }),
    timeNano: z.number(),
  })
  .transform(({ Type, Action, Actor: { Attributes: labels }, timeNano }) => ({
    action: Type === 'container' ? Action : '',
    name: labels?.name ?? '',
    labels,
    timeMs: timeNano / 1e6,
  }));

/**
 * Reads the events of the selected containers in the window.
 * @param now the engine's time. With a later `--until`, `docker events` would wait until then.
 */
export async function readEvents(
  docker: Program,
  now: string,
  containers: readonly DockerContainer[],
  isSelected: (name: string, labels: ContainerLabels) => boolean,
  { sinceMs, untilMs }: SourceQuery,
): Promise<Required<Pick<FetchedPage, 'entries' | 'missing' | 'warnings'>>> {
  const text = await docker.text(['events', '--since=1', `--until=${now}`, '--format={{json .}}']);
  const all = (text.match(/[^\n]+/g) ?? []).map((line) => docker.parse(line, eventSchema));
  const selected = all.filter(({ name, labels, timeMs }) => timeMs >= sinceMs && isSelected(name, labels));
  const items = selected.flatMap(({ action, name, labels, timeMs }) => {
    const [isWarning, message] = wordsOf(action, name, labels) ?? [];
    if (message === undefined || timeMs >= untilMs) return [];
    const type = isWarning ? 'Warning' : 'Normal';
    return { involvedObject: { kind: 'Container', name }, type, message, eventTime: iso(timeMs) };
  });
  const missing = selected
    .filter(({ action }) => action === 'destroy')
    .map(({ name }) => ({
      what: `log of the removed container ${name}`,
      why: 'Docker removes a log with its container.',
    }));
  const keptMs = all.length < KEPT_EVENTS ? sinceMs : Math.min(all[0]?.timeMs ?? 0, untilMs);
  const why = `Docker keeps only its last ${KEPT_EVENTS} events, so exits, removals and health changes before ${iso(keptMs)} may be unknown.`;
  // A start erases how the run before it ended.
  for (const { Name, State } of containers) {
    const finishedMs = Date.parse(State.FinishedAt);
    if (State.Status === 'running' && finishedMs >= sinceMs && finishedMs < keptMs)
      missing.push({ what: `the exit code of ${Name} at ${iso(finishedMs)}`, why });
  }
  return { entries: eventEntries(items), missing, warnings: keptMs > sinceMs ? [why] : [] };
}

/** An action in the words of a Kubernetes event. Other actions are left out: those of `exec` hold a command. */
function wordsOf(
  action: string,
  name: string,
  labels: ContainerLabels,
): [isWarning: boolean, message: string] | undefined {
  const { exitCode = 'unknown', signal } = labels ?? {};
  const words = new Map<string, [boolean, string]>([
    ['start', [false, `Started container ${name}`]],
    [
      'kill',
      [false, signal === '15' ? `Stopping container ${name}` : `container ${name} was sent signal ${signal}`],
    ],
    ['die', [!CLEAN_EXITS.includes(exitCode), `container ${name} exited with code ${exitCode}`]],
    ['oom', [true, `a process of container ${name} was OOMKilled`]],
    ['pause', [true, `container ${name} was paused`]],
    ['unpause', [false, `container ${name} was unpaused`]],
    ['health_status: unhealthy', [true, `health check failed: container ${name} is unhealthy`]],
    ['health_status: healthy', [false, `container ${name} is healthy`]],
  ]);
  return words.get(action);
}
