// Work that two agents hand to each other, each in good faith, and nobody does.
import { describeRule } from './describe-rule.ts';
import { every, service } from './write-log.ts';

const agent = (name: string, ...blocks: string[]): string => service(name)('0 info "agent ready"', ...blocks);
const assigned = (from: number, to: number): string =>
  every(1, from, to, (n) => `info "ticket assigned" "ticket":"T${from + n}"`);
/** Passes on two tickets by turns. */
const passes = (from: number, to: number, other: string): string =>
  every(0.5, from, to, (n) => `info "${other} is the better one for it" "ticket":"T${45 + (n % 2)}"`);

describeRule('work handed back', {
  patterns: ['livelock'],
  fires: [
    {
      name: 'two agents that pass the same tickets to each other, while others are done',
      pattern: 'livelock',
      culprits: ['agent-1', 'agent-2'],
      startS: 50,
      logs: {
        'desk.log': agent('desk', assigned(1, 100)),
        'agent-1.log': agent('agent-1', passes(50, 70, 'agent-2')),
        'agent-2.log': agent('agent-2', passes(50.2, 70, 'agent-1')),
      },
    },
  ],
  quiet: [
    ...['partition', 'node'].map((part) => ({
      name: `two that both speak again and again of the same ${part}s`,
      logs: {
        'desk.log': agent('desk', assigned(1, 100).replaceAll('"ticket":', `"${part}":`)),
        'agent-1.log': agent('agent-1', passes(50, 70, 'agent-2').replaceAll('"ticket":', `"${part}":`)),
        'agent-2.log': agent('agent-2', passes(50.2, 70, 'agent-1').replaceAll('"ticket":', `"${part}":`)),
      },
    })),
    {
      name: 'two that pass each ticket on once',
      logs: {
        'desk.log': agent('desk', assigned(1, 100)),
        'agent-1.log': agent(
          'agent-1',
          every(2, 3, 100, (n) => `info "agent-2 is the better one for it" "ticket":"T${2 * n}"`),
        ),
        'agent-2.log': agent(
          'agent-2',
          every(2, 4, 100, (n) => `info "agent-1 is the better one for it" "ticket":"T${2 * n + 1}"`),
        ),
      },
    },
    {
      name: 'one that asks another again and again how far a long job is',
      logs: {
        'desk.log': agent('desk', assigned(1, 100)),
        'agent-1.log': agent('agent-1', every(0.5, 50, 70, 'info "asking how far it is" "ticket":"T45"')),
        'agent-2.log': agent('agent-2', every(0.5, 50.1, 70, 'info "at work on it, told so" "ticket":"T45"')),
      },
    },
    {
      name: 'workers of one queue that try again what fails below them',
      logs: {
        'desk.log': agent('desk', assigned(1, 100)),
        'agent-1.log': agent('agent-1', every(0.5, 50, 70, 'warn "failed, retrying in 1s" "ticket":"T45"')),
        'agent-2.log': agent('agent-2', every(0.5, 50.1, 70, 'warn "failed, retrying in 1s" "ticket":"T45"')),
      },
    },
    {
      name: 'two replicas that report on the same shards again and again, all dealt out at the start',
      logs: {
        'desk.log': agent(
          'desk',
          every(0.05, 1, 2, (n) => `info "shard assigned" "shard":"S${n}"`),
          assigned(3, 100),
        ),
        'agent-1.log': agent(
          'agent-1',
          every(0.5, 3, 100, (n) => `info "checkpoint written" "shard":"S${n % 3}"`),
        ),
        'agent-2.log': agent(
          'agent-2',
          every(0.5, 3.2, 100, (n) => `info "checkpoint written" "shard":"S${n % 3}"`),
        ),
      },
    },
  ],
});
