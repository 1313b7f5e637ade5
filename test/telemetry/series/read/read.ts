import { readMetrics } from '#analysis/metrics/metrics-input';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';

export const T0 = Date.UTC(2026, 10, 2, 10);

/** Reads files, or one text as `m.csv`. Series are keyed by id, with plain arrays. */
export async function read(files, options = {}, context = {}) {
  const baseFolder = temporaryFolder(
    typeof files === 'string' || Buffer.isBuffer(files) ? { 'm.csv': files } : files,
  );
  const result = await readMetrics(['.'], options, { baseFolder, ...context });
  const plain = result.series.map((one) => ({ ...one, times: [...one.times], values: [...one.values] }));
  return {
    ...result,
    series: plain,
    ids: plain.map(({ id }) => id),
    byId: Object.fromEntries(plain.map((one) => [one.id, one])),
    values: Object.fromEntries(plain.map(({ id, values }) => [id, values])),
  };
}

/** `count` lines. */
export const lines = (count, lineOf) => Array.from({ length: count }, (_, i) => `${lineOf(i)}\n`).join('');

/** Epoch seconds, ten apart. */
export const second = (i) => T0 / 1000 + i * 10;
