import { expect, it } from 'vitest';
import { timelineOf } from '../../../synthetic/diagnose-logs.ts';
import { service } from '../../../synthetic/write-log.ts';

const node = (name: string): string => service(name)('0 info "service starting"', '1 info "ready"');

/** The subjects and the caller of each record of a web server. */
function subjectsAndCallers(...records: string[]): string[] {
  const { observations } = timelineOf({
    'web.log': records.join('\n'),
    'till.log': node('till'),
    'shop.log': node('shop'),
  });
  const bad = observations
    .find('any')
    .filter(({ observer, tone }) => observer.name === 'web' && tone === 'bad');
  return bad.map(
    ({ subjects, caller }) =>
      `of ${subjects.map(({ name }) => name).join(' ') || 'nobody'}${caller ? `, asked by ${caller.name}` : ''}`,
  );
}

it('makes the client of a failed request the caller, in access and error logs', () => {
  expect(subjectsAndCallers('till - - [20/Nov/2026:10:00:50 +0000] "GET /orders HTTP/1.1" 500 683')).toEqual([
    'of nobody, asked by till',
  ]);
  const error =
    '[Fri Nov 20 10:00:50.955207 2026] [proxy:error] [pid 29:tid 32] [client 10.0.0.9:56836] AH00898: Connection refused by shop';
  expect(subjectsAndCallers(error)).toContain('of shop, asked by 10.0.0.9');
});
it('does not take the user in a request context for a node', () => {
  const context =
    '[req-928d853c-b6cc-4f02-a865-1626f3033bcf req-c8f824c5-7ffb-4781-8c25-fd760b07c666 till 6c1f0c7b - - - -]';
  expect(
    subjectsAndCallers(
      `2026-11-20 10:00:50.902 22 WARNING web.manager ${context} shop is unreachable: connection refused`,
    ),
  ).not.toContain('of till shop');
});
