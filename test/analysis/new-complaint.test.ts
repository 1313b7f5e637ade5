import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../src/analysis/analyze-logs.ts';
import { verdictOf } from '../../src/analysis/render/verdict.ts';
import { REQUEST } from '../diagnosis/diagnose-logs.ts';
import { every, service } from '../diagnosis/write-log.ts';
import { temporaryFolder } from '../logs/files/temporary-folder.ts';

const ERROR = 'error "the moon is wrong"';
const WARNING = 'warn "the moon is wrong"';
const work = (fromS: number, toS: number) => every(1, fromS, toS, 'info "work done"');

async function analyze(...lines: ReturnType<typeof every>[]) {
  const baseFolder = temporaryFolder({ 'desk.log': service('desk')(...lines) });
  return (await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder })).analysis;
}

describe('a complaint in words that no rule knows', () => {
  it('leads the verdict and the next steps when it is new and repeated', async () => {
    const analysis = await analyze(work(1, 50), every(4, 50, 66, ERROR), work(67, 120));
    const { file, line } = analysis.unexplained ?? {};
    expect(verdictOf(analysis)).toMatch(
      /^Read desk\.log:50 first: .* desk began to repeat .*the moon is wrong/,
    );
    expect(analysis.next_steps?.[0]?.arguments).toMatchObject({ around: { file, line } });
  });

  it('is told of warnings that last', async () => {
    const { unexplained } = await analyze(work(1, 50), every(2, 50, 75, WARNING), work(76, 120));
    expect(unexplained).toMatchObject({ node: 'desk', line: 50 });
  });

  it('is quoted without its secrets', async () => {
    const told = every(4, 50, 66, 'error "the moon is wrong for api_key=opensesame"');
    expect(verdictOf(await analyze(work(1, 50), told, work(67, 120)))).toMatch(
      /moon is wrong for api_key=(?!open)/,
    );
  });

  it.each([
    ['was written from the beginning', [every(4, 1, 120, ERROR)]],
    ['is over in a moment', [work(1, 50), every(0.5, 50, 53, ERROR), work(54, 120)]],
    ['is a warning for a few seconds', [work(1, 50), every(2, 50, 60, WARNING), work(61, 120)]],
    ['comes now and then', [work(1, 50), every(40, 50, 300, ERROR)]],
    ['is news', [work(1, 50), every(2, 50, 75, 'info "the moon is full"'), work(76, 120)]],
  ])('is not told when it %s', async (_, lines) => {
    expect((await analyze(...lines)).unexplained).toBeUndefined();
  });
});
