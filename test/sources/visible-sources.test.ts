import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, it } from 'vitest';
import { parseSources } from '#sources/config';
import { findVisibleSources } from '#sources/visible-sources';
import { runCommand } from '../app/run-command.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { serve } from './harness.ts';

const definitions = (env: Record<string, string>) =>
  findVisibleSources(env).map(({ definition }) => definition);

it.each([
  ['current-context: staging\nusers: []\n', 'staging'],
  ['current-context: "arn:aws:eks:eu:1:cluster/a"\r\n', 'arn:aws:eks:eu:1:cluster/a'],
  ['{"current-context": "kind-a", "users": []}', 'kind-a'],
  ['current-context: ""\n', undefined],
  ['# current-context: old\n', undefined],
])('reads the context of %j', (text, context) => {
  const folder = temporaryFolder();
  for (const name of ['config', 'kubectl', 'docker']) writeFileSync(join(folder, name), text);
  const KUBECONFIG = [join(folder, 'absent'), join(folder, 'config')].join(delimiter);
  expect(parseSources(definitions({ PATH: folder, KUBECONFIG }), {})).toMatchObject([
    ...(context
      ? [{ kind: 'kubernetes', address: context, options: { kubectl: join(folder, 'kubectl') } }]
      : []),
    { kind: 'docker', options: { docker: join(folder, 'docker') } },
  ]);
  expect(definitions({ KUBECONFIG })).toEqual([]);
});

it.each([
  ['http://localhost:3100', 'loki=loki:http://localhost:3100'],
  ['https://user:hunter2@logs.example.com', 'loki=loki'],
  ['https://logs.example.com/?key=hunter2', 'loki=loki'],
  ['https://logs.example.com/9f8e7d6c5b4a', 'loki=loki'],
])('defines a source for %s', (LOKI_ADDR, definition) => {
  expect(definitions({ LOKI_ADDR })).toEqual([definition]);
});

it('lets doctor print a source without its token or a request, unless it is configured', async () => {
  const server = await serve(() => [{ uid: 'a', name: 'Logs', type: 'loki' }]);
  const env = { GRAFANA_URL: server.url, GRAFANA_TOKEN: 'hunter2hunter2' };
  const { stdout } = await runCommand(['doctor'], { env });
  expect(stdout).toContain(`grafana=grafana:${server.url} (from GRAFANA_URL`);
  expect(stdout).toContain('GRAFANA_TOKEN');
  expect(stdout).not.toContain('hunter2');
  expect(server.requests).toEqual([]);
  const configured = await runCommand(['doctor', '--source', 'g=grafana'], { env });
  expect(configured.stdout).not.toContain('from GRAFANA_URL');
  await server.close();
});
