import type { RuleCases } from '../describe-rule.ts';
import { every, gunicorn, phpFpm } from '../write-log.ts';

// The cases are written for this test, in the wording of the systems they name.

const GUNICORN_START =
  '0 [11] [INFO] Starting gunicorn 20.1.0\n0.1 [11] [INFO] Listening at: http://0.0.0.0:8000 (11)';
const SERVED = every(1, 1, 120, '[11] [INFO] request # served');

/** Workers that are killed and replaced, one every so many seconds. */
const timeouts = (stepS: number, fromS: number, toS: number): string =>
  [
    every(stepS, fromS, toS, (n) => `[11] [CRITICAL] WORKER TIMEOUT (pid:${12 + n})`),
    every(stepS, fromS + 0.1, toS, (n) => `[${12 + n}] [INFO] Worker exiting (pid: ${12 + n})`),
    every(stepS, fromS + 1, toS + 1, (n) => `[${13 + n}] [INFO] Booting worker with pid: ${13 + n}`),
  ].join('\n');

const slowChildren = (fromS: number): string =>
  phpFpm(
    '0 NOTICE: fpm is running, pid 11\n0.1 NOTICE: ready to handle connections',
    `${fromS + 3} WARNING: [pool www] server reached pm.max_children setting (5), consider raising it`,
    every(
      3,
      fromS,
      fromS + 30,
      `WARNING: [pool www] child #, script '/srv/index.php' (request: "GET /index.php") executing too slow (5.4 sec), logging`,
    ),
  );

export const heldWorkers: RuleCases = {
  patterns: ['latency-spike'],
  fires: [
    {
      name: 'workers of one server that time out one after the other, which is no crash loop',
      pattern: 'latency-spike',
      culprits: ['app1'],
      startS: 50,
      logs: {
        'app1.log': gunicorn(GUNICORN_START, SERVED, timeouts(6, 50, 85)),
        'app2.log': gunicorn(GUNICORN_START, SERVED),
      },
    },
    {
      name: 'slow scripts on two servers at once, which use up their children',
      pattern: 'latency-spike',
      culprits: [],
      startS: 45,
      logs: { 'app1.log': slowChildren(50), 'app2.log': slowChildren(51) },
    },
  ],
  quiet: [
    {
      name: 'one worker that times out',
      healthy: true,
      logs: { 'app1.log': gunicorn(GUNICORN_START, SERVED, timeouts(6, 50, 52)) },
    },
    {
      name: 'workers that are replaced after so many requests',
      healthy: true,
      logs: {
        'app1.log': gunicorn(
          GUNICORN_START,
          SERVED,
          timeouts(9, 30, 100).replaceAll(
            /\[11] \[CRITICAL] WORKER TIMEOUT \(pid:(\d+)\)/g,
            '[$1] [INFO] Autorestarting worker after current request.',
          ),
        ),
      },
    },
  ],
};
