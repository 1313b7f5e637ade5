import type { RuleCases } from '../describe-rule.ts';
import { every, log4j, service } from '../write-log.ts';

// The cases are written for this test, in the wording of the systems they name.

const start = '0 info "service starting"\n0.3 info "listening"';
const served = (fromS: number, toS: number): string =>
  every(0.5, fromS, toS, 'info "request completed" "status":200,"n":#');
const prices = log4j('0 INFO prices listening', every(0.5, 1, 110, 'INFO price told'));
const gaveUp = (what: string, times: number): string =>
  every(1, 50, 50 + times, `warn "${what}" "basket":"b-#"`);

export const unansweredRequests: RuleCases = {
  patterns: ['latency-spike', 'process-pause'],
  fires: [
    {
      name: 'a caller that gives up on a service which logs no durations',
      pattern: 'latency-spike',
      culprits: ['prices'],
      first: false,
      startS: 50,
      logs: {
        'shop.log': service('shop')(
          start,
          served(1, 110),
          gaveUp('no answer from prices: request timed out', 20),
        ),
        'prices.log': prices,
      },
    },
    {
      name: 'a caller that gives up on one of two instances, which writes nothing meanwhile',
      pattern: 'process-pause',
      culprits: ['prices1'],
      startS: 50,
      logs: {
        'shop.log': service('shop')(start, served(1, 110), gaveUp('call to prices1: request timed out', 20)),
        'prices1.log': log4j('0 INFO prices listening', '105 INFO price list renewed'),
        'prices2.log': log4j('0 INFO prices listening', '105 INFO price list renewed'),
      },
    },
    {
      name: 'a caller that does not say for whom it waited',
      pattern: 'latency-spike',
      culprits: ['shop'],
      first: false,
      startS: 50,
      logs: {
        'shop.log': service('shop')(start, served(1, 110), gaveUp('no price today: request timed out', 20)),
        'prices.log': prices,
      },
    },
  ],
  quiet: [
    {
      name: 'a service that writes seldom and is not waited for',
      logs: {
        'shop.log': service('shop')(start, served(1, 110)),
        'prices.log': log4j('0 INFO prices listening', '105 INFO price list renewed'),
      },
    },
    {
      name: 'some requests that time out on a long day',
      logs: {
        'shop.log': service('shop')(
          start,
          served(1, 110),
          gaveUp('no answer from prices: request timed out', 5),
        ),
        'prices.log': prices,
      },
    },
    {
      name: 'a caller that times out all the time has short patience',
      logs: {
        'shop.log': service('shop')(
          start,
          served(1, 110),
          every(2, 12, 110, 'warn "no answer from prices: request timed out" "basket":"b-#"'),
        ),
        'prices.log': prices,
      },
    },
  ],
};
