// What the systems `java-services`, `go-services` and `fastapi` share: deploys with other settings, a Redis server.
import { stopGently } from '../faults.mjs';
import { PASSWORD } from './sites/site.mjs';

export const TIMES = { before: 25, seconds: 30, after: 18 };

/** Starts a host's service with the settings of its last deploy. */
export function startService(lab, host, argv) {
  const env = { DATABASE_PASSWORD: PASSWORD, RELEASE: '1.8.0', HOME: '/srv', ...host.deployed };
  lab.start(host, argv, { user: 'www-data', env, log: `${host.name}/service.log` });
}

export const startRedis = (lab, host) =>
  lab.start(host, ['redis-server', '--dir', '/srv', '--protected-mode', 'no'], {
    log: 'redis/redis-server.log',
  });

/** The picked host is deployed with the environment `deployed`, later with the old one. */
export const badDeploy = (pick, deployed, truth) => ({
  pick,
  ...TIMES,
  inject: (lab, [host]) => deploy(lab, host, deployed),
  heal: (lab, [host]) => deploy(lab, host, {}),
  ...truth,
});

export const wrongPassword = (pick, truth) =>
  badDeploy(
    pick,
    { DATABASE_PASSWORD: 'of-last-year' },
    {
      fault: '{culprits} is deployed with an old password for the database, later with the right one',
      pattern: 'tls-auth-failure',
      ...truth,
    },
  );

export async function deploy(lab, host, deployed) {
  await stopGently(host);
  host.deployed = deployed;
  await lab.startHost(host);
}
