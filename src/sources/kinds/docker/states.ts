/** The saved states of containers, in the shape of `docker inspect`. */

import { maskSecrets } from '#common/safety/mask-secrets';
import { maskAssignment } from '#common/safety/mask-settings';
import type { CaptureEntry } from '#formats/captures/entry';
import { objectsEntry } from '../containers/reports.ts';
import { type DockerContainer, PROJECT_LABEL } from './containers.ts';

/** Containers on these networks cannot call each other by name. */
const DEFAULT_NETWORKS = ['bridge', 'host', 'none'];

/** The states of the selected containers and of those that they may call: all in the same project or network. */
export function stateEntries(
  all: readonly DockerContainer[],
  selected: readonly DockerContainer[],
): CaptureEntry[] {
  const groups = new Set(selected.flatMap(groupsOf));
  const states = all
    .filter((container) => groupsOf(container).some((group) => groups.has(group)))
    .map(stateOf);
  return states.length === 0 ? [] : [objectsEntry(['containers.json'], states)];
}

function groupsOf({ Id, Config, NetworkSettings }: DockerContainer): string[] {
  const project = Config.Labels?.[PROJECT_LABEL];
  const networks = Object.keys(NetworkSettings.Networks ?? {}).filter(
    (name) => !DEFAULT_NETWORKS.includes(name),
  );
  return [Id, ...(project ? [`project ${project}`] : []), ...networks.map((name) => `network ${name}`)];
}

/** A container without credentials. The analysis recognizes the file by its first two keys. */
function stateOf(container: DockerContainer): object {
  const { Id, Created, Name, RestartCount, State, Config, HostConfig, NetworkSettings } = container;
  const { Health } = State;
  const labels = Object.entries(Config.Labels ?? {}).filter(([name]) =>
    name.startsWith('com.docker.compose.'),
  );
  return {
    Id,
    Created,
    Name: `/${Name}`,
    RestartCount,
    State: {
      ...State,
      Error: State.Error && maskSecrets(State.Error),
      Health: Health && {
        ...Health,
        Log: Health.Log?.map((check) => ({ ...check, Output: maskSecrets(check.Output) })),
      },
    },
    Config: { ...Config, Labels: Object.fromEntries(labels), Env: Config.Env?.map(maskAssignment) },
    HostConfig: { Memory: HostConfig.Memory, RestartPolicy: HostConfig.RestartPolicy },
    NetworkSettings,
  };
}
