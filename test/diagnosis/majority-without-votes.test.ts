import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

const work = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "request done" "n":#');
const dies = (name: string): string =>
  service(name)('0 info "starting server"', work(1, 60), '90 info "starting server"', work(91, 120));

function summaryWith(...words: string[]): string | undefined {
  const refused = (name: string): string =>
    every(3, 60, 90, `error "dial tcp ${name}:7000: connect: connection refused"`);
  const left = service('dir1')(
    '0 info "starting server"',
    work(1, 120),
    refused('dir2'),
    refused('dir3'),
    ...words,
  );
  const findings = diagnoseLogs({ 'dir1.log': left, 'dir2.log': dies('dir2'), 'dir3.log': dies('dir3') });
  return findings.find(({ pattern }) => pattern === 'quorum-loss')?.summary;
}

describe('two of three members that die together', () => {
  it('leave nothing to be decided where the third looks for a leader', () => {
    expect(summaryWith(every(3, 62, 90, 'info "starting a new election"'))).toContain('leaving no quorum');
  });

  it('are not said to where no line tells of votes', () => {
    expect(summaryWith()).toContain('No line mentions voting');
  });
});
