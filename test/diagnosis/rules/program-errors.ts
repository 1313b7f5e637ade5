import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { postgresStart } from '../everyday-logs.ts';
import { restart, shopsWith, THROWN } from '../shops.ts';
import { every, postgres, service } from '../write-log.ts';

const throws = every(2, 63, 100, THROWN);
const both = shopsWith([throws, throws]);
const prices = (...blocks: string[]): Logs => ({
  'prices.log': service('prices')(
    '0 info "starting server"',
    every(1, 1, 120, 'info "list sent"'),
    ...blocks,
  ),
});

const UNREADABLE = 'error "invalid order.placed payload: cents is missing; message dead-lettered"';
const unread = shopsWith([every(0.1, 63, 100, UNREADABLE), '']);
const lists = (name: string, atS: number): string =>
  service(name)('0 info "starting server"', every(1, 1, 120, 'info "list sent"'), restart(atS));

export const programErrors: RuleCases = {
  patterns: ['poison-message', 'version-skew'],
  fires: [
    {
      name: 'both instances begin to throw',
      pattern: 'poison-message',
      culprits: ['shop-1', 'shop-2'],
      startS: 63,
      logs: both,
    },
    {
      name: 'they do so since another service was restarted',
      pattern: 'version-skew',
      culprits: ['prices'],
      startS: 63,
      logs: { ...both, ...prices(restart(60)) },
    },
    {
      name: 'messages cannot be read since a rollout to two instances, and are given up in great number',
      pattern: 'version-skew',
      culprits: ['prices-1', 'prices-2'],
      startS: 63,
      logs: { ...unread, 'prices-1.log': lists('prices-1', 58), 'prices-2.log': lists('prices-2', 60) },
    },
    {
      name: 'they do so since a database was restarted, which sends nothing new',
      pattern: 'poison-message',
      culprits: ['shop-1', 'shop-2'],
      startS: 63,
      logs: {
        ...both,
        'db.log': postgres(27)(
          postgresStart,
          '60 LOG:  received fast shutdown request\n60.2 LOG:  database system is shut down',
          '61 LOG:  starting PostgreSQL 15.4\n61.1 LOG:  database system is ready to accept connections',
        ),
      },
    },
  ],
  quiet: [
    {
      name: 'what is thrown on the way of a call that is refused',
      logs: shopsWith([
        every(
          2,
          63,
          100,
          'error "Unable to report: [Errno 111] Connection refused" "trace":"KeyError: topic"',
        ),
        '',
      ]),
    },
    { name: 'code that has always thrown', logs: shopsWith([every(2, 2, 120, THROWN), '']) },
    {
      name: 'messages of which some could never be read',
      logs: shopsWith([every(2, 2, 120, UNREADABLE), '']),
    },
    { name: 'a few errors', logs: shopsWith([every(8, 63, 100, THROWN), '']) },
    { name: 'many errors of one moment', logs: shopsWith([every(0.2, 63, 67, THROWN), '']) },
    {
      name: 'errors that are caught and told as news',
      logs: shopsWith([every(2, 63, 100, THROWN.replace('error', 'info')), '']),
    },
  ],
};
