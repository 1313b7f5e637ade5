/** Docker and Compose, through the user's docker: the events, states and logs of the selected containers. */

import { z } from 'zod';
import { distinct } from '#common/collections';
import { counted } from '#common/plural';
import { UserError } from '#common/user-error';
import { nodePath } from '#formats/files/node-paths';
import { countedListing, labelListings } from '../../listings.ts';
import {
  type FetchedPage,
  type FetchRequest,
  type SourceDescription,
  type SourceKind,
  type SourceQuery,
  UnknownName,
} from '../../source.ts';
import { ContainerLog } from '../containers/container-log.ts';
import { logCursorSchema, logPages, parseCursor } from '../containers/log-pages.ts';
import { Program } from '../containers/program.ts';
import { troubleWarnings } from '../containers/reports.ts';
import {
  type ContainerLabels,
  type DockerContainer,
  listContainers,
  matcherOf,
  PROJECT_LABEL,
  SERVICE_LABEL,
} from './containers.ts';
import { readEvents } from './events.ts';
import { mergePipes } from './merge-pipes.ts';
import { stateEntries } from './states.ts';

/** A label that names something. Others hold paths, hashes and the settings of proxies. */
const PLAIN_LABEL = /^(?!com\.docker\.|org\.opencontainers\.)[\w./-]{1,100}=[\w.-]{1,40}$/;

export const dockerSource: SourceKind = {
  signal: 'logs',
  program: 'docker',
  scope: 'project',
  selectorHelp:
    'Names of containers or Compose services, or labels, such as "web,db" or "tier=api"; without one, all containers. "scope" is a Compose project.',
  emptyHelp: 'No selected container logged in this window; the logs of removed containers are gone.',
  options: ['project', 'docker'],
  open({ address, options }, context) {
    if (address.includes('://'))
      throw new UserError(
        'The address of a Docker source is the name of a context, not a URL. Leave it empty and set DOCKER_HOST.',
      );
    const flags = address === '' ? [] : [`--context=${address}`];
    const connect = (): Program =>
      new Program('docker', options.docker, (command) => [...flags, ...command], context);
    const allowed = distinct(options.project?.match(/[^\s,]+/g) ?? []);
    const projectsIn = ({ scope }: SourceQuery): string[] => {
      if (!scope) return allowed;
      if (allowed.length > 0 ? allowed.includes(scope) : /^[\w-]+$/.test(scope)) return [scope];
      throw new UnknownName(`"${scope}" is not a Compose project that the source may read.`);
    };
    return {
      async *fetch(request) {
        using docker = connect();
        const projects = projectsIn(request);
        const { ID, SystemTime } = await engineInfo(docker);
        context.identify(ID);
        yield* pages(docker, projects, SystemTime, request);
      },
      describe: async (request) => describe(await listContainers(connect(), projectsIn(request)), request),
      check: async () => `Docker ${(await engineInfo(connect())).ServerVersion}`,
    };
  },
};

async function engineInfo(docker: Program): Promise<Record<'ID' | 'SystemTime' | 'ServerVersion', string>> {
  // Unlike `info`, this fails in every release if the engine cannot be reached.
  await docker.text(['version']);
  const schema = z.object({ ID: z.string(), SystemTime: z.string(), ServerVersion: z.string() });
  return docker.parse(await docker.text(['info', '--format={{json .}}']), schema);
}

async function* pages(
  docker: Program,
  projects: string[],
  now: string,
  request: FetchRequest,
): AsyncGenerator<FetchedPage> {
  const { cursor, selector, sinceMs, untilMs } = request;
  const matches = matcherOf(selector);
  const isSelected = (name: string, labels: ContainerLabels): boolean =>
    matches(name, labels) && (projects.length === 0 || projects.includes(labels?.[PROJECT_LABEL] ?? ''));
  const all = await listContainers(docker, projects);
  const selected = all.filter((container) => isSelected(container.Name, container.Config.Labels));
  const containers = selected.filter(
    (container) => Date.parse(container.Created) < untilMs && lastAliveMs(container) >= sinceMs,
  );
  const from = cursor ? parseCursor(cursor, logCursorSchema) : { log: '', logsLeft: containers.length };
  if (cursor === undefined) {
    const { entries, missing, warnings } = await readEvents(docker, now, containers, isSelected, request);
    const later = selected.filter(({ Created }) => Date.parse(Created) >= untilMs).length;
    const left = `Left out the logs of ${counted(later, 'container')} created after the window. Those of replaced ones are gone.`;
    yield {
      missing,
      entries: [...entries, ...stateEntries(all, selected)],
      warnings: later > 0 ? [...warnings, left] : warnings,
      cursor: from,
    };
  }
  const logs = containers.map((container) => logOf(docker, container, request));
  const end = yield* logPages(logs, from, request.maxRecords);
  if (end) yield { entries: [], cursor: end, isLast: true };
}

/** Infinite unless the container has stopped. */
function lastAliveMs({ Created, State }: DockerContainer): number {
  const isStopped = ['created', 'exited', 'dead'].includes(State.Status);
  return isStopped ? Math.max(Date.parse(Created), Date.parse(State.FinishedAt)) : Infinity;
}

function logOf(
  docker: Program,
  { Id, Name, Created, State, Config, HostConfig }: DockerContainer,
  window: SourceQuery,
): ContainerLog {
  const isWhole = HostConfig.LogConfig.Type === 'json-file' && !HostConfig.LogConfig.Config?.['max-size'];
  const origin = {
    key: `${Name}/${Id}`,
    name: `log of ${Name}`,
    file: nodePath({ service: Config.Labels?.[SERVICE_LABEL], container: Name }, undefined),
    // One log spans all runs, and the first start is not recorded.
    startsMs: isWhole ? [] : [Created, State.StartedAt].map(Date.parse).filter((ms) => ms > 0),
    open: (since = '1') => mergePipes(docker.pieces(['logs', '--timestamps', `--since=${since}`, '--', Id])),
  };
  return new ContainerLog(origin, window);
}

function describe(all: readonly DockerContainer[], { selector, sinceMs }: SourceQuery): SourceDescription {
  const matches = matcherOf(selector);
  const selected = all.filter(({ Name, Config }) => matches(Name, Config.Labels));
  const recent = selected.filter((container) => lastAliveMs(container) >= sinceMs);
  const shown = recent.length > 0 ? recent : selected;
  const pairs = shown.flatMap(({ Config }) => Object.entries(Config.Labels ?? {}));
  const valuesOf = (label: string): string[] => shown.flatMap(({ Config }) => Config.Labels?.[label] ?? []);
  const newestMs = Math.max(...selected.map(lastAliveMs));
  const troubles = recent.map(({ Name, RestartCount, State: { Status, OOMKilled, ExitCode, Health } }) => ({
    name: Name,
    problems: [
      RestartCount > 0 && counted(RestartCount, 'restart'),
      OOMKilled && 'OOMKilled',
      ExitCode !== 0 && `exit code ${ExitCode}`,
      Status === 'running' && Health?.Status === 'unhealthy' && 'unhealthy',
    ],
  }));
  return {
    labels: [
      countedListing('service', valuesOf(SERVICE_LABEL)),
      { name: 'name', values: shown.map(({ Name }) => ({ value: Name })) },
      ...labelListings(pairs.filter((pair) => PLAIN_LABEL.test(pair.join('=')))),
    ],
    scopes: countedListing('project', valuesOf(PROJECT_LABEL)),
    newestMs: Number.isFinite(newestMs) ? newestMs : undefined,
    warnings: troubleWarnings(troubles),
  };
}
