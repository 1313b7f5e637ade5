// JupyterHub: the hub, its proxy, its PostgreSQL database, two machines for users' servers, and a seminar that uses them.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, cutPair, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const CODE = fileURLToPath(new URL('../services/seminar.py', import.meta.url));
const POSTGRES = '/usr/lib/postgresql/15/bin';
const AS_POSTGRES = { user: 'postgres', env: { HOME: '/srv' } };
const MACHINES = ['compute1', 'compute2'];
const TOKEN = 'seminar-of-the-winter-term';
const PROXY =
  'configurable-http-proxy --ip 0.0.0.0 --api-ip 0.0.0.0 --error-target http://hub:8081/hub/error';
const SSHD =
  '/usr/sbin/sshd -D -f /dev/null -h /srv/key -oAuthorizedKeysFile=/srv/key.pub -oStrictModes=no -oSetEnv=HOME=/srv';
/** The spawner starts servers by SSH; it takes a machine that it cannot ask to be running them still. */
const SETTINGS = `import asyncio, shlex
from jupyterhub.spawner import Spawner
from jupyterhub.utils import random_port

MACHINES = {"ada": "compute1", "ben": "compute2", "cleo": "compute1", "dev": "compute2"}
SSH = "ssh -F /dev/null -i /srv/key -oUserKnownHostsFile=/dev/null -oStrictHostKeyChecking=no -oLogLevel=ERROR -oConnectTimeout=4"

class SSHSpawner(Spawner):
    pid = 0
    async def ssh(self, command):
        ssh = await asyncio.create_subprocess_exec(*SSH.split(), MACHINES[self.user.name], command, stdin=-3, stdout=-1, stderr=-1)
        out, error = await ssh.communicate()
        if ssh.returncode == 255:
            self.log.warning("%s", error.decode().strip())
        return ssh.returncode, out
    async def start(self):
        name, self.ip, self.port = self.user.name, "0.0.0.0", random_port()
        home = f"/srv/home/{name}"
        argv = ["env", "TZ=UTC", f"HOME={home}", *(f"{k}={v}" for k, v in self.get_env().items()), *self.cmd, "--allow-root"]
        _, out = await self.ssh(f"mkdir -p {home}; cd {home}; {shlex.join(argv)} >>/srv/logs/{name}.log 2>&1 & echo $!")
        self.pid = int(out)
        return MACHINES[name], self.port
    async def poll(self):
        return 0 if not self.pid or (await self.ssh(f"kill -0 {self.pid}"))[0] == 1 else None
    async def stop(self, now=False):
        await self.ssh(f"kill {self.pid}; tail --pid={self.pid} -f /dev/null")
    def get_state(self):
        return {"pid": self.pid}
    def load_state(self, state):
        self.pid = state.get("pid", 0)

c.JupyterHub.spawner_class = SSHSpawner
c.Spawner.env_keep = ["PATH"]
c.Spawner.poll_interval = 10
c.JupyterHub.authenticator_class = "shared-password"
c.SharedPasswordAuthenticator.user_password = "winter-term"
c.Authenticator.allowed_users = set(MACHINES)
c.JupyterHub.db_url = "postgresql+psycopg2://jupyterhub:orbit@database/jupyterhub"
c.JupyterHub.hub_ip = "0.0.0.0"
c.JupyterHub.hub_connect_ip = "hub"
c.JupyterHub.cleanup_servers = False
c.JupyterHub.last_activity_interval = 15
c.JupyterHub.services = [{"name": "seminar", "api_token": "${TOKEN}"}]
c.JupyterHub.load_roles = [{"name": "seminar", "services": ["seminar"], "scopes": ["read:users", "servers", "access:servers"]}]
c.ConfigurableHTTPProxy.should_start = False
c.ConfigurableHTTPProxy.api_url = "http://proxy:8001"
`;
const FAULT = { before: 15, seconds: 30, after: 22 };
const stop = stopBy('SIGTERM', ' ');

export const system = {
  name: 'jupyterhub',
  packages: [
    ...['jupyterhub', 'jupyter_server', 'psycopg2'].map((name) => `conda-forge::${name}`),
    'postgresql-15',
    'openssh-server',
  ],
  version: ['python', '-c', 'import jupyterhub; print("jupyterhub", jupyterhub.__version__)'],
  logFormat:
    'JupyterHub and Jupyter Server: "[L date time App module:line] message", stack traces; the proxy: "time [ConfigProxy] level: message"; PostgreSQL stderr; Python logging of the seminar',
  async prepare(lab) {
    lab.usePrograms([`${install()}/bin`]);
    const names = ['database', 'proxy', ...MACHINES, 'hub', 'seminar'];
    await lab.addHosts(names, { own: ['/srv', '/run'], reaps: true });
    lab.shareNames();
    const [database, hub] = [lab.host('database'), lab.host('hub')];
    run(hub, ['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/srv/key']);
    writeFile(hub, '/srv/jupyterhub_config.py', SETTINGS);
    for (const host of lab.hosts())
      if (MACHINES.includes(host.name)) prepareMachine(lab, host);
      else lab.node(host.name, host);
    run(database, [`${POSTGRES}/initdb`, '--no-sync', '-E', 'UTF8', '-D', '/srv/pg'], AS_POSTGRES);
    writeFile(database, '/srv/pg/pg_hba.conf', 'local all all trust\nhost all all samenet scram-sha-256\n');
    const input = "CREATE USER jupyterhub PASSWORD 'orbit'\nCREATE DATABASE jupyterhub OWNER jupyterhub\n";
    run(database, [`${POSTGRES}/postgres`, '--single', '-D', '/srv/pg'], { ...AS_POSTGRES, input });
  },
  async startHost(lab, host) {
    const env = { HOME: '/srv', CONFIGPROXY_AUTH_TOKEN: host.token ?? 'between-hub-and-proxy' };
    const serve = (port, argv, options) => {
      lab.start(host, argv, options);
      return lab.until(`${host.name} listens`, () => lab.ask(host, ['ss', '-Hltn', `sport = ${port}`]), 90);
    };
    if (host.name === 'database')
      await serve(5432, [`${POSTGRES}/postgres`, '-D', '/srv/pg', '-h', '*', '-k', '/srv'], AS_POSTGRES);
    if (host.name === 'proxy') await serve(8001, PROXY.split(' '), { env });
    if (host.name === 'hub') await serve(8081, ['env', '-C', '/srv', 'jupyterhub'], { env });
    if (MACHINES.includes(host.name)) await serve(22, SSHD.split(' '), { log: null });
  },
  ready: (lab) => lab.until('the hub runs', () => logOf(lab, 'hub').includes('JupyterHub is now running')),
  async load(lab) {
    attend(lab, '400', 'ada', 'ben');
    const saved = (name) => logOf(lab, 'seminar').includes(`${name}: saved`);
    await lab.until('both have saved', () => saved('ada') && saved('ben'), 90);
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(['proxy', 'hub'], { stop, settleSeconds: 18 }), before: 15 },
    'healthy-class-begins': planned(
      'two more students start their servers, work and stop them',
      (lab) => attend(lab, '8', 'cleo', 'dev'),
      { before: 15, seconds: 28 },
    ),
    'hub-crash': crash('hub', { ...FAULT, seconds: 22 }),
    'user-server-crash': {
      ...crash('compute1', { ...FAULT, match: 'jupyterhub-singleuser', seconds: 15 }),
      fault: "kill -9 of ada's server on {culprits}; she starts it again when the hub has noticed",
      heal: () => {},
    },
    'database-pause': pause('database', FAULT),
    'machine-cut-off': cutOff('compute2', FAULT),
    'proxy-without-machine': cutPair('compute1', 'proxy', {
      ...FAULT,
      culpritsAccepted: ['compute1', 'proxy'],
    }),
    'homes-full': fillDisk('compute2', '/srv/home', FAULT),
    'wrong-proxy-token': {
      ...FAULT,
      fault: "{culprits} restarted with an API token that is not the hub's, later with the right one",
      pattern: 'tls-auth-failure',
      pick: 'proxy',
      culpritsAccepted: ['proxy', 'hub'],
      inject: (lab, [host]) => restartWith(lab, host, 'rotated-on-one-side'),
      heal: (lab, [host]) => restartWith(lab, host, undefined),
    },
  },
};

/** JupyterHub's folder, with the users' server and the PostgreSQL driver in it: they must fit its Python. */
function install() {
  const folder = installFromConda('jupyterhub');
  const more = 'install -yq --override-channels -c conda-forge jupyter_server psycopg2 -p';
  if (!readdirSync(`${folder}/conda-meta`).some((name) => name.startsWith('psycopg2-')))
    execFileSync('micromamba', [...more.split(' '), folder]);
  return folder;
}

function prepareMachine(lab, host) {
  for (const file of ['/srv/key', '/srv/key.pub'])
    writeFile(host, file, readFileSync(lab.host('hub').dir + file), 0o600);
  run(host, ['mkdir', '/run/sshd', '/srv/logs']);
  smallDisk(host, '/srv/home', '20m');
  lab.collect(host, '/srv/logs', host.name);
  lab.node(host.name, host, host.name);
}

async function restartWith(lab, host, token) {
  await stop(lab, host);
  host.token = token;
  await lab.startHost(host);
}

const attend = (lab, ...words) =>
  lab.start(lab.host('seminar'), ['python', CODE, ...words], { env: { SEMINAR_TOKEN: TOKEN } });

const logOf = (lab, name) => readFileSync(lab.logOf(lab.host(name)), 'utf8');
