import type { RuleCases } from '../describe-rule.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test, in the wording of KafkaJS.

const fails = (second: number, offset = 8): string =>
  `${second} error "[Runner] Error when calling eachMessage" "topic":"readings","partition":0,"offset":"${offset}","stack":"SyntaxError: Unterminated string in JSON at position 24"`;
const consumers = (first: string[], second: string[]) => ({
  'billing1.log': service('billing1')(every(1, 0, 120, 'info "Reading stored"'), ...first),
  'billing2.log': service('billing2')(every(1, 0, 120, 'info "Reading stored"'), ...second),
});

export const unreadableOffset: RuleCases = {
  patterns: ['poison-message'],
  fires: [
    {
      name: 'two consumers that fail in turn at one offset',
      pattern: 'poison-message',
      culprits: ['billing1', 'billing2'],
      startS: 50,
      logs: consumers([fails(50), fails(66)], [fails(54), fails(70)]),
    },
  ],
  quiet: [
    {
      name: 'each fails at other messages',
      logs: consumers([fails(50, 8), fails(66, 31)], [fails(54, 12), fails(70, 40)]),
    },
    {
      name: 'the message is set aside after some quick tries',
      logs: consumers([fails(50), fails(51)], [fails(53)]),
    },
  ],
};
