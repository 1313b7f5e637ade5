// Litestream: three offices whose SQLite databases are replicated to an S3 store (MinIO), and a standby that restores them.
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const CODE = fileURLToPath(new URL('../services/allotments.py', import.meta.url));
const OFFICES = ['rents', 'water', 'tools'];
const SECRET = 'runner-beans';
const MINIO = {
  MINIO_ROOT_USER: 'allotments',
  MINIO_ROOT_PASSWORD: SECRET,
  MINIO_UPDATE: 'off',
  HOME: '/srv',
};
/** As a timer would: each database is restored in turn, and takes the place of the last copy. */
const RESTORE = `say() { echo "$(date -u +%FT%T.%3NZ) restore.sh: $*"; }
for round in $(seq 100); do for name in ${OFFICES.join(' ')}; do
  rm -f /srv/next.db*
  if out=$(timeout 15 litestream restore -config /srv/litestream.yml -integrity-check quick -o /srv/next.db /srv/data/$name.db 2>&1)
  then mv /srv/next.db /srv/$name.db; say "restored $name, $(sqlite3 /srv/$name.db 'SELECT count(*) FROM entries') entries"
  else say "restore of $name exited with status $?\${out:+: $out}"; fi
  sleep 2
done; done`;
/** Litestream refuses to work with a bundle of certificates that the machine may name. */
const PLAIN = { env: { AWS_CA_BUNDLE: undefined } };
const FAULT = { seconds: 28, after: 40 };
/** The S3 client tries again for minutes before Litestream logs anything. */
const PAST_RETRIES = { seconds: 170, after: 50 };
const stop = stopBy('SIGTERM', 'litestream replicate');

export const system = {
  name: 'litestream',
  packages: ['conda-forge::litestream', 'conda-forge::minio-server', 'sqlite3', 'python3', 'curl'],
  version: ['sh', '-c', 'echo litestream $(litestream version)'],
  logFormat:
    'Litestream: logfmt (time, level, msg), with the Python logging of the application that it runs; MinIO console; a restore script: "time restore.sh: message"',
  async prepare(lab) {
    lab.usePrograms(['litestream', 'minio-server'].map((name) => `${installFromConda(name)}/bin`));
    await lab.addHosts(['store', ...OFFICES, 'standby'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      smallDisk(host, '/srv/data', '200m');
      if (host.name === 'store') run(host, ['mkdir', '/srv/data/replicas']);
      else configure(host);
    }
  },
  async startHost(lab, host) {
    if (host.name === 'store') {
      lab.start(host, ['minio', 'server', '/srv/data'], { env: MINIO });
      const health = 'http://store:9000/minio/health/cluster';
      await lab.until('MinIO answers', () => lab.ask(host, ['curl', '-sfI', '--noproxy', '*', health]));
    }
    if (!OFFICES.includes(host.name)) return;
    const application = `python3 ${CODE} /srv/data/${host.name}.db`;
    lab.start(
      host,
      ['litestream', 'replicate', '-config', '/srv/litestream.yml', '-exec', application],
      PLAIN,
    );
  },
  ready: (lab) =>
    lab.until('each has a replica', () =>
      OFFICES.every((name) =>
        lab.ask(lab.host('store'), ['find', `/srv/data/replicas/${name}`, '-name', '*.ltx']),
      ),
    ),
  load: (lab) => lab.start(lab.host('standby'), ['bash', '-c', RESTORE], PLAIN),
  scenarios: {
    'healthy-rolling-restart': restartEach(OFFICES, { stop, settleSeconds: 7 }),
    'healthy-import': planned(
      'water imports 20000 entries and vacuums its database',
      (lab) => lab.start(lab.host('water'), ['python3', CODE, '/srv/data/water.db', '20000']),
      { seconds: 25 },
    ),
    'store-crash': crash('store', PAST_RETRIES),
    'store-pause': pause('store', { seconds: 50, after: 20 }),
    'store-cut-off': cutOff('store', PAST_RETRIES),
    'office-crash': crash('tools', FAULT),
    'store-disk-full': fillDisk('store', '/srv/data', FAULT),
    'office-disk-full': fillDisk('rents', '/srv/data', FAULT),
    'wrong-key': {
      ...FAULT,
      fault: '{culprits} restarted with a secret key that the store does not take, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'water',
      inject: (lab, [host]) => restartWith(lab, host, 'broad-beans'),
      heal: (lab, [host]) => restartWith(lab, host, SECRET),
    },
    'crash-loop': crashLoop('rents', {
      fault:
        'kill -9 on {culprits}, a duration in its configuration mistyped, started 5 times in vain, later mended',
      spoil: (_lab, host) =>
        run(host, ['sed', '-i', '1i snapshot: {interval: 1 hour}', '/srv/litestream.yml']),
      mend: (_lab, host) => configure(host),
    }),
  },
};

/** Writes a host's configuration: an office's own database, or all of them on the standby. */
function configure(host, secret = SECRET) {
  const entry = (name) => `  - path: /srv/data/${name}.db
    replica:
      type: s3
      endpoint: http://store:9000
      region: us-east-1
      bucket: replicas
      path: ${name}
      access-key-id: allotments
      secret-access-key: ${secret}
`;
  const names = OFFICES.includes(host.name) ? [host.name] : OFFICES;
  writeFile(host, '/srv/litestream.yml', `dbs:\n${names.map(entry).join('')}`);
}

async function restartWith(lab, host, secret) {
  await stop(lab, host);
  configure(host, secret);
  await lab.startHost(host);
}
