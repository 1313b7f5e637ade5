import { expect, it } from 'vitest';
import { diagnose } from '../../src/diagnosis/diagnose.ts';
import { describeRule } from './describe-rule.ts';
import { caseOf } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

// The cases are written for this test, after recordings of the lab.

const work = (fromS: number, toS: number) => every(0.5, fromS, toS, 'info "work done"');
const amid = (name: string, line: string) =>
  service(name)(work(1, 50), every(0.5, 50, 75, line), work(75, 120));
const refused = (name: string, member: string) =>
  amid(name, `error "request failed" ${member},"err":"Connection refused"`);
const callers = (member: string) => ({ 'w1.log': refused('w1', member), 'w2.log': refused('w2', member) });

describeRule('a server without a log', {
  patterns: ['node-crash'],
  fires: [
    {
      name: 'its callers name it beside their words',
      pattern: 'node-crash',
      culprits: ['tubes'],
      startS: 50,
      logs: callers('"addr":"tubes:11300"'),
    },
  ],
  quiet: [{ name: 'nobody is refused', logs: { 'w1.log': amid('w1', 'info "sent" "addr":"tubes:11300"') } }],
});

it('takes no place in the code for a server', () => {
  const [first] = diagnose([caseOf(callers('"target":"client.go:113"'))]).ranked;
  expect(first?.hypothesis).toMatchObject({ pattern: 'node-crash', culprits: [] });
});

const fees = (meanwhile: string) => ({
  'shop.log': refused('shop', '"addr":"fees:9000"'),
  'fees.log': service('fees')(
    '0 info "listening"',
    work(1, 49.6),
    meanwhile,
    '75 info "listening"',
    work(76, 120),
  ),
});

describeRule('starts in vain, in words that nobody knows', {
  patterns: ['crash-loop'],
  fires: [
    {
      name: 'a line every few seconds while nothing listens',
      pattern: 'crash-loop',
      culprits: ['fees'],
      startS: 50,
      logs: fees(every(4, 51, 70, 'info "FEE must be a number"')),
    },
  ],
  quiet: [{ name: 'a process that works on behind a closed port', logs: fees(work(50, 70)) }],
});

const orders = (numberOf: (n: number) => number) => ({
  'courier.log': service('courier')(every(0.5, 1, 120, (n) => `info "delivered" "order":${numberOf(n)}`)),
});

describeRule('work that is numbered one by one', {
  patterns: ['message-duplication'],
  fires: [
    {
      name: 'twenty numbers come again',
      pattern: 'message-duplication',
      startS: 51,
      logs: orders((n) => (n > 100 ? n - 20 : n)),
    },
  ],
  quiet: [{ name: 'the count begins anew', logs: orders((n) => (n > 40 ? n - 40 : n)) }],
});
