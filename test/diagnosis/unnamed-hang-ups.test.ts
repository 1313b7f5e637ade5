import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { rabbitStart } from './everyday-logs.ts';
import { every, rabbitmq, service } from './write-log.ts';

const hangUps = every(10, 60, 71, 'warning client unexpectedly closed TCP connection');
const broker = (name: string, ...more: string[]): string =>
  rabbitmq(rabbitStart(0, `rabbit@${name}`), ...more);

function blamed(third: Record<string, string>): string[] {
  const logs = { 'mq1.log': broker('mq1', hangUps), 'mq2.log': broker('mq2', hangUps), ...third };
  return diagnoseLogs(logs).flatMap(({ culprits }) => culprits);
}

describe('connections that brokers find closed by nobody whom they name', () => {
  it('may be those of the one client that is silent', () => {
    expect(blamed({ 'shop.log': service('shop')('1 info "service starting"') })).toEqual(['shop']);
  });

  it('are not those of a silent fellow: it would be named', () => {
    expect(blamed({ 'mq3.log': broker('mq3') })).toEqual([]);
  });
});
