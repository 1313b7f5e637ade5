import { describe, expect, it } from 'vitest';
import { diagnoseFiles, timeAt } from './diagnose-files.ts';
import { type Random, randomFrom } from './random.ts';

const SECONDS = 400;
const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 30) }, (_, i) => i + 1);
/** The oracle: a plain search of the bytes. */
const FAILURE = /failed|refused|timed out|corrupt|Error/;
/** Each planted line begins with words that no other has. */
const OWN_WORDS = /\b[a-z]{8} [a-z]{8}\b/;
const WORDINGS = ['failed', 'was refused', 'timed out', 'is corrupt', 'threw java.lang.LinkageError'];

type Format = (second: number, level: string, message: string, detail?: string) => string;

const FORMATS: Format[] = [
  (second, level, message, detail) =>
    `${timeAt(second)} ${level.toUpperCase()} ${message}${detail ? ` detail="${detail}"` : ''}`,
  (second, level, message, detail) =>
    `time=${timeAt(second)} level=${level} msg="${message}"${detail ? ` detail="${detail}"` : ''}`,
  (second, level, msg, detail) => JSON.stringify({ time: timeAt(second), level, msg, detail }),
];

function wordFrom(random: Random): string {
  return Array.from({ length: 4 }, () => 'bdgklmnprstvz'[random(13)] + 'aeiou'[random(5)]).join('');
}

/** A log of routine records, with failures in every position that a parser may give them. */
function plant(random: Random): string {
  const format = FORMATS[random(FORMATS.length)];
  const words = (count: number) => Array.from({ length: count }, () => wordFrom(random)).join(' ');
  const failure = () => `${words(3 + random(3))} ${WORDINGS[random(WORDINGS.length)]}`;
  const level = () => ['debug', 'info', 'warn', 'error'][random(4)];
  const some = (line: () => string) => Array.from({ length: 1 + random(3) }, line);
  const frame = '\tat com.acme.Store.commit(Store.java:12)';
  const positions: ((second: number) => string[])[] = [
    (second) => [format(second, level(), failure())],
    (second) => Array(2 + random(4)).fill(format(second, level(), failure())),
    (second) => [format(second, level(), `${words(80)} ${failure()}`)],
    (second) => [format(second, level(), 'report follows'), ...some(failure)],
    (second) => [format(second, level(), 'report follows'), ...some(() => `    ${failure()}`)],
    (second) => [format(second, level(), failure()), ...some(failure)],
    (second) => [format(second, 'error', 'write stopped'), 'java.io.IOException: closed', frame, failure()],
    () => [...Array.from({ length: 60 }, (_, i) => `[tick] queued=${i}`), failure()],
    () => some(failure),
    (second) => [format(second, 'info', 'handled call in 12 ms', failure())],
  ];
  const spacing = [8, 40, 150][random(3)];
  const lines = Array.from({ length: SECONDS }, (_, second) => [
    format(second, 'info', `handled call in ${10 + random(9)} ms`, 'cache was warm'),
    ...(random(spacing) === 0 || second === SECONDS / 2 ? positions[random(positions.length)](second) : []),
  ]);
  return `${lines.flat().join('\n')}\n`;
}

/** The number of records and lines that the closing line of a page counts. */
function countLeftOut(page: string): number {
  const closing = page.split('\n').find((line) => line.startsWith('Left out:')) ?? '';
  const counts = [...closing.matchAll(/(\d+) (?:records?\)|other lines?)/g)];
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}

/** The number of records that a row counts beside the one that it quotes, although their fields differ. */
function countAlike(page: string): number {
  const rows = page.split('\n').filter((row) => /: handled call [^|]+$/.test(row) && FAILURE.test(row));
  return rows.reduce((sum, row) => sum + Number(/ (\d+)x/.exec(row)?.[1] ?? 1) - 1, 0);
}

describe('each line that is worded as a failure', () => {
  it.each(SEEDS)('is quoted or counted, with seed %i', async (seed) => {
    const random = randomFrom(seed);
    const files = { 'api.log': plant(random), 'db.log': plant(random) };
    const size = [undefined, undefined, 2000][random(3)];
    const { page } = await diagnoseFiles(files, { format: 'text', max_bytes: size });
    const planted = Object.values(files)
      .flatMap((text) => text.split('\n'))
      .filter((line) => FAILURE.test(line));
    const absent = planted.filter((line) => !page.includes(OWN_WORDS.exec(line)?.[0] ?? line));
    expect(planted.length).toBeGreaterThan(1);
    expect(countLeftOut(page) + countAlike(page), `${absent.join('\n')}\n${page}`).toBeGreaterThanOrEqual(
      absent.length,
    );
    expect(countLeftOut(page), page).toBeLessThanOrEqual(2 * planted.length);
  });
});
