// Kamailio: two edge proxies (dispatcher) before three registrars that share their contacts by DMQ; a hotel's phones.
import { crash, crashLoop, cutOff, cutPair, flap, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';

const REGISTRARS = ['reg1', 'reg2', 'reg3'];
const EDGES = ['edge1', 'edge2'];
const SERVER = 'kamailio';
const CONFIG = '/srv/kamailio.cfg';
const LONG = { match: SERVER, seconds: 45, after: 25 };
/** A /dev of the host's own, so that /dev/log is too. */
const OWN_DEVICES =
  'mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/random /dev/urandom /srv/dev/ && mount --bind /srv/dev /dev';

export const system = {
  name: 'kamailio',
  packages: ['kamailio', 'sipsak', 'busybox'],
  version: ['dpkg-query', '-W', 'kamailio'],
  logFormat: 'syslog: "Mon DD HH:MM:SS host facility.level program[pid]: LEVEL: module [file:line]: message"',
  async prepare(lab) {
    await lab.addHosts([...REGISTRARS, ...EDGES, 'phones'], { own: ['/srv', '/run'] });
    lab.shareNames();
    for (const host of [...REGISTRARS, ...EDGES].map((name) => lab.host(name))) {
      lab.node(host.name, host);
      run(host, ['sh', '-c', OWN_DEVICES]);
      configure(lab, host);
      lab.start(host, ['busybox', 'syslogd', '-n', '-O', '/srv/syslog'], { log: null });
      lab.collect(host, '/srv/syslog', `${host.name}.log`);
    }
    await lab.sleep(1);
  },
  startHost(lab, host) {
    if (host.name === 'phones') return;
    // What it prints before it has opened syslog goes there too, as under systemd.
    const line = `${SERVER} -DD -f ${CONFIG} 2>&1 >/dev/null | busybox logger -t ${SERVER}`;
    lab.start(host, ['bash', '-c', line], { log: null });
  },
  ready: (lab) => lab.sleep(10),
  load(lab) {
    for (const name of EDGES) {
      const register = `timeout 6 sipsak -U -H ${lab.host('phones').ip} -x 600 -s sip:room$i@${lab.host(name).ip}`;
      lab.start(
        lab.host('phones'),
        ['bash', '-c', `for i in $(seq 100 400); do ${register}; sleep 1; done`],
        { log: null },
      );
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...REGISTRARS, ...EDGES], { stop, settleSeconds: 10 }),
    'healthy-administration': planned(
      'a registrar drained and taken back, the lists reloaded',
      async (lab) => {
        const target = `1 ${uri(lab, 'reg2')}`;
        for (const command of [`set_state d ${target}`, `set_state ap ${target}`, 'reload']) {
          for (const name of EDGES) run(lab.host(name), `kamcmd dispatcher.${command}`.split(' '));
          await lab.sleep(10);
        }
      },
    ),
    'registrar-crash': crash('reg2', LONG),
    'isolate-registrar': cutOff('reg3', LONG),
    'isolate-edge': cutOff('edge2', LONG),
    'registrar-pause': pause('reg1', LONG),
    'cut-pair': cutPair('reg2', 'edge1', {
      also: ['network-partition'],
      culpritsAccepted: ['reg2', 'edge1'],
      ...LONG,
    }),
    'flapping-registrar': flap('reg1', { times: 4, downSeconds: 13, upSeconds: 12 }),
    'crash-loop': crashLoop('reg3', {
      match: SERVER,
      everySeconds: 7,
      spoil: (_lab, host) => run(host, ['sed', '-i', 's/ping_interval/ping_intervall/', CONFIG]),
      mend: configure,
    }),
  },
};

const uri = (lab, name) => `sip:${lab.host(name).ip}:5060`;
const modules = (names) =>
  names
    .split(' ')
    .map((name) => `loadmodule "${name}.so"`)
    .join('\n');

async function stop(lab, host) {
  run(host, ['sh', '-c', `kill $(pgrep -ox ${SERVER})`]);
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, SERVER).length === 0);
}

function configure(lab, host) {
  const common = `#!KAMAILIO
debug=2
log_stderror=no
children=2
disable_tcp=yes
listen=udp:${host.ip}:5060
${modules('kex tm tmx sl pv xlog textops ctl')}
modparam("tm", "fr_timer", 3000)
`;
  writeFile(host, '/srv/dispatcher.list', REGISTRARS.map((name) => `1 ${uri(lab, name)}\n`).join(''));
  writeFile(host, CONFIG, common + (EDGES.includes(host.name) ? EDGE : registrar(lab, host)));
}

const EDGE = `${modules('dispatcher')}
modparam("dispatcher", "list_file", "/srv/dispatcher.list")
modparam("dispatcher", "flags", 2)
modparam("dispatcher", "ds_ping_interval", 4)
modparam("dispatcher", "ds_probing_mode", 1)
modparam("dispatcher", "ds_probing_threshold", 2)
request_route {
  if (!ds_select_dst("1", "4")) { send_reply("404", "No destination"); exit; }
  t_on_failure("NEXT");
  t_relay();
}
failure_route[NEXT] {
  if (t_branch_timeout() && ds_next_dst()) { t_on_failure("NEXT"); t_relay(); }
}
onreply_route {
  if (is_method("REGISTER")) xlog("L_INFO", "$rm $tU: $rs $rr from $si\\n");
}
event_route[dispatcher:dst-down] { xlog("L_ERR", "Destination down: $rm $ru ($du)\\n"); }
event_route[dispatcher:dst-up] { xlog("L_ERR", "Destination up: $rm $ru\\n"); }
`;

function registrar(lab, host) {
  const peers = REGISTRARS.filter((name) => name !== host.name);
  return `${modules('usrloc registrar dmq dmq_usrloc')}
modparam("dmq", "server_address", "${uri(lab, host.name)}")
${peers.map((name) => `modparam("dmq", "notification_address", "${uri(lab, name)}")`).join('\n')}
modparam("dmq", "ping_interval", 10)
modparam("dmq_usrloc", "enable", 1)
request_route {
  if (is_method("KDMQ")) { dmq_handle_message(); exit; }
  if (is_method("REGISTER")) { save("location"); exit; }
  sl_send_reply("200", "OK");
}
`;
}
