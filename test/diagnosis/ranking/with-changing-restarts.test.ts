import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { member, rootsOf } from '../members.ts';
import { every } from '../write-log.ts';

describe('a restart without a goodbye before lookups fail', () => {
  const logs = (backS: number, failS: number): Logs => ({
    'kv1.log': member('50 WARN lost connection to peer kv2: connection reset by peer'),
    'kv2.log': member(
      every(1, 2, 51, 'INFO applied batch #'),
      `${backS} INFO Starting server version 3.1.0`,
      every(1, failS, failS + 15, 'ERROR Temporary failure in name resolution'),
    ),
  });

  it('is the change that brought the fault, and no crash beside it', () => {
    expect(rootsOf(logs(54, 55))).toEqual(['dns-failure kv2']);
    expect(diagnoseLogs(logs(54, 55))[0]?.summary).toContain('It began with a restart of kv2');
  });

  it('stays a crash where the node was long away', () => {
    expect(rootsOf(logs(80, 81))).toContain('node-crash kv2');
  });

  it('stays a crash where they fail much later', () => {
    expect(rootsOf(logs(54, 95))).toContain('node-crash kv2');
  });
});
