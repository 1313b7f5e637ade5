// Pacemaker on Corosync: three nodes that run a service on one of them.
import { edited, misconfigured } from '../changes.mjs';
import { crash, cutOff, cutPair, oneWay, pause, restartEach } from '../faults.mjs';
import { absent, lateMember, majorityAbsent, walledOff } from '../first-start.mjs';
import { losePackets, reboot } from '../grey-faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { churn } from '../rare-faults.mjs';
import { killedByProbe } from '../responses.mjs';
import { allFrozen, repeatedPauses, successorCrash } from '../timings.mjs';

const HOSTS = ['pcmk1', 'pcmk2', 'pcmk3'];

export const system = {
  name: 'pacemaker',
  packages: ['corosync', 'pacemaker', 'pacemaker-cli-utils'],
  version: ['pacemakerd', '--version'],
  logFormat: 'Corosync and Pacemaker: "Mon DD HH:MM:SS host process [pid] (function) level: message"',
  async prepare(lab) {
    await lab.addHosts(HOSTS, {
      own: ['/srv', '/dev/shm', '/var/lib/corosync', '/run', '/var/log/pacemaker'],
      copied: ['/etc/corosync', '/var/lib/pacemaker'],
    });
    for (const name of HOSTS) {
      const host = lab.host(name);
      lab.node(name, host, `${name}/pacemaker.log`);
      lab.collect(host, '/srv/corosync.log', `${name}/corosync.log`);
      lab.collect(host, '/srv/pacemaker.log', `${name}/pacemaker.log`);
      run(host, ['mkdir', '-p', '/run/pacemaker']);
      run(host, ['chown', '-R', 'hacluster:haclient', '/var/lib/pacemaker', '/run/pacemaker']);
      writeFile(host, '/etc/corosync/corosync.conf', configuration(lab));
    }
    lab.shareNames();
  },
  async startHost(lab, host) {
    lab.start(host, ['corosync', '-f'], { log: null });
    await lab.sleep(2);
    lab.start(host, ['pacemakerd', '-f'], {
      log: null,
      env: { PCMK_logfile: '/srv/pacemaker.log', PCMK_logfacility: 'none' },
    });
  },
  async ready(lab) {
    const host = lab.host('pcmk1');
    await lab.until(
      'all online',
      () => /Online: \[[^\]]*pcmk1[^\]]*pcmk2[^\]]*pcmk3/.test(lab.ask(host, ['crm_mon', '-1']) ?? ''),
      70,
    );
    run(host, ['crm_attribute', '--name', 'stonith-enabled', '--update', 'false']);
    run(host, ['cibadmin', '--create', '--scope', 'resources', '--xml-text', SERVICE]);
    await lab.sleep(5);
  },
  load() {},
  scenarios: {
    'healthy-rolling-restart': restartEach(['pcmk2', 'pcmk3'], { settleSeconds: 12, stop }),
    'isolate-node': cutOff('pcmk2', { seconds: 30, after: 25 }),
    'node-crash': crash('pcmk3', { seconds: 25, after: 25 }),
    'process-pause': pause('pcmk2', { match: 'corosync', seconds: 20, after: 25 }),
    'one-way': oneWay('pcmk3', ['pcmk1', 'pcmk2'], { also: ['network-partition'], seconds: 30 }),
    'cut-pair': cutPair('pcmk2', 'pcmk3', {
      also: ['network-partition'],
      culpritsAccepted: ['pcmk2', 'pcmk3'],
      seconds: 30,
    }),
    'quorum-loss': {
      ...crash(['pcmk2', 'pcmk3'], { also: ['node-crash'], seconds: 25, after: 25 }),
      pattern: 'quorum-loss',
    },
    'packet-loss': losePackets('pcmk2', 55),
    'machine-rebooted': reboot('pcmk1'),
    'from-start-isolate': walledOff('pcmk3', { patience: 35 }),
    'from-start-absent': absent('pcmk2', { patience: 35 }),
    'from-start-alone': majorityAbsent(['pcmk2', 'pcmk3'], { patience: 35 }),
    'healthy-late-member': lateMember('pcmk3', 30, { patience: 60 }),
    'pause-killed-by-probe': killedByProbe(pause('pcmk3', { match: 'corosync' })),
    'quorum-ignored': cutOff('pcmk1', {
      fault:
        'no-quorum-policy is ignore and there is no fencing; {culprits}, which runs the service, is cut off: it runs on both sides; later the link is back',
      pattern: 'split-brain',
      also: ['network-partition'],
      seconds: 28,
      after: 22,
      leadUp: (lab, [host]) => {
        run(host, ['crm_attribute', '--name', 'no-quorum-policy', '--update', 'ignore']);
        return lab.sleep(5);
      },
    }),
    'controller-churn': churn(controller, 'cut off', {
      awaySeconds: 10,
      backSeconds: 8,
      also: ['network-partition', 'membership-flapping'],
    }),
    'other-transport': misconfigured(
      'pcmk3',
      edited('/etc/corosync/corosync.conf', 'transport: udpu', 'transport: knet'),
      { pattern: 'version-skew', also: ['network-partition'], stop, after: 20 },
    ),
    'successor-crash': successorCrash(controller, { seconds: 15, after: 25 }),
    'all-frozen': allFrozen(HOSTS, { after: 22 }),
    'repeated-pauses': repeatedPauses('pcmk3', 11, { match: 'corosync' }),
  },
};

/** As `systemctl stop` does it: Pacemaker first. */
async function stop(lab, host) {
  signal(host, 'SIGTERM', 'pacemakerd');
  await lab.sleep(5);
  signal(host, 'SIGTERM', 'corosync');
  await lab.sleep(2);
}

function configuration(lab) {
  const nodes = HOSTS.map(
    (name, i) =>
      `  node {\n    ring0_addr: ${lab.host(name).ip}\n    name: ${name}\n    nodeid: ${i + 1}\n  }`,
  );
  return `totem {
  version: 2
  cluster_name: shop
  transport: udpu
}
nodelist {
${nodes.join('\n')}
}
quorum {
  provider: corosync_votequorum
}
logging {
  to_logfile: yes
  logfile: /srv/corosync.log
  to_syslog: no
  timestamp: on
}
`;
}

const SERVICE =
  '<primitive id="shop" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="shop-monitor" name="monitor" interval="10s"/></operations></primitive>';

/** The designated controller, as the first node knows it. */
function controller(lab) {
  return lab.ask(lab.host('pcmk1'), ['crm_mon', '-1'])?.match(/Current DC: (pcmk\d)/)?.[1];
}
