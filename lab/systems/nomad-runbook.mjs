// HashiCorp Nomad: the incidents of its own runbook.
import { misconfigured } from '../changes.mjs';
import { run } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { runbookOf } from '../runbook.mjs';
import { system as nomad } from './nomad.mjs';

const AGENT = {
  stop: stopBy('SIGTERM', 'nomad agent'),
  match: 'nomad agent',
  before: 8,
  seconds: 28,
  after: 8,
};
const SECRET = '/srv/nomad/client/secret-id';

export const system = runbookOf(nomad, {
  'node-secret-lost': misconfigured(
    'worker2',
    {
      what: 'it keeps its node id but has lost the secret that goes with it',
      make: (_lab, host) => run(host, ['mv', SECRET, '/srv/secret-id']),
      undo: (_lab, host) => run(host, ['mv', '/srv/secret-id', SECRET]),
    },
    { ...AGENT, pattern: 'tls-auth-failure', also: ['duplicate-node-id'] },
  ),
});
