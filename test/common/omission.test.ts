import { describe, expect, it } from 'vitest';
import { OmissionList, renderOmissions } from '#common/omission';
import { PLAIN_STYLE } from '#common/safety/markup';

describe('OmissionList', () => {
  it('adds up counts of one kind, in the order of their first report', () => {
    const omitted = new OmissionList();
    expect(omitted.head('nodes', ['a', 'b', 'c'], 1)).toEqual(['a']);
    omitted.add({ what: 'details' });
    omitted.count('nodes', 3);
    expect(omitted.items).toEqual([{ what: 'nodes', count: 5 }, { what: 'details' }]);
  });

  it('stays empty if nothing is missing', () => {
    const omitted = new OmissionList();
    omitted.head('nodes', ['a'], 5);
    omitted.count('lines', 0);
    omitted.add({ what: 'files', count: 0 });
    expect(omitted.items).toEqual([]);
  });
});

describe('omissions as Markdown', () => {
  const see = { tool: 'query_logs', arguments: { limit: 5 } };
  const omissions = [{ what: 'nodes', count: 2, see }, { what: 'details' }, { what: 'files', count: 1, see }];

  it('take one line for each call', () => {
    expect(renderOmissions(omissions, PLAIN_STYLE)).toBe(
      'Left out:\n- nodes: 2, files: 1; see `query_logs {"limit":5}`\n- details',
    );
  });
});
