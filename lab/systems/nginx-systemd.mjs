// nginx, by Debian's unit, before two machines that serve a library's catalogue. The logs are the journal and /var/log/nginx.

import { cutOff } from '../faults.mjs';
import {
  addMachines,
  append,
  boot,
  copyVarLog,
  journal,
  onDisk,
  operate,
  override,
  PACKAGES,
  rolling,
  signalled,
  startVisits,
  unhurried,
} from '../machines.mjs';

const APPS = ['web1', 'web2'];
const UNIT = `[Unit]
Description=Library catalogue
[Service]
User=deploy
SyslogIdentifier=catalogue
ExecStart=/usr/bin/python3 -u -m http.server --directory /srv/catalogue 8000
Restart=on-failure
RestartSec=3
[Install]
WantedBy=multi-user.target
`;
const SITE = `upstream catalogue { ${APPS.map((name) => `server ${name}:8000;`).join(' ')} }
server { listen 80; location / { proxy_pass http://catalogue; proxy_connect_timeout 2s; proxy_read_timeout 3s; } }
`;

export const system = {
  name: 'nginx-systemd',
  packages: [...PACKAGES, 'nginx', 'python3'],
  version: ['sh', '-c', 'nginx -v 2>&1'],
  logFormat: "journalctl -o short-iso of whole machines; nginx's access and error logs",
  async prepare(lab) {
    await addMachines(
      lab,
      { lb1: ['nginx'], web1: [], web2: [] },
      {
        syncing: ['web1'],
        collect: (host, save) => {
          save(`${host.name}/journal.txt`, journal(host, 'short-iso'));
          copyVarLog(host, save, 'nginx');
        },
      },
    );
    for (const host of lab.hosts()) lab.node(host.name, host, host.name);
    onDisk(
      lab.host('lb1'),
      "rm /etc/nginx/sites-enabled/default; sed -i 's/worker_processes auto/worker_processes 1/' /etc/nginx/nginx.conf",
    );
    append(lab.host('lb1'), '/etc/nginx/sites-enabled/catalogue', SITE);
    for (const host of APPS.map(lab.host)) {
      append(host, '/srv/catalogue/index.html', 'Books\n');
      append(host, '/etc/systemd/system/catalogue.service', UNIT);
      onDisk(host, 'systemctl enable catalogue');
    }
  },
  startHost: boot,
  ready: (lab) =>
    lab.until('the catalogue', () =>
      lab.ask(lab.host('bastion'), ['curl', '-sf', '--noproxy', '*', 'web2:8000']),
    ),
  load(lab) {
    startVisits(lab);
    onBastion(
      lab,
      `for i in $(seq 600); do curl --noproxy '*' -m 8 "lb1/?page=$((i % 40))" & sleep 0.5; done`,
    );
  },
  scenarios: unhurried({
    'healthy-rolling-restart': rolling(
      'systemctl restart of the application (nginx: reload)',
      [...APPS, 'lb1'],
      (lab, host) =>
        operate(lab, host, host.name === 'lb1' ? 'systemctl reload nginx' : 'systemctl restart catalogue'),
    ),
    'app-pause': signalled('web2', 'catalogue', 'STOP', {
      fault: 'SIGSTOP to the application on {culprits}, later SIGCONT',
    }),
    'isolate-app': cutOff('web2'),
    'app-crash-loop': {
      fault:
        'the application on {culprits} restarted with a module that is not there; systemd starts it every 3 s; later reverted',
      pattern: 'crash-loop',
      also: ['node-crash'],
      pick: 'web2',
      inject: (lab, [host]) => {
        override(host, 'catalogue', 'ExecStart=\nExecStart=/usr/bin/python3 -u -m catalogue.server 8000');
        return operate(lab, host, 'systemctl daemon-reload', 'systemctl restart catalogue');
      },
      heal: (lab, [host]) => operate(lab, host, 'systemctl revert catalogue', 'systemctl restart catalogue'),
    },
    'open-files-limit': {
      fault: 'clients keep 100 idle connections to nginx on {culprits}, whose unit has LimitNOFILE=64',
      pattern: 'connection-exhaustion',
      pick: 'lb1',
      setUp: (lab) => override(lab.host('lb1'), 'nginx', 'LimitNOFILE=64'),
      inject: (lab) => onBastion(lab, 'for i in $(seq 100); do exec {fd}<>/dev/tcp/lb1/80; done; sleep 30'),
      heal: () => {},
    },
  }),
};

const onBastion = (lab, script) => lab.start(lab.host('bastion'), ['bash', '-c', script], { log: null });
