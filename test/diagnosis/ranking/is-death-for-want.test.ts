import { expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { dying } from '../rules/died-of-one-server.ts';
import { every, service } from '../write-log.ts';

const START = 'info "starting server"';
const works = (from: number, to: number): string => every(1, from, to, 'info "checkpoint done"');

/** Pattern, culprits and role of what is found of a shop that dies of its database, which is away between two times. */
function told(awayS: number, backS: number): string[] {
  const db = service('db')(`0 ${START}`, works(1, awayS), `${backS} ${START}`, works(backS + 1, 160));
  return diagnoseLogs({ 'shop.log': dying('shop'), 'db.log': db }).map(
    ({ pattern, culprits, role }) => `${pattern} ${culprits} ${role}`,
  );
}

it('hangs a crash loop on the crash of the server that its last words call', () => {
  expect(told(40, 75).slice(0, 2)).toEqual(['node-crash db root-cause', 'crash-loop shop consequence']);
});

it('does not hang it on a crash of that server which came later', () => {
  expect(told(100, 130)).toContain('crash-loop shop root-cause');
});
