// Prometheus with past samples. It scrapes only itself, which gives it the types of its own metrics.
import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { debianEnv, fromDebian } from './install.ts';
import { freePort, serverFolder, startServer } from './process.ts';

/** @param samples OpenMetrics lines, with times in seconds and in order within each series */
export async function startPrometheus(samples: string[], flags: string[] = []) {
  const root = fromDebian(['prometheus']);
  const folder = serverFolder('prometheus');
  const address = `127.0.0.1:${await freePort()}`;
  const env = debianEnv(root);
  const scrape = { job_name: 'self', scrape_interval: '1s', static_configs: [{ targets: [address] }] };
  writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify({ scrape_configs: [scrape] }));
  writeFileSync(join(folder, 'samples.txt'), `${samples.join('\n')}\n# EOF\n`);
  const backfill = ['tsdb', 'create-blocks-from', 'openmetrics', 'samples.txt', 'data'];
  execFileSync(join(root, 'usr/bin/promtool'), backfill, { cwd: folder, env, stdio: 'pipe' });
  const url = `http://${address}`;
  const server = await startServer({
    program: join(root, 'usr/bin/prometheus'),
    args: [
      '--config.file=prometheus.yml',
      '--storage.tsdb.path=data',
      '--storage.tsdb.retention.time=100y',
      `--web.listen-address=${address}`,
      ...flags,
    ],
    env,
    folder,
    ready: `${url}/-/ready`,
  });
  return {
    url,
    async kill() {
      await server.kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
