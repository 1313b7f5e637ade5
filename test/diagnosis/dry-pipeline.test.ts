// Services around a broker that fall silent, where no line says who waited for whom.
import { describeRule } from './describe-rule.ts';
import type { Logs } from './diagnose-logs.ts';
import { pipeline } from './pipeline.ts';
import { every, log4j, rabbitmq } from './write-log.ts';

const answered = (fromS: number, toS: number, status: number): string =>
  every(0.25, fromS, toS, `INFO 10.0.0.9 "POST /orders HTTP/1.1" ${status} 168 "-" "curl/8.5"`);
const broker = (...says: string[]): string =>
  rabbitmq('0 info Starting RabbitMQ 3.12.1 on Erlang 25.2', '0.5 info Server startup complete', ...says);

/** The requests of `shop` time out from 60 to 100. `ratesBackS`: when the service that it calls speaks again. */
function shop(ratesBackS: number | undefined, workersBackS: number, piledUp = 0): Logs {
  const worker = (step: string): string =>
    log4j(
      every(0.25, 1, 59.9, `INFO ${step}`),
      every(0.005, workersBackS, workersBackS + piledUp * 0.005, `INFO ${step}`),
      every(0.25, workersBackS, 160, `INFO ${step}`),
    );
  return {
    'shop.log': log4j(answered(1, 60, 200), answered(64, 100, 504), answered(100.5, 160, 200)),
    'rates.log': log4j(answered(1, 60, 200), answered(ratesBackS ?? 60, 160, 200)),
    'rabbit.log': broker(),
    'packer.log': worker('parcel packed'),
    'biller.log': worker('bill written'),
    'mailer.log': worker('mail went out'),
  };
}

describeRule('requests that time out while services are silent', {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'the one that answers requests speaks again first',
      pattern: 'process-pause',
      culprits: ['rates'],
      startS: 60,
      logs: shop(100, 100.6),
    },
    {
      name: 'the consumers of the only broker work off what has piled up',
      pattern: 'process-pause',
      culprits: ['rabbit'],
      startS: 60,
      logs: shop(undefined, 100, 160),
    },
  ],
  quiet: [
    { name: 'all speak again at once', logs: shop(100, 100.05) },
    { name: 'nothing has piled up', logs: shop(undefined, 100) },
  ],
});

const stuck = (closedS: number): Logs => ({
  ...pipeline({ fault: 'hangs', at: 'ledger', endS: 95 }),
  'rabbit.log': broker(`${closedS} warning client unexpectedly closed TCP connection`),
});

describeRule('a consumer whose log ends while messages pile up', {
  patterns: ['node-crash'],
  fires: [
    {
      name: 'just then the broker finds a connection closed',
      pattern: 'node-crash',
      culprits: ['ledger'],
      startS: 60,
      logs: stuck(60.2),
    },
  ],
  quiet: [
    { name: 'a connection was closed while it still wrote', logs: stuck(40) },
    { name: 'a connection is closed much later', logs: stuck(85) },
  ],
});
