// Serf: four agents that gossip, one that asks queries of all.
import { failsAgain, portTaken } from '../changes.mjs';
import { crash, cutOff, cutPair, oneWay, pause, restartEach } from '../faults.mjs';
import { lateMember, portsClosed, walledOff, wrongSecret } from '../first-start.mjs';
import { losePackets, starve } from '../grey-faults.mjs';
import { killedByProbe } from '../responses.mjs';
import { duringRestart, repeatedPauses } from '../timings.mjs';

const HOSTS = ['oak', 'elm', 'ash', 'fir'];
const OTHER_KEY = {
  what: 'the encryption key is another than its peers have',
  make: (lab) => Object.assign(lab, { restarted: true }),
};

/** The system, without scenarios, with an agent on each of `hosts`. */
export const serfOn = (hosts) => ({
  packages: ['serf'],
  version: ['serf', 'version'],
  logFormat: 'Go log: "2006/01/02 15:04:05 [LEVEL] part: message"',
  async prepare(lab) {
    await lab.addHosts(hosts, { own: ['/srv'] });
    for (const name of hosts) lab.node(name, lab.host(name));
  },
  startHost(lab, host) {
    const key =
      host.name === lab.scenario.wrongKey && lab.restarted
        ? 'WWVzVGhpc0lzQW5vdGhlcg=='
        : 'VGhpc0lzQUtleTEyMzQ1Ng==';
    lab.start(host, [
      'serf',
      'agent',
      `-node=${host.name}`,
      `-bind=${host.ip}:7946`,
      '-rpc-addr=127.0.0.1:7373',
      `-encrypt=${key}`,
      '-snapshot=/srv/snap',
      '-profile=lan',
      '-retry-interval=3s',
      '-log-level=info',
      ...hosts.filter((n) => n !== host.name).map((n) => `-retry-join=${lab.host(n).ip}`),
    ]);
  },
  async ready(lab) {
    await lab.until(
      'all joined',
      () => (lab.ask(lab.host(hosts[0]), ['serf', 'members']) ?? '').split('alive').length > hosts.length,
    );
  },
  load(lab) {
    const loop = 'for i in $(seq 1 100); do serf event deploy $i >/dev/null 2>&1; sleep 2; done';
    lab.start(lab.host(hosts[0]), ['bash', '-c', loop], { log: null });
  },
});

export const system = {
  ...serfOn(HOSTS),
  name: 'serf',
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { stop: leave }),
    'isolate-node': cutOff('elm', { seconds: 30, after: 25 }),
    'node-crash': crash('ash', { match: 'serf agent', seconds: 25 }),
    'process-pause': pause('fir', { match: 'serf agent', seconds: 20 }),
    'one-way': oneWay('elm', ['oak', 'ash', 'fir'], { also: ['network-partition'], seconds: 30 }),
    'cut-pair': cutPair('elm', 'fir', {
      also: ['network-partition'],
      culpritsAccepted: ['elm', 'fir'],
      seconds: 40,
    }),
    'wrong-key': {
      ...crash('fir', { match: 'serf agent', pattern: 'tls-auth-failure', also: ['node-crash'], seconds: 3 }),
      fault: '{culprits} restarted with another encryption key than its peers',
      wrongKey: 'fir',
      after: 30,
      heal: (lab, hosts) => {
        lab.restarted = true;
        return lab.startHost(hosts[0]);
      },
    },
    'port-taken': failsAgain('ash', portTaken(7946), { stop: leave, match: 'serf agent' }),
    'packet-loss': losePackets('ash', 65),
    'cpu-starved': starve('elm', 0.1, { also: ['latency-spike', 'membership-flapping'] }),
    'from-start-isolate': walledOff('ash'),
    'from-start-port-blocked': portsClosed('elm', [7946]),
    'from-start-wrong-password': wrongSecret('elm', OTHER_KEY, { wrongKey: 'elm' }),
    'healthy-late-member': lateMember('ash', 30),
    'pause-killed-by-probe': killedByProbe(pause('elm', { match: 'serf agent' })),
    'repeated-pauses': repeatedPauses('elm', 9, { match: 'serf agent' }),
    'crash-during-restart': duringRestart(crash('ash', { match: 'serf agent' }), ['elm', 'fir'], {
      stop: leave,
    }),
  },
};

/** An agent tells the others that it goes, and ends. */
export async function leave(lab, host) {
  lab.ask(host, ['serf', 'leave']);
  await lab.sleep(4);
}
