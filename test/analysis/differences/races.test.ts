import { describe, expect, it } from 'vitest';
import { compare, type Line } from './compare-runs.ts';

const reply = (words: string) => `db -> api #3: ${words} (answered in 0.41 ms: GET)`;

describe('values', () => {
  it.each<[string, string, (isBad: boolean, n: number) => Line]>([
    ['with balance=-5', 'balance=-5', (isBad) => `INFO settled balance=${isBad ? -5 : 5}`],
    ['with a negative "left"', 'left=-', (isBad, n) => `INFO sold left=${isBad ? -n : n}`],
    ['with a negative "stock.left"', 'left=-', (isBad, n) => ({ stock: { left: isBad ? -n : n } })],
    ['with a negative "left"', 'left=-', (isBad, n) => ({ stock: { left: 1 }, left: isBad ? -n : n })],
    ['db sends a reply to GET like this with "-1"', ': -1', (isBad) => reply(isBad ? '-1' : '1')],
    ['with user=null', '"user":null', (isBad, n) => ({ user: isBad ? null : `u${n}` })],
    ['with owner=null', '"owner":null', (isBad, n) => reply(`{"owner":${isBad ? null : `"w${n}"`}}`)],
    ['with owner=""', '"owner":""', (isBad, n) => ({ owner: isBad ? '' : `w${n}` })],
    ['with owner=""', 'owner= ', (isBad, n) => `INFO loaded owner=${isBad ? '' : `w${n}`} tries=1`],
    ['with cached=false', 'cached=false', (isBad) => ({ cached: !isBad })],
    ['no line like this from api has the field "lease"', 'loaded', (isBad, n) => (isBad ? {} : { lease: n })],
    ['has the field "etag"', '{"id":', (isBad, n) => reply(`{"id":${n}${isBad ? '' : `,"etag":"x${n}"`}}`)],
    ['with version=1.2.3', '1.2.3', (isBad) => ({ version: isBad ? '1.2.3' : '1.3.0' })],
    ['with version=1.10', '1.10', (isBad) => `INFO api version=${isBad ? '1.10' : '1.1'}`],
    ['with app_version=2.3', '2.3', (isBad) => `INFO api app_version=${isBad ? '2.3' : '2.4'}`],
    ['with version=3.20', '3.20', (isBad) => ({ version: isBad ? '3.20' : '3.2' })],
    ['with version=2024-01-01', '2024', (isBad) => `INFO api version=${isBad ? 2024 : 2025}-01-01`],
    ['with commit=3f2a9c1d77ab', '3f2a', (isBad) => `INFO up commit=${isBad ? '3f2a' : '4e1b'}9c1d77ab`],
  ])('are seen: %s', async (what, quoted, lineOf) => {
    const { differences } = await compare((isBad, run) => [lineOf(isBad, 3 + 7 * run)]);
    expect(differences).toMatchObject([
      {
        what: expect.stringContaining(what),
        bad: '10 of 10',
        good: '0 of 10',
        text: expect.stringContaining(quoted),
      },
    ]);
  });

  it.each<[string, (isBad: boolean, run: number) => Line]>([
    ['a sign that both groups have', (_, run) => `INFO settled balance=${run % 2 ? -5 : 5}`],
    ['a null that both groups have', (_, run) => ({ user: run % 2 ? null : 'bob' })],
    ['a field that both groups may lack', (_, run) => (run % 2 ? {} : { lease: 1 })],
    ['a date that is no version', (isBad) => `INFO report day=${isBad ? 2024 : 2025}-01-01`],
  ])('do not differ in %s', async (_, lineOf) => {
    expect((await compare((isBad, run) => [lineOf(isBad, run)])).differences).toEqual([]);
  });

  it('have no sign if a hyphen joins two words', async () => {
    const { differences } = await compare((isBad) => [`INFO copied part(a)-${isBad ? 5 : 6}`]);
    expect(differences).toMatchObject([{ what: 'api logs a line like this with "5"' }]);
  });

  it.each<(isBad: boolean) => Line>([
    (isBad) => `INFO login password=${isBad ? -987654 : 987654}`,
    (isBad) => ({ password: isBad ? -987654 : 987654 }),
    (isBad) => `INFO login token=${isBad ? 'Zm9v/c2VjcmV0987654==' : 'YmFy'}`,
  ])('show no secret as a negative number or a key', async (lineOf) => {
    expect(JSON.stringify(await compare((isBad) => [lineOf(isBad)]))).not.toContain('987654');
  });
});

describe('one run against one', () => {
  const joining = (ours: string, theirs: string) =>
    compare((isBad) => [`INFO joined the room as member=${isBad ? ours : theirs} with no history`], {
      runs: 1,
    });

  it.each([
    ['9H5Hul', 'x7Kq2B'],
    ['k3j9x0', 'p0q7z2'],
    ['xdPbqc', 'MfoB_z'],
  ])('does not differ in the random id %s', async (ours, theirs) => {
    expect((await joining(ours, theirs)).differences).toEqual([]);
  });

  it.each([
    ['utf8mb4', 'latin1'],
    ['readOnly', 'readWrite'],
    ['x86_64', 'arm64'],
  ])('differs in the word %s', async (ours, theirs) => {
    expect((await joining(ours, theirs)).differences[0]?.text).toContain(`member=${ours}`);
  });
});

describe('consequences', () => {
  const STEPS = [
    'queued the job',
    'a worker is busy',
    'opened a transaction now',
    'stored',
    'sent mail to the user today',
    'released all of its locks at last',
  ].map((step) => `INFO ${step}`);

  /** The second job is lost after a retry, which does no harm in two of the good runs. */
  const lostJob = (isBad: boolean, run: number) => [
    ...STEPS,
    ...(isBad || run < 2 ? ['INFO conflict, trying again'] : []),
    ...(isBad ? ['ERROR the second job never ran'] : STEPS),
  ];

  it('are one row, after a cause that some good runs have too', async () => {
    const { verdict, differences, omissions } = await compare(lostJob);
    expect(differences).toMatchObject([
      { what: 'api logs a line like this', text: 'conflict, trying again', good: '2 of 10' },
      { what: 'api logs an error like this', text: 'the second job never ran' },
      {
        what: 'the number of lines like this from api is 1 or less (5 later differences are folded into this row)',
        text: 'queued the job',
        file: expect.stringMatching(/^passed/),
        line: 7,
      },
    ]);
    expect(verdict).toMatch(/^8 differences between 10 bad runs and 10 good ones, folded into 3 rows\./);
    expect(omissions).toMatchObject([{ count: 5 }]);
  });

  it('are listed last if the limit is raised', async () => {
    const { differences, omissions } = await compare(lostJob, { limit: 50 } as never);
    expect(differences.slice(3).map(({ text }) => `INFO ${text}`)).toEqual(STEPS.slice(1));
    expect(omissions).toBeUndefined();
  });

  it('of a job that runs twice are one row, which quotes the first line too many', async () => {
    const { differences } = await compare((isBad) => [...STEPS, ...(isBad ? STEPS : [])]);
    expect(differences).toMatchObject([
      { what: expect.stringContaining('is 2 or more (5 later'), text: 'queued the job', line: 7 },
    ]);
  });

  it('do not include a line that bad runs lack without lacking the earlier one', async () => {
    const { differences } = await compare(
      (isBad, run) => [
        'INFO started',
        ...(isBad && run > 1 ? [] : ['INFO cache was warmed']),
        ...(isBad && run < 18 ? [] : ['INFO lease renewed for a minute']),
      ],
      { runs: 20 },
    );
    expect(differences).toMatchObject([{ text: 'cache was warmed' }, { text: 'lease renewed for a minute' }]);
  });

  it('do not include an error or a value after many new lines', async () => {
    const { differences } = await compare((isBad) => [
      ...(isBad ? [...STEPS, 'ERROR charged twice'] : []),
      `INFO total charges=${isBad ? 2 : 1}`,
    ]);
    expect(differences.slice(3).map(({ text }) => text)).toEqual(['charged twice', 'total charges=2']);
  });
});

describe('rows', () => {
  it('do not call a held message missing', async () => {
    const set = 'api -> db #1: SET seat taken';
    const { differences } = await compare((isBad) => [isBad ? `${set} (held 250 ms)` : set]);
    expect(differences).toMatchObject([{ what: 'api sends a message like this with "held"' }]);
  });

  it('order messages by their arrival', async () => {
    const messages = ['api -> db #1: GET seat', 'worker -> db #2: DEL the old lock'];
    const { differences } = await compare((isBad) => (isBad ? messages : messages.toReversed()));
    expect(differences).toMatchObject([
      { what: 'the first message arrives before the second message arrives' },
    ]);
  });

  it('quote a long line whole, and the verdict gives its place instead of a part', async () => {
    const text = `expected ${'one more word '.repeat(30)}at the end`;
    const { verdict, differences } = await compare((isBad) => [
      'INFO up',
      ...(isBad ? [`INFO ${text}`] : []),
    ]);
    expect(differences[0]?.text).toBe(text);
    expect(verdict).toMatch(/10 of 10 against 0 of 10, at failed\/run-\d\/api\.log:2\.$/);
  });
});
