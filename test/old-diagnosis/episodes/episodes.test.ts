import { describe, expect, it } from 'vitest';
import { atSecond, every, log4j } from '../../synthetic/write-log.ts';
import { analyzeFiles } from '../analyze-files.ts';
import { answerFor } from '../changes/answer-for.ts';

const work = (toS = 1_801, fromS = 0) => every(1, fromS, toS, 'INFO stored parcel #');
const ask = (logs: Record<string, string>, more = {}) => answerFor(logs, { maxBytes: 8_000, ...more });
const alone = (blocks: string[], more = {}) => ask({ 'store.log': log4j(work(), ...blocks) }, more);
const INVOICES = every(1, 400.5, 440, 'ERROR invoice has no currency');
const AVATARS = every(1, 1_200.5, 1_240, 'ERROR avatar is drawn upside down');

describe('episodes', () => {
  it('are one for each incident, each with a finding', async () => {
    const { episodes = [], findings } = await alone([INVOICES, AVATARS]);
    expect(episodes.map(({ start }) => Date.parse(start ?? ''))).toEqual([
      atSecond(1_200.5),
      atSecond(400.5),
    ]);
    expect(episodes.map(({ finding }) => findings.find(({ id }) => id === finding))).toMatchObject([
      {
        pattern: 'program-error',
        culprits: ['store'],
        evidence: [{ text: expect.stringContaining('avatar') }],
      },
      {
        pattern: 'program-error',
        culprits: ['store'],
        evidence: [{ text: expect.stringContaining('invoice') }],
      },
    ]);
  });

  it('are several if the same error comes in several spells', async () => {
    const spells = [200, 450, 1_000, 1_150, 1_600].map((at) =>
      every(1, at + 0.5, at + 30, 'ERROR invoice has no currency'),
    );
    const { episodes, steady } = await alone(spells);
    expect(episodes).toHaveLength(5);
    expect(steady).toBeUndefined();
  });

  it('are none if those spells have a period', async () => {
    const spells = [100, 400, 700, 1_000, 1_300, 1_600].map((at) =>
      every(1, at + 0.5, at + 30, 'ERROR invoice has no currency'),
    );
    const { episodes, steady } = await alone(spells);
    expect(episodes).toBeUndefined();
    expect(steady).toHaveLength(1);
  });

  it('are several if outages of minutes have a period', async () => {
    const outages = [200, 650, 1_100, 1_550].map((at) =>
      every(1, at + 0.5, at + 90, 'ERROR invoice has no currency'),
    );
    expect((await alone(outages)).episodes).toHaveLength(4);
  });

  it('begin with the first burst of an error that comes and goes', async () => {
    const bursts = [
      [600, 30],
      [900, 100],
      [1_500, 20],
    ].map(([at, length]) => every(1, at + 0.5, at + length, 'ERROR invoice has no currency'));
    expect((await alone(bursts)).verdict).toMatch(/^From 10:10:00 .*150 in all, last at 10:25:19/);
  });

  it('are none for a few short clumps, or for a single error', async () => {
    const clumps = [200, 450, 1_000, 1_150, 1_600].map((at) =>
      every(1, at + 0.5, at + 12, 'ERROR invoice has no currency'),
    );
    const { episodes, changes } = await alone([...clumps, '700.5 ERROR avatar is drawn upside down']);
    expect(episodes).toBeUndefined();
    expect(changes).toMatchObject([{ text: 'avatar is drawn upside down' }]);
  });

  it('include an outage that began long before `since`', async () => {
    const { findings } = await alone([every(5, 600.5, 1_801, 'ERROR invoice has no currency')], {
      sinceMs: atSecond(1_500),
    });
    expect(findings).toMatchObject([{ severity: 'high', end: null }]);
  });

  it('join errors that follow each other', async () => {
    const { episodes } = await alone([INVOICES, every(1, 420.5, 460, 'ERROR avatar is drawn upside down')]);
    expect(episodes).toHaveLength(1);
  });

  it.each(['Customers get invoices without a currency', 'something broke around 10:02'])(
    'begin with the one that fits "%s", and hide no other',
    async (symptom) => {
      const { episodes = [] } = await alone([INVOICES, AVATARS], { symptom });
      expect(episodes.map(({ summary }) => /invoice|avatar/.exec(summary)?.[0])).toEqual([
        'invoice',
        'avatar',
      ]);
    },
  );

  it('begin with what fits the symptom, even if something else goes on', async () => {
    const { episodes } = await alone(
      [INVOICES, every(1, 1_760.5, 1_801, 'ERROR avatar is drawn upside down')],
      { symptom: 'invoices lack their currency' },
    );
    expect(episodes?.[0]?.summary).toContain('invoice');
  });

  it('begin with what still goes on, not with what was louder', async () => {
    const { episodes, verdict } = await alone([
      every(0.1, 400.55, 440, 'ERROR invoice has no currency'),
      every(10, 1_700.5, 1_801, 'ERROR avatar is drawn upside down'),
    ]);
    expect(episodes?.[0]).toMatchObject({ end: null, summary: expect.stringContaining('avatar') });
    expect(verdict).toContain('Still going on');
  });

  it('begin with a recent outage, not with a trickle that goes on', async () => {
    const { episodes } = await alone([
      every(0.2, 1_300.5, 1_340, 'ERROR invoice has no currency'),
      every(95, 1_030.5, 1_801, 'ERROR avatar is drawn upside down'),
    ]);
    expect(episodes.map(({ summary }) => /invoice|avatar/.exec(summary)?.[0])).toEqual(['invoice', 'avatar']);
  });

  it('show the first-time line before the first error, but not an old one', async () => {
    const { verdict, changes } = await alone([
      AVATARS,
      '300.5 INFO rotated the keys',
      '1195.5 INFO switched to painter two',
    ]);
    expect(verdict).toContain('upside down');
    expect(changes?.find(({ text }) => text.includes('rotated'))?.episode).toBeUndefined();
    expect(changes?.find(({ text }) => text.includes('painter'))?.episode).toBe('E1');
  });
});

describe('a node whose log ends', () => {
  const withPeer = (toS: number) =>
    ask({
      'store.log': log4j(work(), AVATARS),
      'painter.log': log4j(every(1, 0.2, toS, 'INFO drew tile #')),
    });

  it.each([1_195, 1_060])('is the suspect if it ends at second %i, before others complain', async (toS) => {
    const { findings, verdict } = await withPeer(toS);
    expect(findings[0]?.culprits).toEqual(['painter']);
    expect(verdict).toContain('painter');
  });

  it.each([600, 1_230])('is not if it ends at second %i', async (toS) =>
    expect((await withPeer(toS)).findings[0]?.culprits).toEqual(['store']),
  );
});

it.each([
  [1_230, false],
  [1_500, true],
])('errors from a restart until second %i are an outage: %s', async (toS, isOutage) => {
  const drawing = (fromS: number, untilS: number) => every(1, fromS, untilS, 'INFO drew tile #');
  const { findings } = await ask({
    'store.log': log4j(
      work(),
      '1190.5 ERROR invoice has no currency',
      every(1, 1_200.5, toS, 'ERROR avatar is drawn upside down'),
    ),
    'painter.log': log4j(
      '0 INFO starting server version 1.2.3',
      drawing(1, 1_200),
      '1200 INFO received SIGTERM, shutting down',
      '1228 INFO starting server version 1.2.3',
      drawing(1_229, 1_801),
    ),
  });
  expect(findings.some(({ severity }) => severity === 'high' || severity === 'critical')).toBe(isOutage);
});

it('the connection problems of the first episode come before more frequent ones', async () => {
  const refused = (host: number) => `ERROR dial tcp 10.0.0.${host}:5432: connect: connection refused`;
  const { peers } = await analyzeFiles({
    'store.log': log4j(work(), every(0.5, 400.2, 440, refused(7)), every(1, 1_770.5, 1_801, refused(8))),
  });
  expect(peers?.map(({ to }) => to)).toEqual(['10.0.0.8', '10.0.0.7']);
});

it('an alternative says so if it belongs to a later finding', async () => {
  const full = every(1, 400.5, 440, 'ERROR write failed: No space left on device');
  const [first, later] = [
    await alone([full]),
    await alone([full, AVATARS], { symptom: 'avatars are upside down' }),
  ];
  expect(first.ruled_out?.[0]?.why).not.toContain('later finding');
  expect(later.ruled_out?.[0]?.why).toContain('alternative to disk-full');
});

describe('a steady error', () => {
  const OFTEN = every(20, 0.5, 1_801, 'ERROR invoice has no currency');

  it('is no change and no episode', async () => {
    const answer = await alone([OFTEN], { symptom: 'avatars look wrong' });
    expect([answer.changes, answer.episodes, answer.findings]).toEqual([undefined, undefined, []]);
    expect(answer.steady).toEqual([expect.stringMatching(/^91x error store .*no currency$/)]);
  });

  it('is quoted as steady if it fits the symptom', async () => {
    const answer = await alone([OFTEN], { symptom: 'invoices are missing' });
    expect(answer.verdict).toMatch(/^No incident .* Throughout, store logged "invoice has no currency"/);
    expect([answer.episodes, answer.suspects, answer.findings]).toEqual([undefined, undefined, []]);
  });

  it('is an outage if it hits most of the work', async () => {
    const { findings } = await alone([every(1, 0.5, 1_801, 'ERROR invoice has no currency')]);
    expect(findings).toMatchObject([{ pattern: 'program-error', severity: 'high' }]);
  });

  it('does not become new by ending early', async () =>
    expect((await alone([every(20, 0.5, 1_300, 'ERROR invoice has no currency')])).changes).toBeUndefined());

  it('may come in many uneven spells', async () => {
    const spells = Array.from({ length: 20 }, (_, i) => 20 + 85 * i + ((i * 37) % 40));
    const { episodes } = await alone(
      spells.map((at, i) => every(1, at + 0.5, at + 3 + ((i * 7) % 9), 'ERROR invoice has no currency')),
    );
    expect(episodes).toBeUndefined();
  });

  it('does not hide an outage among its spells', async () => {
    const spells = Array.from({ length: 15 }, (_, i) => 20 + 85 * i + ((i * 37) % 30));
    const { episodes } = await alone([
      ...spells.map((at) => every(0.7, at + 0.5, at + 18, 'ERROR invoice has no currency')),
      every(0.2, 1_600.55, 1_700, 'ERROR invoice has no currency'),
    ]);
    expect(episodes?.map(({ start }) => Date.parse(start ?? ''))).toEqual([atSecond(1_600.55)]);
  });

  it('does not hide a new code', async () => {
    const { changes } = await alone([
      every(5, 0.5, 1_801, 'ERROR charge declined code=4012'),
      every(20, 1_500.7, 1_600, 'ERROR charge declined code=5077'),
    ]);
    expect(changes).toMatchObject([{ change: 'new', count: 5, text: expect.stringContaining('5077') }]);
  });
});

describe('start-up', () => {
  it('of another node hides nothing', async () => {
    const { changes } = await ask({
      'store.log': log4j(work(), '901.5 ERROR invoice has no currency'),
      'painter.log': log4j('900 INFO starting server', every(1, 901, 1_801, 'INFO drew tile #')),
    });
    expect(changes).toMatchObject([{ text: 'invoice has no currency' }]);
    expect(changes?.[0]?.note).toBeUndefined();
  });

  it.each([
    ['the same error as before', 'plugin folder is empty', false],
    ['another error', 'invoice has no currency', true],
  ])('after a restart, with %s', async (_, text, isNews) => {
    const start = (at: number, error: string) =>
      `${at} INFO starting server version 1.2.3\n${at + 0.5} ERROR ${error}`;
    const log = log4j(
      start(0, 'plugin folder is empty'),
      work(900, 1),
      '900 INFO received SIGTERM, shutting down',
      start(905, text),
      work(1_801, 906),
    );
    const { changes = [] } = await ask({ 'store.log': log }, { detail: 'full', maxBytes: 40_000 });
    const row = changes.findLast(({ level }) => level === 'error');
    expect([row?.text, row?.note === undefined]).toEqual([text, isNews]);
  });

  it('does not begin at `since`', async () => {
    const { changes } = await alone(['900.5 INFO switched to painter two'], { sinceMs: atSecond(900) });
    expect(changes).toMatchObject([{ text: 'switched to painter two' }]);
  });
});

it('a verdict has the words "root cause" only if it names one', async () => {
  const { verdict } = await alone(['900.5 ERROR job ended, Root Cause unknown']);
  expect(verdict).toContain('job ended');
  expect(verdict).not.toMatch(/root cause/i);
});
