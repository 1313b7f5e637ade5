import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../src/analysis/analyze-logs.ts';
import { finalOrigins } from '../../src/analysis/template-stats.ts';
import type { Analysis } from '../../src/analysis/types.ts';
import { temporaryFolder } from '../logs/files/temporary-folder.ts';
import { scanLines } from '../scan/scan-lines.ts';
import { REQUEST } from '../synthetic/diagnose-logs.ts';
import { every, service } from '../synthetic/write-log.ts';

const START = `
  0 info "starting server"
  0.1 warn "option legacy_mode is deprecated"
  0.2 info "plugins loaded"`;
const WORK = every(1, 1, 120, 'info "request done" "n":#');

async function analyze(...blocks: string[]): Promise<Analysis> {
  const folder = temporaryFolder({ 'api.log': service('api')(START, WORK, ...blocks) });
  return (await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: folder })).analysis;
}

const rareOf = ({ templates }: Analysis): string[] => (templates.rare ?? []).map(({ template }) => template);

describe('the rare kinds of lines, where no failure is found', () => {
  it('leave out what is written only at a start, its warnings too', async () => {
    expect(rareOf(await analyze())).toEqual([]);
  });

  it('put complaints before news, and the earlier complaint first', async () => {
    const analysis = await analyze(
      '40.5 info "price list changed hands"',
      '70.5 warn "ledger looks odd"',
      '50.5 warn "tariff has no zone"',
    );
    expect(rareOf(analysis)).toEqual(['tariff has no zone', 'ledger looks odd', 'price list changed hands']);
    expect(analysis.templates.rare?.[0]?.start).toBe('2026-11-20T10:00:50.500Z');
  });

  it('hold a report of several lines once, and no line without words', async () => {
    const analysis = await analyze(
      '40.5 warn "**********"',
      '50.5 warn "tariff has no zone"',
      '50.5 warn "ledger looks odd"',
    );
    expect(rareOf(analysis)).toEqual(['tariff has no zone']);
  });

  it('hold what is new and repeated, a complaint before news', async () => {
    const analysis = await analyze(
      every(9, 40.5, 100, 'warn "tariff has no zone"'),
      every(9, 41.5, 100, 'info "price list changed hands"'),
    );
    expect(rareOf(analysis)).toEqual(['tariff has no zone', 'price list changed hands']);
  });

  it('know a complaint by its words where its level says nothing', async () => {
    const analysis = await analyze(
      '40.5 info "price list changed hands"',
      '60.5 info "cannot build the bridge: broken pipe"',
    );
    expect(rareOf(analysis)[0]).toBe('cannot build the bridge: broken pipe');
  });

  it('put a new complaint before one that has come since the start', async () => {
    const analysis = await analyze(
      every(20, 0.5, 120, 'warn "tariff has no zone"'),
      '70.5 warn "ledger looks odd"',
    );
    expect(rareOf(analysis)).toEqual(['ledger looks odd', 'tariff has no zone']);
  });
});

describe('the rare kinds of lines, beside a sure cause', () => {
  it('are those few that came at its time, and not the one that is quoted for it', async () => {
    const analysis = await analyze(
      '30.5 warn "ledger looks odd"',
      '70.5 error "write failed: no space left on device"',
      every(0.1, 70.6, 71, 'error "cannot create journal: no space left on device"'),
      '71.5 warn "tariff has no zone"',
      every(1, 72.5, 78, 'warn "cache entry looks odd"'),
    );
    expect(analysis.findings[0]?.pattern).toBe('disk-full');
    expect(rareOf(analysis)).toEqual(['tariff has no zone']);
  });
});

describe('the next step, where no failure is found', () => {
  it('leads to the first new complaint', async () => {
    const { next_steps, templates } = await analyze('70.5 warn "ledger looks odd"');
    const line = templates.rare?.[0]?.first.line;
    expect(next_steps?.[0]?.arguments.around).toMatchObject({ file: 'api.log', line });
  });

  it('leads to no line where all complaints are those of a start', async () => {
    const { next_steps } = await analyze();
    expect(next_steps).toBeUndefined();
  });
});

describe('where no cause is sure', () => {
  const ODD = 'warn "tariff looks odd" "zone":"z#"';

  it('a kind has its first line, with what the template leaves out', async () => {
    const [row] = (await analyze(every(1, 50.5, 53, ODD))).templates.rare ?? [];
    expect(row?.first.text).toContain('"zone":"z1"');
  });

  it('a complaint that comes and goes has its spells, and one that lasts has one', async () => {
    const spellsOf = async (...blocks: string[]) =>
      (await analyze(...blocks)).templates.rare?.[0]?.spells?.map(({ start, count }) => [
        start.slice(14, 19),
        count,
      ]);
    expect(await spellsOf(every(1, 30.5, 34, ODD), every(1, 50.5, 53, ODD))).toEqual([
      ['00:30', 4],
      ['00:50', 3],
    ]);
    expect(await spellsOf(every(8, 30.5, 80, ODD))).toEqual([['00:30', 7]]);
  });

  it('what is new and often written is shown, though it has no word of trouble', async () => {
    const { templates } = await analyze(every(0.5, 50.2, 90, 'info "caller sent to the annex"'));
    expect(templates.surging?.map(({ template }) => template)).toContain('caller sent to the annex');
  });

  it('a node has its unusual silence and how it went on; one that wrote all the time has none', async () => {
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

it('names all streams of a file that wrote a template, and no other', () => {
  const lines = ['db1 db: session opened', 'db2 db: session opened', 'db3 db: checkpoint is complete'];
  const { scan } = scanLines(
    lines.map((line) => `Mar  1 10:00:00 ${line}`),
    false,
  );
  const nodes = [...finalOrigins(scan).values()].map(({ streams }) =>
    [...streams].map((key) => key.slice(-3)),
  );
  expect(nodes).toEqual([['db1', 'db2'], ['db3']]);
});
