import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, redis, service } from '../write-log.ts';

const start = '0 info "service starting"\n0.3 info "listening"';
const works = (from: number, to: number, stepS = 0.5): string =>
  every(stepS, from, to, (n) => `info "parcel packed" "n":${from * 1000 + n}`);
const store = redis(9)(
  '0 C # Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=9, just started',
  '0.1 M * Running mode=standalone, port=6379.',
  '0.2 M * Ready to accept connections',
);

/** Three services that work until one second and from another on; `after` is what each writes first then. */
const packers = (silentS: number, backS: number, after: string, more: Logs = {}): Logs => ({
  ...Object.fromEntries(
    ['packer', 'seller', 'mover'].map((name) => [
      `${name}.log`,
      service(name)(start, works(1, silentS), after, works(backS + 2, 110)),
    ]),
  ),
  ...more,
});
const desk = (word: string): string =>
  service('desk')(start, works(1, 50, 5), `70 ${word}`, works(81, 110, 5));
const pile = works(80, 82, 0.04);

export const sharedStandstill: RuleCases = {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'a silent store: all who talk fall silent together, and work off at one moment what has piled up',
      pattern: 'process-pause',
      culprits: ['redis'],
      startS: 50,
      logs: packers(50, 80, pile, { 'redis.log': store }),
    },
    {
      name: 'the same where no log tells on whom all of them depend',
      pattern: 'process-pause',
      culprits: [],
      startS: 50,
      logs: packers(50, 80, pile),
    },
    {
      name: 'a silent store where nothing piles up, and the one word meanwhile is an error',
      pattern: 'process-pause',
      culprits: ['redis'],
      startS: 50,
      logs: packers(50, 80, works(80, 82), {
        'redis.log': store,
        'desk.log': desk('error "no number for the order"'),
      }),
    },
  ],
  quiet: [
    {
      name: 'services that rest while another says so',
      logs: packers(50, 80, works(80, 82), {
        'redis.log': store,
        'desk.log': desk('info "no order for a while"'),
      }),
    },
    {
      name: 'services that have nothing to do for a while, and then as much as before',
      logs: packers(50, 80, works(80, 82), { 'redis.log': store }),
    },
    {
      name: 'services that fall silent together while another works on',
      logs: packers(50, 80, pile, { 'baker.log': service('baker')(start, works(1, 110)) }),
    },
    {
      name: 'services that are started anew together',
      logs: packers(50, 80, `79.5 info "service starting"\n79.8 info "listening"\n${pile}`),
    },
  ],
};
