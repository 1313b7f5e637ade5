// Consul: the incidents of its own runbook.
import { planned } from '../faults.mjs';
import { run, signal } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as consul } from './consul.mjs';

const command = (host, text, token = '') =>
  run(host, ['/srv/bin/consul', ...text.split(' ')], { env: { CONSUL_HTTP_TOKEN: token } });
const addSetting = (host, setting) => run(host, ['sed', '-i', `1a ${setting},`, '/srv/consul.json']);

/** Makes a token that may do everything, and gives it to the agent of a host. Returns its accessor. */
function giveToken(lab, host) {
  const made = command(lab.host('consul1'), 'acl token create -policy-name=global-management', lab.token);
  command(host, `acl set-agent-token default ${made.match(/SecretID:\s+(\S+)/)[1]}`, lab.token);
  return made.match(/AccessorID:\s+(\S+)/)[1];
}

export const system = runbookOf(consul, {
  'token-deleted': incident(
    'app2',
    'tls-auth-failure',
    'the ACL token that the agent of {culprits} uses is deleted; later it gets a new one',
    {
      before: 8,
      setUp: (lab) =>
        lab.hosts().map((host) => addSetting(host, '"acl": {"enabled": true, "default_policy": "allow"}')),
      leadUp: (lab, [host]) => {
        lab.token = command(lab.host('consul1'), 'acl bootstrap').match(/SecretID:\s+(\S+)/)[1];
        host.accessor = giveToken(lab, host);
        return lab.sleep(6);
      },
      inject: (lab, [host]) =>
        command(lab.host('consul1'), `acl token delete -id=${host.accessor}`, lab.token),
      heal: (lab, [host]) => giveToken(lab, host),
      after: 8,
    },
  ),
  'connections-per-client': incident(
    'app2',
    'connection-exhaustion',
    'a template renderer on {culprits} keeps 260 connections to its agent, which allows 200 from one address; later it is ended',
    {
      after: 8,
      inject: (lab, [host]) => {
        const ask = String.raw`printf 'GET /v1/kv/ferries/settings?index=999999 HTTP/1.1\r\nHost: agent\r\n\r\n'`;
        const open = `exec {fd}<>/dev/tcp/127.0.0.1/8500; ${ask} >&$fd; sleep 0.01`;
        const script = `trap '' PIPE; for i in $(seq 260); do ${open}; done; exec -a renderer sleep 60`;
        lab.start(host, ['bash', '-c', script], { log: null });
      },
      heal: (_lab, [host]) => signal(host, 'SIGKILL', 'renderer'),
    },
  ),
  'healthy-snapshot-restored': planned(
    'a drill: a snapshot saved and restored into the running cluster, then every agent reloaded',
    async (lab) => {
      command(lab.host('consul1'), 'snapshot save /srv/backup');
      command(lab.host('consul1'), 'snapshot restore /srv/backup');
      await lab.sleep(8);
      for (const host of lab.hosts()) command(host, 'reload');
    },
    { before: 14, after: 2 },
  ),
});
