// Summaries of a scorer's rows. A row counts for a measure only if it has that key.
import { print } from './server.mjs';

function valuesOf(rows, key) {
  return rows.map((row) => row[key]).filter((value) => value !== undefined);
}

/** The mean of a number, or the share of the rows in which a flag is set. */
export function mean(rows, key, digits = 3) {
  const values = valuesOf(rows, key);
  if (values.length === 0) return null;
  return Number((values.reduce((sum, value) => sum + Number(value), 0) / values.length).toFixed(digits));
}

export function means(rows, keys) {
  return Object.fromEntries(keys.map((key) => [key, mean(rows, key)]));
}

export function median(rows, key) {
  const values = valuesOf(rows, key).toSorted((a, b) => a - b);
  return values[values.length >> 1] ?? null;
}

/** Prints `lines` and the summary, or with `json` the summary and every row. */
export function report({ summary, rows, lines, json }) {
  if (!json) for (const line of lines) print(line);
  print(JSON.stringify(json ? { summary, rows } : summary, null, 1));
}
