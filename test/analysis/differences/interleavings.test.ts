import { describe, expect, it } from 'vitest';
import { timeAt } from '../diagnosis/diagnose-files.ts';
import { compare, diffFiles } from './compare-runs.ts';

const [FLUSH, WRITE, READ] = ['INFO cache flushed', 'INFO stored the login', 'INFO looking up a session now'];
const flushes = (count: number) => Array(count).fill(FLUSH);
/** Six flushes around some steps, of which one may fall among them. */
const around = (run: number, steps: string[]) => [
  ...flushes(1 + (run % 3)),
  ...steps,
  ...flushes(5 - (run % 3) - steps.filter((step) => step === FLUSH).length),
];

describe('an event between two steps', () => {
  it('is found although all runs have as many, and is quoted with both steps', async () => {
    const { differences } = await compare((isBad, run) =>
      around(run, isBad ? [WRITE, FLUSH, READ] : [WRITE, READ]),
    );
    expect(differences).toMatchObject([
      {
        what: 'api logs the second line between the first and the third',
        bad: '10 of 10',
        good: '0 of 10',
        text: expect.stringMatching(/^stored the login \| cache flushed \(.*\) \| looking up a session now/),
      },
    ]);
  });

  it('is found if only the good runs have it there', async () => {
    const { differences } = await compare((isBad, run) =>
      around(run, isBad ? [WRITE, READ] : [WRITE, FLUSH, READ]),
    );
    expect(differences).toMatchObject([
      {
        what: 'nothing like the second line comes between the first and the third',
        bad: '10 of 10',
        file: expect.stringMatching(/^passed/),
      },
    ]);
  });

  it('keeps its row beside the value that it changes, with other steps among them', async () => {
    const { differences } = await compare((isBad, run) =>
      around(run, [
        WRITE,
        ...['INFO mail was queued', FLUSH].slice(0, isBad ? 2 : 1).toSorted(() => (run % 2 ? 1 : -1)),
        `${READ} hits=${isBad ? 0 : 1}`,
      ]),
    );
    expect(differences).toMatchObject([
      { text: expect.stringContaining('cache flushed'), bad: '10 of 10' },
      { what: expect.stringContaining('hits=0') },
    ]);
  });

  it.each([
    ['share an id', (job: number) => ` job_id=j${job}`, ', which have the same "job_id"'],
    ['take turns', () => '', ''],
  ])('is found among repeated steps that %s', async (_, idOf, ending) => {
    const { differences } = await compare((isBad, run) =>
      [1, 2, 3, 4, 5].flatMap((job) => {
        const steps = [WRITE + idOf(job), READ + idOf(job), FLUSH];
        return isBad && job === 2 + (run % 3) ? [steps[0], FLUSH, steps[1]] : steps;
      }),
    );
    expect(differences[0]).toMatchObject({
      what: `api logs the second line between the first and the third${ending}`,
      text: expect.stringMatching(/^stored.* \| cache flushed/),
    });
  });

  it('is found if it happens once, before the steps in some good runs and after them in others', async () => {
    const { differences } = await compare((isBad, run) =>
      [WRITE, READ].toSpliced(isBad ? 1 : 2 * (run % 2), 0, FLUSH),
    );
    expect(differences[0]).toMatchObject({ what: expect.stringContaining('between'), good: '0 of 10' });
  });

  it('in another file is said to rest on the timestamps', async () => {
    const files = {};
    for (let run = 0; run < 16; run++) {
      const folder = `${run < 6 ? 'failed' : 'passed'}/run-${run}`;
      const log = (lines: [number, string][]) =>
        lines.map(([second, text]) => `${timeAt(100 * run + second)} ${text}\n`).join('');
      const start = run < 6 ? 19 : 23;
      files[`${folder}/api.log`] = log([
        [start, WRITE],
        [start + 2, READ],
      ]);
      files[`${folder}/janitor.log`] = log([10, 20, 30].map((second) => [second, FLUSH]));
    }
    expect((await diffFiles(files)).differences).toMatchObject([
      { what: 'janitor logs the second line between the first and the third, by their timestamps' },
    ]);
  });

  it('is no difference if both groups have it there as often, and no order is promised', async () => {
    const { verdict, differences } = await compare((_, run) =>
      around(run, run % 2 ? [WRITE, FLUSH, READ] : [WRITE, READ]),
    );
    expect(differences).toEqual([]);
    expect(verdict).toMatch(/It can miss a value, an order or a delay\.$/);
  });

  it('does not restate that two steps changed places', async () => {
    const { differences } = await compare((isBad) => [
      'INFO up',
      ...(isBad ? [READ, WRITE] : [WRITE, READ]),
      'INFO all done',
    ]);
    expect(differences).toMatchObject([{ what: 'api logs the first line before the second line' }]);
  });

  it('is not sought in one run against one', async () => {
    const { differences } = await compare(
      (isBad) => around(0, isBad ? [WRITE, FLUSH, READ] : [WRITE, READ]),
      { runs: 1 },
    );
    expect(differences).toEqual([]);
  });
});

describe('a running number', () => {
  const STEPS = [
    'deployed',
    'created a process',
    'subscription is open now',
    'sent the message to all',
    'bye',
  ];
  const swapped = STEPS.with(2, STEPS[3]).with(3, STEPS[2]);

  describe.each<[string, (step: string, i: number) => string | object]>([
    ['with a key', (step, i) => `INFO ${step} position=${i + 1}`],
    ['before the text', (step, i) => `INFO #${i + 1} ${step}`],
    ['behind the text', (step, i) => `INFO ${step} (${i + 1})`],
    ['that leaps', (step, i) => `INFO ${step} pos=${i * i * 48 + 16}`],
    ['in JSON', (step, i) => ({ msg: step, n: i + 1 })],
  ])('%s', (_, lineOf) => {
    it('does not hide an order', async () => {
      const { differences } = await compare((isBad) => (isBad ? swapped : STEPS).map(lineOf));
      expect(differences).toMatchObject([{ what: 'api logs the first line before the second line' }]);
    });

    it('is no difference if it starts elsewhere', async () => {
      const { differences } = await compare((isBad) =>
        STEPS.map((step, i) => lineOf(step, i + (isBad ? 90 : 0))),
      );
      expect(differences).toEqual([]);
    });
  });

  it('is also the number of a build that each run has to itself, but not one that runs share', async () => {
    const withBuild = (numberOf: (isBad: boolean, run: number) => number) =>
      compare((isBad, run) => [`INFO CI build #${numberOf(isBad, run)} started`, `INFO ${STEPS[0]}`]);
    expect((await withBuild((isBad, run) => (isBad ? 900 : 400) + run)).differences).toEqual([]);
    expect((await withBuild((isBad) => (isBad ? 900 : 400))).differences[0].what).toContain('900');
  });

  it.each<[string, string, number[], number[]]>([
    ['a number that skips in the bad runs', 'position', [1, 2, 3, 5, 6], [1, 2, 3, 4, 5]],
    ['a number that stands still', 'position', [1, 2, 3, 3, 4], [1, 2, 3, 4, 5]],
    ['a total that grows in a few steps', 'total', [10, 20, 35], [10, 20, 30]],
    ['a version', 'version', [2, 3, 4, 5, 6], [1, 2, 3, 4, 5]],
    ['a gauge', 'pending', [7, 8, 9, 10, 11], [1, 2, 3, 4, 5]],
  ])('is not %s', async (_, name, bad, good) => {
    const { differences } = await compare((isBad) =>
      (isBad ? bad : good).map((value, i) => `INFO ${STEPS[i]} ${name}=${value}`),
    );
    expect(differences[0]?.what).toContain(`with ${name}=`);
  });
});
