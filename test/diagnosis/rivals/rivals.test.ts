import { describe, expect, it } from 'vitest';
import { diagnose } from '../../../src/diagnosis/diagnose.ts';
import { caseOf, type Logs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { loneSilence } from '../rules/lone-silence.ts';
import { nodeCrash } from '../rules/node-crash.ts';
import { every } from '../write-log.ts';

const against = (pattern: string, logs: Logs = {}): string | undefined =>
  diagnose([caseOf(logs)]).rivals.find((rival) => rival.pattern === pattern)?.why;
const crashOf = (name: string): Logs | undefined =>
  nodeCrash.fires.find((each) => each.name.includes(name))?.logs;
const SLOW_SYNCS = every(4, 60, 81, 'warn "slow fdatasync" "took":"2.5s"');

describe('what speaks against another explanation', () => {
  it('is that a silent node went on afterwards; what it wrote on waking is not of its silence', () => {
    expect(against('node-crash', loneSilence.fires[1]?.logs)).toBe(
      'desk-2 resumed afterward without restarting',
    );
  });

  it('is what a node wrote meanwhile', () => {
    expect(against('process-pause', { 'store.log': app('store', SLOW_SYNCS) })).toMatch(
      /^store logged \d+ lines meanwhile/,
    );
  });

  it.each(['process-pause', 'network-partition'])('is the new start of a dead node, for %s', (rival) => {
    expect(against(rival, crashOf('vanishes and boots again'))).toMatch(
      /^\w+ restarted at 10:0\d:\d\d \(\w+\.log:\d+\)$/,
    );
  });

  const PANIC = 'panic: index out of range\n\ngoroutine 1 [running]:\nmain.main()\n';

  it.each(['process-pause', 'network-partition'])('is what a node said as it died, for %s', (rival) => {
    expect(against(rival, { 'shop.log': app('shop') + PANIC })).toMatch(
      /^shop logged its own crash \(shop\.log:\d+\)$/,
    );
  });

  it('is not that a node went on, where its log bears no times', () => {
    expect(against('node-crash', { 'shop.log': PANIC.repeat(3) })).not.toContain('resumed');
  });

  it('is how often a node started, where it may have died but once', () => {
    expect(against('node-crash', crashOf('dies at every start'))).toMatch(/restarted \d+ times, first at/);
  });

  it('is that a machine refuses connections, which that of a paused process does not', () => {
    expect(against('process-pause', crashOf('without a log of its own'))).toMatch(
      /refused the connection \(\S+:\d+\)$/,
    );
  });

  it('is what was looked for in vain, where nothing refutes it', () => {
    expect(against('disk-full', { 'store.log': app('store', SLOW_SYNCS) })).toBe(
      'not ruled out: no line from or about store at that time indicates it (looked for: no space)',
    );
  });

  it('names the lines that would fit it as well', () => {
    const unresolved = every(2, 60, 80, 'error "lookup rates.internal: no such host"');
    const logs = { 'shop.log': app('shop', unresolved, '70.5 warn "dial tcp: connect: no route to host"') };
    expect(against('network-partition', logs)).toMatch(
      /^not ruled out: one line from or about shop at that time \(shop\.log:\d+\) would also fit it$/,
    );
  });

  it('is nothing where no culprit is known', () => {
    const logs = {
      'shop.log': app('shop', every(2, 60, 90, 'error "cannot execute INSERT in a read-only transaction"')),
    };
    expect(against('split-brain', logs)).toMatch(/^not ruled out/);
  });

  it('leaves a cut open where a node was merely silent', () => {
    expect(against('network-partition', loneSilence.fires[1]?.logs)).toMatch(
      /^not ruled out: desk-2 logged nothing meanwhile/,
    );
  });
});
