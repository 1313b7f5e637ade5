import { delivery } from '../../../../src/old-diagnosis/causes/detectors/delivery.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { app } from '../../../synthetic/routine-logs.ts';
import { every, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const START = '0 info "service starting"\n0.3 info "listening"';
const EVENTS = Array.from({ length: 196 }, (_, i) => i + 1);
/** The events that are published from second 50 to second 74. */
const isAffected = (n: number): boolean => n > 96 && n < 146;

/** A line for each event, two a second. `delayS` gives the time since it was published, or undefined to leave it out. */
function events(text: (n: number) => string, delayS: (n: number) => number | undefined): string {
  return EVENTS.flatMap((n) => {
    const delay = delayS(n);
    return delay === undefined ? [] : `${(1.5 + n / 2 + delay).toFixed(3)} info ${text(n)}`;
  }).join('\n');
}

const withSequence = (n: number): string => `"eventId":"e-${n}","seq":${n}`;
const withRandomId = (n: number): string =>
  `"eventId":"ev_${((n * 2_654_435_761) % 2 ** 31).toString(16)}7a"`;

/** A shop publishes events and a mailer handles them. */
function shopAndMailer(delayS: (n: number) => number | undefined, fields = withSequence): Logs {
  return {
    'shop.log': service('shop')(
      START,
      events(
        (n) => `"event published" ${fields(n)}`,
        () => 0,
      ),
    ),
    'mailer.log': service('mailer')(
      START,
      every(1, 1, 110, 'info "tick"'),
      events((n) => `"mail sent" ${fields(n)}`, delayS),
    ),
  };
}

const mailed = (fromS: number, toS: number, id: (n: number) => number): string =>
  every(0.5, fromS, toS, (n) => `info "mail sent" "eventId":"e-${id(n)}"`);
const worker = (...lines: string[]): Logs => ({
  'worker.log': app('worker', ...lines),
  'shop.log': app('shop'),
});
const shuffled = (n: number): number => (isAffected(n) ? 0.1 + ((n * 7) % 5) * 0.9 : 0.02);

describeDetector(delivery, {
  fires: [
    {
      name: 'events are handled three times each',
      pattern: 'message-duplication',
      culprits: ['mailer'],
      startS: 40,
      logs: {
        'mailer.log': service('mailer')(
          START,
          mailed(2, 40, (n) => n),
          mailed(40, 60, (n) => 80 + Math.floor(n / 3)),
          mailed(60, 100, (n) => 120 + n),
        ),
        'shop.log': app('shop'),
      },
    },
    {
      name: 'a consumer reports redeliveries',
      pattern: 'message-duplication',
      startS: 50,
      logs: worker(every(1, 50, 75, 'warn "redelivery of a message, ack timeout" "queue":"mail"')),
    },
    {
      name: 'sequence numbers that the sender logged never arrive',
      pattern: 'message-loss',
      culprits: ['mailer'],
      startS: 50,
      logs: shopAndMailer((n) => (isAffected(n) && n % 3 === 0 ? undefined : 0.02)),
    },
    {
      name: 'IDs that the sender logged never arrive',
      pattern: 'message-loss',
      culprits: ['mailer'],
      startS: 50,
      logs: shopAndMailer((n) => (isAffected(n) && n % 3 === 0 ? undefined : 0.02), withRandomId),
    },
    {
      name: 'a consumer reports missing messages',
      pattern: 'message-loss',
      startS: 50,
      logs: worker(every(2, 50, 80, 'error "messages missing" "queue":"mail"')),
    },
    {
      name: 'a consumer finds its log truncated',
      pattern: 'message-loss',
      startS: 50,
      logs: worker('50 warn "Fetch offset 812 is out of range for partition orders-0"'),
    },
    {
      name: 'a broker disconnects a slow subscriber',
      pattern: 'message-loss',
      startS: 50,
      logs: worker(
        '50 warn "Client id=7 scheduled to be closed ASAP for overcoming of output buffer limits."',
      ),
    },
    {
      name: 'events overtake each other between two services',
      pattern: 'message-reordering',
      culprits: ['mailer'],
      startS: 50,
      logs: shopAndMailer(shuffled),
    },
    {
      name: 'a consumer reports messages out of order',
      pattern: 'message-reordering',
      startS: 50,
      logs: worker(every(2, 50, 80, 'warn "message received out of order"')),
    },
    {
      name: 'events arrive seconds late, in order',
      pattern: 'message-delay',
      culprits: ['mailer'],
      startS: 50,
      logs: shopAndMailer((n) => (isAffected(n) ? Math.min(4, 0.4 * (n - 96), 0.4 * (146 - n)) : 0.02)),
    },
    {
      name: 'a consumer reports late messages',
      pattern: 'message-delay',
      startS: 50,
      logs: worker(every(2, 50, 80, 'warn "message arrived late"')),
    },
    {
      name: 'a consumer reports effects before their causes',
      pattern: 'causal-order-violation',
      startS: 50,
      logs: worker(every(5, 50, 80, 'warn "causality violation in the event stream"')),
    },
  ],
  quiet: [
    { name: 'every event arrives once and in time', healthy: true, logs: shopAndMailer(() => 0.02) },
    {
      name: 'neighbors swap places because two are handled at once',
      healthy: true,
      logs: shopAndMailer((n) => (n % 9 === 0 ? 0.6 : 0.02)),
    },
    {
      name: "the receiver's log begins in the middle of the sequence",
      healthy: true,
      logs: shopAndMailer((n) => (n < 40 ? undefined : 0.02)),
    },
    {
      name: 'each log lacks a few lines that the other has',
      logs: Object.fromEntries(
        ['shop', 'mailer'].map((name, i) => [
          `${name}.log`,
          service(name)(
            START,
            events(
              (n) => `"event ${i === 0 ? 'sent' : 'applied'}" ${withSequence(n)}`,
              (n) => (isAffected(n) && n % 9 === 3 + 4 * i ? undefined : i / 20),
            ),
          ),
        ]),
      ),
    },
    {
      name: 'the receiver itself takes long for each event',
      logs: shopAndMailer(
        (n) => (isAffected(n) ? 1.2 : 0.02),
        (n) => `"eventId":"e-${n}","durationMs":${isAffected(n) ? 1200 : 20}`,
      ),
    },
    {
      name: 'a client numbers its own requests, and slow ones end late',
      logs: {
        'client.log': service('client')(
          START,
          events((n) => `"done" ${withSequence(n)}`, shuffled),
        ),
      },
    },
    {
      name: 'user IDs recur all the time',
      healthy: true,
      logs: worker(every(0.3, 2, 90, (n) => `info "page shown" "userId":"u-${(n * 7) % 23}"`)),
    },
    {
      name: 'one message is redelivered',
      healthy: true,
      logs: worker(
        mailed(2, 80, (n) => (n === 60 ? 59 : n)),
        '31 warn "redelivery of a message, ack timeout" "queue":"mail"',
      ),
    },
    {
      name: 'messages are redelivered because their handler failed',
      logs: worker(
        every(
          1,
          50,
          75,
          'warn "Job failed, will be redelivered" "err":"SyntaxError: Unexpected token < in JSON"',
        ),
      ),
    },
  ],
});
