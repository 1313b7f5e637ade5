import { requests } from '../../../../src/old-diagnosis/causes/detectors/requests.ts';
import { type CallTree, callTree } from '../../../synthetic/call-tree.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const ERRORS = { fault: { status: 503 }, nth: 2 };
const axios = (status: number): string => `AxiosError: Request failed with status code ${status}`;

/** The errors begin at `rates`, the last service of the call tree. */
const fromRates = (name: string, tree: CallTree) => ({
  name,
  logs: callTree(tree),
  pattern: 'cascading-failure',
  culprits: ['rates1', 'rates2'],
  startS: 100,
});

const work = every(0.5, 0, 300, 'INFO order # taken');

/** `shop` calls `billing`, which calls `ledger`. Both calls fail once every `stepS`. */
function chain(stepS: number, fromS: number, toS: number, ledger = work): Logs {
  const failing = (callee: string): string =>
    every(
      stepS,
      fromS,
      toS,
      `ERROR 500 Server Error: Internal Server Error for url: http://${callee}:8000/a/#`,
    );
  return {
    'shop.log': log4j(work, failing('billing')),
    'billing.log': log4j(work, failing('ledger')),
    'ledger.log': log4j(ledger),
  };
}

/** Two instances. From second 200 to 260, shop-2 answers with `status`, once every `stepS`. */
function instances(status: number, stepS = 1): Logs {
  const line = (code: number): string =>
    `info "request completed" "method":"GET","status":${code},"duration_ms":30`;
  return {
    'shop-1.log': service('shop-1')(every(1, 0, 400, line(200))),
    'shop-2.log': service('shop-2')(
      every(1, 0, 200, line(200)),
      every(stepS, 200, 260, line(status)),
      every(1, 260, 400, line(200)),
    ),
  };
}

describeDetector(requests, {
  fires: [
    fromRates('the services log request ids', ERRORS),
    fromRates('the deepest service fails fastest', { ...ERRORS, format: 'no-ids' }),
    fromRates('the other services log failed calls', { ...ERRORS, format: 'plain', errorMessage: axios }),
    fromRates('an HTTP client logs its calls', { ...ERRORS, format: 'httpx' }),
    {
      name: 'failed calls name their callees',
      logs: chain(1, 200, 240),
      pattern: 'cascading-failure',
      culprits: ['ledger'],
      startS: 200,
    },
    {
      name: 'one instance answers with server errors',
      logs: instances(500),
      pattern: 'cascading-failure',
      culprits: ['shop-2'],
      startS: 200,
    },
  ],
  quiet: [
    { name: 'all calls succeed', logs: callTree({}), healthy: true },
    { name: 'three calls fail', logs: chain(5, 200, 215) },
    { name: 'calls fail now and then throughout the logs', logs: chain(12, 5, 300) },
    { name: 'a few requests get a server error', logs: instances(500, 10) },
    { name: 'requests get client errors', logs: instances(404) },
    {
      name: 'calls fail during a planned restart of the last service',
      logs: chain(
        0.5,
        200,
        212,
        [
          every(0.5, 0, 199, 'INFO order # taken'),
          '199.5 INFO received SIGTERM, shutting down\n211 INFO starting server',
          every(0.5, 212, 300, 'INFO order # taken'),
        ].join('\n'),
      ),
    },
  ],
});
