// One machine with containers that Docker restarts: only what `docker` prints of them, fetched once while the fault lasts.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { run, writeFile } from '../network.mjs';

const SERVICES = ['gates', 'payments', 'permits'];
const TILL = readFileSync(new URL('../services/parking/till.sh', import.meta.url), 'utf8');
const IMAGE = `mkdir -p /srv/image/bin /srv/image/www && cd /srv/image && cp /bin/busybox bin &&
  for name in sh httpd sleep tail; do ln -s busybox bin/$name; done && tar -c . | /usr/bin/docker import - till`;

export const system = {
  name: 'docker-host',
  packages: ['docker.io', 'busybox-static'],
  version: ['dockerd', '--version'],
  logFormat: 'docker: logs, inspect; the services write "time LEVEL text"',
  async prepare(lab) {
    await lab.addHosts(['dock'], { own: ['/srv', '/run', '/opt'] });
    for (const name of SERVICES) lab.node(name, lab.host('dock'));
    writeFile(
      lab.host('dock'),
      '/srv/daemon.json',
      '{"storage-driver": "vfs", "data-root": "/srv/docker"}\n',
    );
  },
  async startHost(lab, host) {
    const options = [
      '--config-file=/srv/daemon.json',
      '--bridge=none',
      '--iptables=false',
      '--ip6tables=false',
    ];
    lab.start(host, ['dockerd', ...options], { log: null });
    await lab.until('Docker', () => lab.ask(host, ['/usr/bin/docker', 'info']));
    run(host, ['sh', '-c', IMAGE]);
    for (const name of SERVICES) start(lab, name);
  },
  scenarios: {
    'healthy-restart': fetchedAfter('a planned restart of {culprits}', 'gates', { pattern: 'none' }, (lab) =>
      docker(lab, 'restart', 'gates'),
    ),
    'memory-limit': fetchedAfter(
      '{culprits} makes a report that does not fit into its memory limit, and is not restarted',
      'payments',
      { pattern: 'memory-exhaustion', also: ['node-crash'] },
      (lab) => {
        docker(lab, 'update', '--restart=no', 'payments');
        docker(lab, 'exec', 'payments', 'busybox', 'touch', '/report');
      },
    ),
    'memory-loop': fetchedAfter(
      '{culprits} makes a report that does not fit into its memory limit, after each start',
      'permits',
      { pattern: 'memory-exhaustion', also: ['crash-loop'] },
      (lab) => docker(lab, 'exec', 'permits', 'busybox', 'touch', '/report'),
    ),
    'wrong-port': fetchedAfter(
      '{culprits} made anew with a port that is none',
      'gates',
      { pattern: 'crash-loop' },
      (lab) => {
        docker(lab, 'rm', '--force', 'gates');
        start(lab, 'gates', '--env=PORT=http');
      },
    ),
  },
};

const docker = (lab, ...words) => run(lab.host('dock'), ['/usr/bin/docker', ...words]);

function start(lab, name, ...options) {
  const limits = ['--restart=always', '--network=none', '--memory=32m', '--memory-swap=32m'];
  docker(
    lab,
    'run',
    '--detach',
    `--name=${name}`,
    ...limits,
    ...options,
    'till',
    'sh',
    '-c',
    TILL,
    'till',
    name,
  );
}

function fetchedAfter(fault, service, truth, inject) {
  const times = { before: 30, seconds: 25, after: 0 };
  return {
    fault: fault.replace('{culprits}', service),
    pick: 'dock',
    culprits: [service],
    ...times,
    ...truth,
    inject,
    heal: fetch,
  };
}

function fetch(lab) {
  const save = (name, text) => writeFileSync(join(dirname(lab.logOf(lab.host('dock'))), name), text);
  for (const name of SERVICES)
    save(`${name}.log`, run(lab.host('dock'), ['sh', '-c', `/usr/bin/docker logs ${name} 2>&1`]));
  save('inspect.json', docker(lab, 'inspect', ...SERVICES));
}
