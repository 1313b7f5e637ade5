import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import type { Analysis } from '../../../src/old-diagnosis/answer/types.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { every, service } from '../../synthetic/write-log.ts';
import { analyzeFiles } from '../analyze-files.ts';

const START = `
  0 info "starting server"
  0.2 info "plugins loaded"`;
const STARTUP_WARNING = '0.1 warn "option legacy_mode is deprecated"';
const WORK = every(1, 1, 120, 'info "request done" "n":#');

async function analyze(...blocks: string[]): Promise<Analysis> {
  const folder = temporaryFolder({ 'api.log': service('api')(START, WORK, ...blocks) });
  return (await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: folder })).analysis;
}

const rareTemplates = ({ templates }: Analysis): string[] =>
  (templates.rare ?? []).map(({ template }) => template);

describe('rare templates without a finding', () => {
  it('exclude startup lines, including warnings', async () => {
    expect(rareTemplates(await analyze(STARTUP_WARNING))).toEqual([]);
  });

  it('list the warnings before an ordinary line', async () => {
    const analysis = await analyze(
      '40.5 info "price list changed hands"',
      '70.5 warn "ledger looks odd"',
      '50.5 warn "tariff has no zone"',
    );
    expect(rareTemplates(analysis)).toEqual([
      'tariff has no zone',
      'ledger looks odd',
      'price list changed hands',
    ]);
    expect(analysis.templates.rare?.[0]?.start).toBe('2026-11-20T10:00:50.500Z');
  });

  it('exclude separator lines', async () => {
    const analysis = await analyze('40.5 warn "**********"', '50.5 warn "tariff has no zone"');
    expect(rareTemplates(analysis)).toEqual(['tariff has no zone']);
  });

  it('leave new repeated lines to the surging ones, warnings first', async () => {
    const analysis = await analyze(
      every(9, 40.5, 100, 'warn "tariff has no zone"'),
      every(9, 41.5, 100, 'info "price list changed hands"'),
    );
    expect(analysis.templates.surging?.map(({ template }) => template)).toEqual([
      'tariff has no zone',
      'price list changed hands',
    ]);
  });

  it('recognize an error by its text at info level', async () => {
    const analysis = await analyze(
      '40.5 info "price list changed hands"',
      '60.5 info "cannot build the bridge: broken pipe"',
    );
    expect(rareTemplates(analysis)[0]).toBe('cannot build the bridge: broken pipe');
  });

  it('leave a warning that occurs from the start to the steady errors', async () => {
    const analysis = await analyze(
      every(20, 0.5, 120, 'warn "tariff has no zone"'),
      '70.5 warn "ledger looks odd"',
    );
    expect(rareTemplates(analysis)).toEqual(['ledger looks odd']);
    expect(analysis.steady).toEqual([expect.stringContaining('tariff has no zone')]);
  });
});

describe('rare templates with a confident cause', () => {
  it('begin with its lines, and keep the others', async () => {
    const analysis = await analyze(
      '30.5 warn "ledger looks odd"',
      '70.5 error "write failed: no space left on device"',
      every(0.1, 70.6, 71, 'error "cannot create journal: no space left on device"'),
      '71.5 warn "tariff has no zone"',
      every(1, 72.5, 78, 'warn "cache entry looks odd"'),
    );
    expect(analysis.findings[0]?.pattern).toBe('disk-full');
    expect(rareTemplates(analysis)[0]).toContain('no space left');
    expect(rareTemplates(analysis)).toEqual(
      expect.arrayContaining(['ledger looks odd', 'tariff has no zone']),
    );
  });
});

describe('the next step without a finding', () => {
  it('leads to the first new warning', async () => {
    const { next_steps, templates } = await analyze('70.5 warn "ledger looks odd"');
    const line = templates.rare?.[0]?.first.line;
    expect(next_steps?.[0]?.arguments.around).toMatchObject({ file: 'api.log', line });
  });

  it('is absent if all warnings are from startup', async () => {
    const { next_steps } = await analyze(STARTUP_WARNING);
    expect(next_steps).toBeUndefined();
  });
});

describe('without a confident cause', () => {
  const ODD = 'warn "tariff looks odd" "zone":"z#"';

  it('a template includes its first line', async () => {
    const [row] = (await analyze(every(1, 50.5, 53, ODD))).templates.surging ?? [];
    expect(row?.first.text).toContain('"zone":"z1"');
  });

  it('an intermittent warning has several bursts, and a continuous one has one', async () => {
    const bursts = async (...blocks: string[]) =>
      (await analyze(...blocks)).templates.surging?.[0]?.spells?.map(({ start, count }) => [
        start.slice(14, 19),
        count,
      ]);
    expect(await bursts(every(1, 30.5, 34, ODD), every(1, 50.5, 53, ODD))).toEqual([
      ['00:30', 4],
      ['00:50', 3],
    ]);
    expect(await bursts(every(8, 30.5, 80, ODD))).toEqual([['00:30', 7]]);
  });

  it('a new frequent template is shown even at info level', async () => {
    const { templates } = await analyze(every(0.5, 50.2, 90, 'info "caller sent to the annex"'));
    expect(templates.surging?.map(({ template }) => template)).toContain('caller sent to the annex');
  });

  it("a node's summary includes its unusual gap, if it has one", async () => {
    const work = (from: number, to: number, stepS = 1): string =>
      every(stepS, from, to, 'info "request done"');
    const folder = temporaryFolder({
      'api.log': service('api')(work(0, 120)),
      'db.log': service('db')(work(0, 61), work(69, 69.5, 0.1), work(70.5, 120)),
    });
    const { summary } = (await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: folder })).analysis;
    expect(summary.nodes.map(({ silence }) => silence)).toEqual([
      undefined,
      expect.objectContaining({
        start: '2026-11-20T10:01:00.000Z',
        end: '2026-11-20T10:01:09.000Z',
        lines_in_next_second: 5,
      }),
    ]);
  });
});

it('names all nodes of a file that wrote a template, and no other', async () => {
  const log = (node: string, ...blocks: string[]) => service(node)(WORK, ...blocks);
  const odd = '70.5 warn "ledger looks odd"';
  const { templates } = await analyzeFiles({ 'all.log': log('db1', odd) + log('db2', odd) + log('db3') });
  expect(templates.rare?.map(({ nodes }) => nodes)).toEqual([['db1', 'db2']]);
});
