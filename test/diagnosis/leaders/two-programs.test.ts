import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

const work = every(1, 0, 130, 'INFO request # served');
const LEADS = 'INFO became the leader';

/** host1 leads in its store and is lost from second 50 on; host2 then takes the lead in one of its two programs. */
function patternsWhereLeading(program: 'store' | 'planner'): string[] {
  const lost = every(3, 50, 90, 'WARN lost contact with host1');
  const logOf = (name: string, ...more: string[]): string =>
    log4j(work, name === program ? `60 ${LEADS}` : '', ...more);
  return diagnoseLogs({
    'host1/store.log': log4j(work, `5 ${LEADS}`),
    'host1/planner.log': log4j(work),
    'host2/store.log': logOf('store', lost),
    'host2/planner.log': logOf('planner'),
  }).map(({ pattern }) => pattern);
}

/** The same in one program, where each says what it leads. */
function patternsWhereLeadingOf(first: string, second: string): string[] {
  return diagnoseLogs({
    'host1.log': log4j(work, `5 ${LEADS} ${first}`),
    'host2.log': log4j(work, `60 ${LEADS} ${second}`, every(3, 50, 90, 'WARN lost contact with host1')),
  }).map(({ pattern }) => pattern);
}

describe('two members that both lead', () => {
  it('are a split brain where they lead the same queue', () =>
    expect(patternsWhereLeadingOf("(queue 'orders')", "(queue 'orders')")).toContain('split-brain'));
  it('are none where one leads the cluster and the other a queue', () =>
    expect(patternsWhereLeadingOf('', "(queue 'orders')")).not.toContain('split-brain'));
});

describe('two machines that both lead', () => {
  it('are a split brain where they do in one program', () =>
    expect(patternsWhereLeading('store')).toContain('split-brain'));
  it('are none where each leads in another', () =>
    expect(patternsWhereLeading('planner')).not.toContain('split-brain'));
});
