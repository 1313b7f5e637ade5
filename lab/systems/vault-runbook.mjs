// HashiCorp Vault: the incidents of its own runbook.
import { TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { planned, stopGently } from '../faults.mjs';
import { run, signal } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as vault } from './vault.mjs';

const STANDBYS = ['vault2', 'vault3'];
const program = () => `${installFromConda('vault')}/bin/vault`;
const command = (lab, text, name = 'vault1') =>
  run(lab.host(name), [program(), ...text.split(' ')], {
    env: { VAULT_ADDR: `https://${name}:8200`, VAULT_CACERT: TLS.authority, VAULT_TOKEN: lab.token },
  });
const startCollector = (lab) =>
  lab.start(lab.host('siem'), ['socat', '-u', 'TCP-LISTEN:9090,fork,reuseaddr', '/dev/null'], { log: null });

export const system = runbookOf(vault, {
  'left-sealed': incident(
    STANDBYS,
    'quorum-loss',
    '{culprits} restarted in order one after the other, and nobody unseals them; later they are unsealed',
    {
      before: 10,
      seconds: 22,
      after: 16,
      inject: async (lab, hosts) => {
        for (const host of hosts) {
          await stopGently(host);
          lab.start(host, ['env', '-i', 'TZ=UTC', program(), 'server', '-config=/srv/vault.hcl']);
          await lab.sleep(3);
        }
      },
      heal: (lab) => STANDBYS.map((name) => command(lab, `operator unseal ${lab.unsealKey}`, name)),
    },
  ),
  'audit-collector-down': incident(
    'siem',
    'node-crash',
    'the only audit device is a socket to a collector on {culprits} (which has no log); that is killed, and no request is served; later it is started',
    {
      also: ['cascading-failure'],
      culpritsAccepted: ['siem', 'vault1'],
      before: 2,
      seconds: 22,
      after: 8,
      leadUp: async (lab) => {
        startCollector(lab);
        await lab.sleep(1);
        command(lab, `audit enable socket address=${lab.host('siem').ip}:9090 socket_type=tcp`);
        command(lab, 'audit disable file');
        await lab.sleep(10);
      },
      setUp: (lab) => lab.addHosts(['siem']),
      inject: (_lab, [host]) => signal(host, 'SIGKILL', 'socat'),
      heal: startCollector,
    },
  ),
  'healthy-leases-revoked': planned(
    '300 short-lived tokens made, which expire; tokens tidied; an engine mounted, moved and removed; a standby restarted',
    async (lab) => {
      const create = `curl -s --cacert ${TLS.authority} -H X-Vault-Token:${lab.token} -d {"ttl":"5s","policies":["default"]}`;
      run(lab.host('mail'), [...create.split(' '), 'https://vault1:8200/v1/auth/token/create?n=[1-300]']);
      for (const text of [
        'write -f auth/token/tidy',
        'secrets enable -path=old kv',
        'secrets move old older',
        'secrets disable older',
      ])
        command(lab, text);
      await stopGently(lab.host('vault3'));
      await lab.startHost(lab.host('vault3'));
    },
    { before: 10, after: 2 },
  ),
});
