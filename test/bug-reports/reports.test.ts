import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { analyzeLogs } from '#index';

// Small logs written in the shape of the public bug report that each truth.json names. The labels are model-labelled.
const FOLDER = fileURLToPath(new URL('.', import.meta.url));
const NAMES = readdirSync(FOLDER).filter((name) => !name.endsWith('.ts'));

it.each(NAMES)('%s: the page shows the decisive line, and no wrong root cause or all-clear', async (name) => {
  const truth = JSON.parse(readFileSync(`${FOLDER}${name}/truth.json`, 'utf8'));
  const isDecisive = (text: string): boolean =>
    truth.decisive.some((phrase: string) => text.toLowerCase().includes(phrase.toLowerCase()));
  const paths = [`${FOLDER}${name}/logs`];
  const { verdict, page } = await analyzeLogs({ paths, format: 'text' });
  expect(isDecisive(page)).toBe(true);
  expect(verdict).not.toMatch(/^No failure/);
  const cause = (await analyzeLogs({ paths })).findings?.find(({ confirmed }) => confirmed);
  if (cause)
    expect(truth.patterns.includes(cause.pattern) || isDecisive(JSON.stringify(cause.evidence))).toBe(true);
});
