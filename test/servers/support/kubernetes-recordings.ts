// Loads the pods, events and logs that were recorded on a real cluster into the test cluster.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadAll } from 'js-yaml';
import { onTestFinished } from 'vitest';
import type { startKubernetes } from './kubernetes.ts';
import { serverFolder } from './process.ts';

const ARCHIVE = fileURLToPath(
  new URL('../../../eval/recordings/fixtures/kubernetes-managed.tar.gz', import.meta.url),
);

/** Uses a namespace of the scenario's name. Returns its window, and its files, which last until the test ends. */
export async function replayRecording(
  cluster: Awaited<ReturnType<typeof startKubernetes>>,
  scenario: string,
) {
  const root = serverFolder('recordings');
  onTestFinished(() => rmSync(root, { recursive: true }));
  execFileSync('tar', ['-xzf', ARCHIVE, '-C', root]);
  const folder = join(root, `kubernetes-managed-${scenario}`, 'logs');
  const read = (name: string) =>
    existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : '';
  const uids = new Map<string, string>();
  for (const { metadata, spec, status } of JSON.parse(read('pods.json')).items) {
    const { name, creationTimestamp } = metadata;
    const containers = (status.containerStatuses ?? []).map((own) => {
      const stamped = (file: string, state) => {
        let time = (state.running ?? state.terminated)?.startedAt;
        return (read(file).match(/.+/g) ?? []).map((text) => {
          time = /^\S+Z(?= )/.exec(text)?.[0] ?? time;
          return `${time} ${text}`;
        });
      };
      const previous = stamped(`${name}.previous.log`, own.lastState);
      return {
        name: own.name,
        status: own,
        previous,
        log: own.state.waiting ? previous : stamped(`${name}.log`, own.state),
      };
    });
    const { qosClass, ...rest } = status;
    const recorded = { name, startTime: status.startTime ?? creationTimestamp };
    uids.set(
      metadata.uid,
      await cluster.addPod(scenario, {
        ...recorded,
        node: spec.nodeName ? undefined : '',
        containers: containers.length > 0 ? containers : [{ status: {} }],
        status: containers.length > 0 ? rest : { ...rest, containerStatuses: [] },
      }),
    );
  }
  for (const { metadata, involvedObject, ...event } of loadAll(read('events.yaml'))[0]?.items ?? []) {
    const { kind, name, uid } = involvedObject;
    await cluster.addEvent(scenario, { kind, name, uid: uids.get(uid) ?? uid }, event);
  }
  const { timeline } = JSON.parse(read('../truth.json'));
  const since = new Date(Date.parse(timeline[0].t) - 60_000).toISOString();
  return { folder, since, until: timeline.at(-1).t };
}
