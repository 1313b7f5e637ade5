import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { answerIn } from '../changes/answer-for.ts';

// Small logs written in the shape of the public bug report that each truth.json names. The labels are model-labelled.
const FOLDER = fileURLToPath(new URL('.', import.meta.url));
const NAMES = readdirSync(FOLDER).filter((name) => !name.endsWith('.ts'));
/** Their cause is a warning or a start-up line that no finding quotes: only the rest of the answer shows it. */
const NOT_LED = ['k8s-webhook-lease', 'yjs-imported-twice'];

describe.each(NAMES)('%s', (name) => {
  const truth = JSON.parse(readFileSync(`${FOLDER}${name}/truth.json`, 'utf8'));
  const isDecisive = (part: unknown) =>
    truth.decisive.some((phrase: string) =>
      JSON.stringify(part).toLowerCase().includes(phrase.toLowerCase()),
    );

  it('shows the decisive line whatever the findings say, and gives no all-clear', async () => {
    const { changes, other_lines, verdict } = await answerIn(`${FOLDER}${name}/logs`);
    expect(isDecisive([changes, other_lines])).toBe(true);
    expect(verdict).not.toMatch(/^No failure/);
  });

  it(NOT_LED.includes(name) ? 'is not sure of another cause' : 'leads to the cause', async () => {
    const [first] = (await answerIn(`${FOLDER}${name}/logs`)).findings;
    if (NOT_LED.includes(name)) expect(first?.confidence).toBeLessThan(0.8);
    else
      expect(truth.patterns.includes(first?.pattern) || isDecisive([first?.title, first?.evidence])).toBe(
        true,
      );
  });
});
