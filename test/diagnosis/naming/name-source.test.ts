import { describe, expect, it } from 'vitest';
import { modelOf } from '../diagnose-logs.ts';
import { postgres } from '../write-log.ts';

const log = (...lines: string[]): string => postgres(20)('0 LOG:  checkpoint starting: time', ...lines);
const LOST = '50 FATAL:  terminating walreceiver due to timeout';

/** Whom db3 is taken to have lost, beside what db2 says. */
const meant = (...ofDb2: string[]): string[] =>
  modelOf({ 'db1.log': log(), 'db2.log': log(...ofDb2), 'db3.log': log(LOST) })
    .input.observations.filter(
      ({ observer, signal }) => observer.name === 'db3' && signal === 'replication-broken',
    )
    .flatMap(({ subjects }) => subjects.map(({ name }) => name));

describe('a replica that loses its source and does not name it', () => {
  it('means the one member that is left where another loses its own with it', () => {
    expect(meant(LOST)).toEqual(['db1']);
  });

  it('does not where the other loses a replica', () => {
    expect(meant('50 LOG:  terminating walsender process due to replication timeout')).not.toContain('db1');
  });

  it('means nobody where it is alone with that', () => {
    expect(meant()).toEqual([]);
  });
});
