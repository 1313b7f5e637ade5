// MinIO as another team runs it: six servers with two drives each, by full names and over TLS, with JSON logs;
// cameras store their clips in a bucket with versions.
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, limit, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { forgetNames, recallNames } from '../names.mjs';
import { run, signal } from '../network.mjs';
import { terminate } from '../operations.mjs';

const nameOf = (number) => `obj-0${number}.dc2.heron.internal`;
const HOSTS = [1, 2, 3, 4, 5, 6].map(nameOf);
const DRIVES = ['/srv/drive1', '/srv/drive2'];
const ACCOUNT = { MINIO_ROOT_USER: 'storage-admin', MINIO_ROOT_PASSWORD: 'gates-and-fences' };
const CURL = `curl -sf -m 4 --cacert ${TLS.authority} --aws-sigv4 aws:amz:eu-dc2:s3 -H x-amz-content-sha256:UNSIGNED-PAYLOAD -u ${Object.values(ACCOUNT).join(':')}`;
const CAMERAS = `head -c 1500000 /dev/urandom > /srv/clip; for i in $(seq 100); do for server in ${HOSTS.join(' ')}; do
  ${CURL} -T /srv/clip https://$server/clips/$server/$i.mp4
  ${CURL} -o /dev/null https://$server/clips/${HOSTS[0]}/$i.mp4
  sleep 0.7
done; done`;
const TIMES = { before: 20, seconds: 35, after: 20 };

export const system = {
  name: 'minio-b',
  packages: ['conda-forge::minio-server', 'curl', 'openssl'],
  version: ['minio', '--version'],
  logFormat: 'JSON (minio server --json) with "level", "time", and "message" or "error"',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('minio-server')}/bin`]);
    await lab.addHosts([...HOSTS, 'cameras'], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      for (const drive of DRIVES) smallDisk(host, drive, '600m');
      run(host, ['install', '-D', TLS.authority, '/srv/certs/CAs/ca.crt']);
      run(host, ['cp', TLS.key, '/srv/certs/private.key']);
      run(host, ['cp', TLS.own, '/srv/certs/public.crt']);
    }
  },
  startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    const options = ['--json', '--certs-dir=/srv/certs', '--address=:443'];
    const env = { ...ACCOUNT, MINIO_SITE_REGION: 'eu-dc2', MINIO_BROWSER: 'off', MINIO_UPDATE: 'off' };
    lab.start(host, ['minio', 'server', ...options, `https://${nameOf('{1...6}')}/srv/drive{1...2}`], {
      env,
    });
  },
  async ready(lab) {
    for (const name of HOSTS) await lab.until(name, () => s3(lab, name, 'minio/health/cluster') === '', 90);
    await lab.until('a bucket', () => s3(lab, HOSTS[0], 'clips', '-X', 'PUT') === '');
    const versions = '<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>';
    s3(lab, HOSTS[0], 'clips?versioning=', '-X', 'PUT', '-d', versions);
  },
  load: (lab) => lab.start(lab.host('cameras'), ['sh', '-c', CAMERAS], { log: null }),
  scenarios: {
    'healthy-rolling-restart': restartEach([HOSTS[5], HOSTS[1]], { stop: terminate, settleSeconds: 20 }),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-server': cutOff(HOSTS[4], { ...TIMES, seconds: 45 }),
    'server-crash': crash(HOSTS[2], TIMES),
    'server-pause': pause(HOSTS[1], { ...TIMES, seconds: 45 }),
    'half-lost': crash(HOSTS.slice(3), { ...TIMES, pattern: 'quorum-loss', also: ['node-crash'] }),
    'drive-full': fillDisk(HOSTS[3], DRIVES[1], TIMES),
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with a certificate that has expired, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: HOSTS[5],
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'names-unknown': {
      ...TIMES,
      fault: '{culprits} cannot resolve the names of the other servers and is restarted; later it can again',
      pattern: 'dns-failure',
      pick: HOSTS[1],
      inject: (lab, [host]) => {
        forgetNames(host);
        return restartWith(lab, host, TLS.own);
      },
      heal: (_lab, [host]) => recallNames(host),
    },
    'file-limit': {
      ...TIMES,
      fault: 'a program leaks connections to {culprits}, which may have 100 files open; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: HOSTS[2],
      inject: (lab, [host]) => {
        limit(host, 'nofile', 100);
        const leak = `for i in $(seq 200); do exec {leak}<>/dev/tcp/${host.name}/443; sleep 0.05; done; sleep 60`;
        lab.start(lab.host('cameras'), ['bash', '-c', leak], { log: null });
      },
      heal: (lab) => {
        for (const match of ['leak', 'sleep 60']) signal(lab.host('cameras'), 'SIGKILL', match);
      },
    },
  },
};

/** A server's answer; undefined when it refuses. */
const s3 = (lab, name, path, ...more) =>
  lab.ask(lab.host('cameras'), [...CURL.split(' '), ...more, `https://${name}/${path}`]);

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  run(host, ['cp', certificate, '/srv/certs/public.crt']);
  lab.startHost(host);
}
