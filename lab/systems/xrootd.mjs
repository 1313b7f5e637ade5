// XRootD: two redirectors and three data servers (xrootd and cmsd on each), a beamline that stores and reads its runs.
import { runErrands } from '../errands.mjs';
import { crash, cutOff, fillDisk, flap, oneWay, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { mountFile, run, writeFile } from '../network.mjs';

const MANAGERS = ['redir1', 'redir2'];
const SERVERS = ['store1', 'store2', 'store3'];
const DAEMONS = ['xrootd', 'cmsd'];
const URL = 'root://archive/';
const LONG = { seconds: 40, after: 25 };

export const system = {
  name: 'xrootd',
  packages: ['xrootd-server', 'xrootd-client'],
  version: ['dpkg-query', '-W', 'xrootd-server'],
  logFormat:
    'XRootD: "YYMMDD HH:MM:SS thread Part: message", a file a daemon; "time LEVEL message" of the client',
  async prepare(lab) {
    await lab.addHosts([...MANAGERS, ...SERVERS, 'beamline'], { own: ['/srv'] });
    lab.shareNames();
    const names = lab.hosts().map(({ ip, name }) => `${ip} ${name}\n`);
    const aliases = MANAGERS.map((name) => `${lab.host(name).ip} archive\n`);
    mountFile(lab.host('beamline'), '/etc/hosts', [...names, ...aliases].join(''));
    mountFile(lab.host('beamline'), '/etc/host.conf', 'multi on\n');
    lab.node('beamline', lab.host('beamline'));
    for (const host of [...MANAGERS, ...SERVERS].map(lab.host)) {
      lab.node(host.name, host, host.name);
      smallDisk(host, '/srv/data', '64m');
      run(host, ['install', '-d', '-o', 'xrootd', '/srv/data/runs']);
      writeFile(host, '/srv/xrootd.cfg', settings(host));
    }
  },
  startHost(lab, host) {
    if (host.name === 'beamline') return;
    for (const daemon of DAEMONS)
      lab.start(host, [daemon, '-c', '/srv/xrootd.cfg'], {
        user: 'xrootd',
        log: `${host.name}/${daemon}.log`,
      });
  },
  async ready(lab) {
    for (const name of MANAGERS)
      await lab.until(`all servers at ${name}`, () => {
        const found = lab.ask(lab.host('beamline'), ['xrdfs', name, 'locate', '*'], { seconds: 3 });
        return found?.split('\n').length === SERVERS.length;
      });
  },
  load(lab) {
    const errands = {
      'store a run': `head -c 30000 /dev/urandom | xrdcp -s -f - ${URL}/runs/$i.dat`,
      'read the calibration': `xrdcp -s -f ${URL}/runs/calibration /dev/null`,
    };
    for (const name of SERVERS)
      run(lab.host(name), ['install', '-o', 'xrootd', '/srv/xrootd.cfg', '/srv/data/runs/calibration']);
    runErrands(lab, lab.host('beamline'), errands, { patience: 12 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...MANAGERS], { settleSeconds: 10 }),
    'healthy-calm': planned('nothing is done', () => {}, { seconds: 25 }),
    'redirector-crash': crash('redir1', { seconds: 30, after: 20 }),
    'server-crash': crash('store2', { seconds: 30, after: 20 }),
    'server-pause': pause('store1', LONG),
    'isolate-server': cutOff('store3', LONG),
    'one-way': oneWay('store2', MANAGERS, { also: ['network-partition'], ...LONG }),
    'both-redirectors-crash': crash(MANAGERS, { seconds: 25, after: 25 }),
    'disk-full': fillDisk('store1', '/srv/data', { seconds: 30 }),
    flapping: flap('store3', { times: 3, downSeconds: 18, upSeconds: 10 }),
  },
};

const settings = (host) => `all.role ${MANAGERS.includes(host.name) ? 'manager' : 'server'}
${MANAGERS.map((name) => `all.manager ${name}:1213`).join('\n')}
all.export /runs
all.adminpath /srv/admin
all.pidpath /srv/admin
oss.localroot /srv/data
cms.delay startup 5 lookup 1
cms.ping 5
cms.space recalc 5 min 4m 8m
`;
