/**
 * Reads Docker's containers from `docker inspect`, `docker ps` and `docker compose ps`. They get the shape of
 * Kubernetes pods, so that the same checks apply to both.
 */

import { asNumber, asString, elementsOf, isObject, type JsonObject, membersOf } from '#common/json';
import {
  type ApiObject,
  type Container,
  type ContainerRun,
  type ContainerStatus,
  type Excerpt,
  parseAge,
} from './api-object.ts';

/** The label with the name under which Compose's other containers call a container. */
export const COMPOSE_SERVICE = 'com.docker.compose.service';
/** Docker also reports `restarting` before the first restart, which is not yet a loop. */
const MIN_LOOP_RESTARTS = 2;

/** The container in an element of `docker inspect` or of `docker compose ps --format json`; undefined for others. */
export function dockerObject(value: JsonObject, excerpt: Excerpt): ApiObject | undefined {
  if (isObject(value.State) && 'Id' in value) return inspected(value, value.State, excerpt);
  const [name, state] = [asString(value.Name ?? value.Names), asString(value.State)];
  if (name === undefined || state === undefined) return undefined;
  const status = asString(value.Status) ?? `${state} (${value.ExitCode ?? 0}) (${value.Health ?? ''})`;
  return listedContainer(
    { name, status, service: asString(value.Service), image: asString(value.Image) },
    excerpt,
  );
}

function inspected(value: JsonObject, state: JsonObject, excerpt: Excerpt): ApiObject {
  const name = asString(value.Name)?.replace(/^\//, '') ?? '';
  const [config, health] = [membersOf(value.Config), membersOf(state.Health)];
  const restartCount = asNumber(value.RestartCount) ?? 0;
  const [startedAt, finishedAt] = [asString(state.StartedAt), asString(state.FinishedAt)];
  const ended: ContainerRun = {
    reason: state.OOMKilled === true ? 'OOMKilled' : undefined,
    message: asString(state.Error),
    exitCode: asNumber(state.ExitCode),
    startedAt,
    finishedAt,
  };
  const phase = asString(state.Status) ?? '';
  const isLooping = phase === 'restarting' && restartCount >= MIN_LOOP_RESTARTS;
  const runs = runsOf(phase === 'restarting' && !isLooping ? 'exited' : phase, ended);
  // A start erases how the previous run ended, but not when.
  if (runs.state?.running && restartCount > 0) runs.lastState = { terminated: { finishedAt } };
  const memory = asNumber(membersOf(value.HostConfig).Memory);
  const [network] = Object.values(membersOf(membersOf(value.NetworkSettings).Networks));
  const container: Container = {
    name,
    image: asString(config.Image),
    env: elementsOf(config.Env).map((pair) => {
      const [key = '', ...rest] = String(pair).split('=');
      return { name: key, value: rest.join('=') };
    }),
    resources: { limits: memory ? { memory: `${Math.round(memory / 2 ** 20)}Mi` } : undefined },
  };
  const lastCheck = asString(membersOf(elementsOf(health.Log).at(-1)).Output)?.trim();
  const service = asString(membersOf(config.Labels)[COMPOSE_SERVICE]);
  const object = asPod(
    container,
    service,
    { restartCount, ...runs },
    phase === 'paused' ? phase : asString(health.Status),
    lastCheck,
  );
  return {
    ...object,
    metadata: { ...object.metadata, creationTimestamp: asString(value.Created) },
    status: { ...object.status, podIP: asString(membersOf(network).IPAddress) },
    form: 'api',
    excerpts: [excerpt],
  };
}

/** `Up 2 hours (unhealthy)`, `Exited (137) 5 minutes ago`, `Restarting (1) 3 seconds ago`, `Exit 1`. */
const STATUS = /^([a-z]{2,12})(?: \(?(-?\d{1,4})\)?(?= |$))?/;

/** The container in a row of `docker ps` or `docker compose ps`. */
export function listedContainer(
  {
    name,
    status,
    service,
    image,
  }: { name: string; status: string; service?: string | undefined; image?: string | undefined },
  excerpt: Excerpt,
): ApiObject {
  const lower = status.toLowerCase();
  const [head = '', word = '', code] = STATUS.exec(lower) ?? [];
  const phase = word === 'up' ? 'running' : word === 'exit' ? 'exited' : word;
  const runs = runsOf(phase, { exitCode: code === undefined ? undefined : Number(code) });
  return {
    ...asPod({ name, image }, service, runs, /unhealthy|paused/.exec(lower)?.[0]),
    form: 'table',
    excerpts: [excerpt],
    changedAgoMs: phase === 'running' ? undefined : parseAge(lower.slice(head.length)),
  };
}

type Runs = Pick<ContainerStatus, 'state' | 'lastState' | 'restartCount'>;

function runsOf(phase: string, ended: ContainerRun): Runs {
  if (phase === 'running' || phase === 'paused')
    return { state: { running: { startedAt: ended.startedAt } } };
  if (phase === 'restarting')
    return { state: { waiting: { reason: 'restarting' } }, lastState: { terminated: ended } };
  if (phase === 'created') return { state: { waiting: { reason: 'created', message: ended.message } } };
  return { state: { terminated: ended } };
}

function asPod(
  container: Container,
  service: string | undefined,
  runs: Runs,
  health: string | undefined,
  message?: string,
): Pick<ApiObject, 'kind' | 'metadata' | 'spec' | 'status'> {
  const { name } = container;
  const isUnwell = runs.state?.running !== undefined && (health === 'unhealthy' || health === 'paused');
  const ready = runs.state?.running !== undefined && !isUnwell;
  return {
    kind: 'Container',
    metadata: { name, labels: service === undefined ? undefined : { [COMPOSE_SERVICE]: service } },
    spec: { containers: [container] },
    status: {
      phase: runs.state?.terminated?.exitCode === 0 ? 'Succeeded' : 'Running',
      conditions: isUnwell ? [{ type: 'Ready', status: 'False', reason: health, message }] : undefined,
      containerStatuses: [{ name, ready, ...runs }],
    },
  };
}
