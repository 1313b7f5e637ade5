// Syncthing: four offices of land surveyors that share a folder; two of them save drawings into it.
import { fileURLToPath } from 'node:url';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const OFFICES = ['ghent', 'liege', 'namur', 'bruges'];
const APPLICATION = fileURLToPath(new URL('../services/surveys.py', import.meta.url));
const FOLDER = '/srv/disk/drawings';
const match = 'syncthing';
const env = { HOME: '/srv' };
// A silent peer is given up after five minutes, looked at every two and a half; that cannot be set.
// Record these with `--seconds 450`, which also lifts the limit of a run.
const LONG = { seconds: 450, after: 30 };

/** The device id of each office. */
const ids = {};

export const system = {
  name: 'syncthing',
  packages: ['syncthing', 'python3'],
  version: ['syncthing', '--version'],
  logFormat: 'Syncthing: "[DEVICE] YYYY/MM/DD HH:MM:SS LEVEL: message"; Python logging',
  async prepare(lab) {
    await lab.addHosts(OFFICES, { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      smallDisk(host, '/srv/disk', '64m');
      run(host, ['mkdir', '-p', `${FOLDER}/.stfolder`]);
      ids[host.name] = makeIdentity(host);
    }
    for (const host of lab.hosts()) configure(host);
  },
  startHost(lab, host) {
    lab.start(
      host,
      ['syncthing', 'serve', '--home=/srv/home', '--no-browser', '--no-restart', '--logflags=3'],
      { env },
    );
  },
  async ready(lab) {
    shell(lab.host('ghent'), `echo 0 > ${FOLDER}/rates.csv`);
    for (const host of lab.hosts())
      await lab.until(`a file on ${host.name}`, () => lab.ask(host, ['cat', `${FOLDER}/rates.csv`]), 80);
  },
  load(lab) {
    for (const name of ['ghent', 'liege']) {
      lab.node(`surveys-${name}`, lab.host(name));
      lab.start(lab.host(name), ['python3', APPLICATION, FOLDER], { log: `surveys-${name}.log` });
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(OFFICES, { stop, settleSeconds: 12 }),
    'healthy-import': planned(
      '200 old drawings imported while bruges has put the folder on hold',
      async (lab) => {
        hold(lab.host('bruges'), true);
        shell(
          lab.host('namur'),
          `for i in $(seq 200); do head -c 20000 /dev/urandom > ${FOLDER}/old-$i; done`,
        );
        await lab.sleep(15);
        hold(lab.host('bruges'), false);
      },
    ),
    'node-crash': crash('namur', { seconds: 40, after: 22 }),
    'isolate-node': cutOff('liege', LONG),
    'node-pause': pause('bruges', LONG),
    'disk-full': fillDisk('bruges', '/srv/disk', { seconds: 35 }),
    'crash-loop': crashLoop('liege', {
      match,
      spoil: (_lab, host) => shell(host, 'truncate -s 500 /srv/home/config.xml'),
      mend: (_lab, host) => configure(host),
      after: 22,
    }),
    'other-certificate': {
      fault:
        '{culprits} restarted with a new certificate that the others do not know, later with its old one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'namur',
      seconds: 35,
      after: 22,
      async inject(lab, [host]) {
        await stop(lab, host);
        shell(host, 'mv /srv/home /srv/kept');
        configure(host, { ...ids, [host.name]: makeIdentity(host) });
        lab.startHost(host);
      },
      async heal(lab, [host]) {
        await stop(lab, host);
        shell(host, 'rm -r /srv/home && mv /srv/kept /srv/home');
        lab.startHost(host);
      },
    },
  },
};

const shell = (host, command) => run(host, ['sh', '-c', command], { env });

const hold = (host, paused) =>
  shell(host, `syncthing cli --home=/srv/home config folders drawings paused set ${paused}`);

/** Makes a key and a certificate; returns their device id. */
function makeIdentity(host) {
  shell(host, 'syncthing generate --home=/srv/home --no-default-folder');
  return shell(host, 'syncthing serve --home=/srv/home --device-id').trim();
}

async function stop(lab, host) {
  signal(host, 'SIGTERM', match);
  await lab.until(`the end of Syncthing on ${host.name}`, () => pidsOn(host, match).length === 0);
}

function configure(host, known = ids) {
  const device = (name) =>
    `<device id="${known[name]}" name="${name}"><address>tcp://${name}:22000</address></device>`;
  const off = ['globalAnnounce', 'localAnnounce', 'relays', 'nat', 'crashReporting'];
  writeFile(
    host,
    '/srv/home/config.xml',
    `<configuration version="36">
<folder id="drawings" label="Drawings" path="${FOLDER}" rescanIntervalS="60" fsWatcherEnabled="true" fsWatcherDelayS="2">
<minDiskFree unit="%">1</minDiskFree>
${OFFICES.map((name) => `<device id="${known[name]}"/>`).join('\n')}
</folder>
${OFFICES.map(device).join('\n')}
<gui enabled="true"><address>127.0.0.1:8384</address><apikey>lab</apikey></gui>
<options>
<listenAddress>tcp://0.0.0.0:22000</listenAddress>
<reconnectionIntervalS>10</reconnectionIntervalS>
<urAccepted>-1</urAccepted>
<setLowPriority>false</setLowPriority>
${off.map((name) => `<${name}Enabled>false</${name}Enabled>`).join('\n')}
</options>
</configuration>
`,
  );
}
