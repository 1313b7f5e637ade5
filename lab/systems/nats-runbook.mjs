// NATS: the incidents of its own runbook.
import { edited } from '../changes.mjs';
import { signal } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as nats } from './nats.mjs';

const HOSTS = ['nats-a', 'nats-b', 'nats-c'];
const RIGHTS =
  'no_auth_user: shop\nauthorization { users: [{ user: shop, password: shop, permissions: { publish: { deny: [staging.new] } } }] }\n';

/** The settings of all servers are edited and reloaded, and later the old ones. */
function reloaded(pattern, fault, change, more) {
  const reload = (step) => (lab) => {
    for (const host of HOSTS.map(lab.host)) {
      change[step](lab, host);
      signal(host, 'SIGHUP');
    }
  };
  return incident('client', pattern, fault, {
    culpritsAccepted: ['client', ...HOSTS],
    inject: reload('make'),
    heal: reload('undo'),
    ...more,
  });
}

export const system = runbookOf(nats, {
  'publishing-denied': reloaded(
    'tls-auth-failure',
    'a reload of the servers takes from {culprits} the right to publish orders; later given back',
    edited('/srv/nats.conf', 'staging.new', 'orders.new'),
    { settings: RIGHTS },
  ),
  'payload-too-large': reloaded(
    'message-loss',
    'a reload of the servers sets max_payload below the size of the orders of {culprits}, which is dropped with each; later raised',
    edited('/srv/nats.conf', 'max_payload: 1MB', 'max_payload: 900'),
    { settings: 'max_payload: 1MB\n', also: ['poison-message'] },
  ),
});
