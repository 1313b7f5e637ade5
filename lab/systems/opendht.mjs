// OpenDHT: five nodes of a private network, two of them with the REST proxy, through which phones publish and look up
// who is present. The nodes run with `-v`, as they log nothing without it; their output goes to syslog.
import { failsAgain, misconfigured, portTaken, startedWith } from '../changes.mjs';
import { runErrands } from '../errands.mjs';
import { crash, cutOff, flap, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { leftStopped, stopBy } from '../operations.mjs';
import { intoSyslog, startSyslog } from '../syslog.mjs';

const NODES = ['dht1', 'dht2', 'dht3', 'dht4', 'dht5'];
const PROXIES = ['dht2', 'dht3'];
const match = 'dhtnode -s';
const stop = stopBy('SIGTERM', match);

export const system = {
  name: 'opendht',
  packages: ['dhtnode', 'rsyslog', 'curl'],
  version: ['dhtnode', '--version'],
  logFormat:
    'syslog: "ISO time host dhtnode[pid]: [seconds] message", with escaped colour codes; the phones: "YYYY-MM-DD HH:MM:SS.mmm LEVEL errand: message"',
  async prepare(lab) {
    await lab.addHosts([...NODES, 'phones'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    lab.node('phones', lab.host('phones'));
    for (const host of NODES.map(lab.host)) await startSyslog(lab, host, 'RSYSLOG_FileFormat');
  },
  startHost(lab, host) {
    if (host.name === 'phones') return;
    const bootstrap = host.name === 'dht1' ? 'dht2' : 'dht1';
    const proxy = PROXIES.includes(host.name) ? ' --proxyserver 8080' : '';
    const command = `dhtnode -s -v ${host.settings ?? '-n 7'} -p 4222 -b ${bootstrap}:4222${proxy}`;
    lab.start(host, intoSyslog('dhtnode', command.split(' ')), { log: null });
  },
  async ready(lab) {
    const info = (name) => lab.ask(lab.host('phones'), ['curl', '-s', `${name}:8080/node/info`]) ?? '';
    for (const name of PROXIES) await lab.until(`peers of ${name}`, () => /"good":[1-9]/.test(info(name)));
  },
  load: (lab) => publish(lab, 'presence', 2),
  scenarios: {
    'healthy-rolling-restart': restartEach(NODES, { stop, settleSeconds: 7 }),
    'healthy-steady': planned('values are published and looked up, nothing else', () => {}, { seconds: 20 }),
    'healthy-busy': planned(
      'four times as many values on top of the usual ones',
      (lab) => publish(lab, 'call', 0.5),
      { seconds: 15 },
    ),
    'healthy-node-retired': leftStopped('dht5', { stop, seconds: 20 }),
    'proxy-crash': crash('dht3', { match, seconds: 30 }),
    'one-way': oneWay('dht2', ['dht1', 'dht3', 'dht4', 'dht5'], { also: ['network-partition'], seconds: 35 }),
    'proxy-pause': pause('dht2', { match, seconds: 35 }),
    'isolate-proxy': cutOff('dht3', { seconds: 35, after: 22 }),
    flapping: flap('dht2', { times: 3, downSeconds: 12, upSeconds: 10, after: 10 }),
    'crash-loop': failsAgain('dht3', portTaken(8080), { stop, match }),
    'wrong-network-id': misconfigured('dht4', startedWith('-n 8'), {
      stop,
      match,
      pattern: 'cluster-id-mismatch',
    }),
  },
};

/** A value is put through one proxy, and must be found through the other. */
function publish(lab, what, everySeconds) {
  const errands = [PROXIES, PROXIES.toReversed()].map(([from, to]) => {
    const at = (name) => `curl -sS --fail-with-body ${name}:8080/key/${what}-${from}-$i`;
    const get = `said=$(${at(to)}) && { [[ $said = *b25saW5l* ]] || { echo value not found; exit 1; }; }`;
    return [`${what} put at ${from}, got at ${to}`, `${at(from)} -d '{"data":"b25saW5l"}' && echo && ${get}`];
  });
  runErrands(lab, lab.host('phones'), Object.fromEntries(errands), { everySeconds });
}
