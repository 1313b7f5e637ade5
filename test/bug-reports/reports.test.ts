import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { answerIn } from '../old-diagnosis/changes/answer-for.ts';

// Small logs written in the shape of the public bug report that each truth.json names. The labels are model-labelled.
const FOLDER = fileURLToPath(new URL('.', import.meta.url));
const NAMES = readdirSync(FOLDER).filter((name) => !name.endsWith('.ts'));
/** In these, the cause is a warning or startup line that no finding quotes. Only the rest of the answer shows it. */
const WITHOUT_FINDING = ['k8s-webhook-lease', 'yjs-imported-twice'];

describe.each(NAMES)('%s', (name) => {
  const truth = JSON.parse(readFileSync(`${FOLDER}${name}/truth.json`, 'utf8'));
  const isDecisive = (part: unknown) =>
    truth.decisive.some((phrase: string) =>
      JSON.stringify(part).toLowerCase().includes(phrase.toLowerCase()),
    );

  it('shows the decisive line regardless of the findings, and does not report a healthy system', async () => {
    // A concise answer does not repeat the lines that a finding quotes.
    const options = { detail: 'full', maxBytes: 20_000 } as const;
    const { changes, steady, other_lines, verdict } = await answerIn(`${FOLDER}${name}/logs`, options);
    expect(isDecisive([changes, steady, other_lines])).toBe(true);
    expect(verdict).not.toMatch(/^No failure/);
  });

  it(
    WITHOUT_FINDING.includes(name) ? 'is not confident of another cause' : 'leads to the cause',
    async () => {
      const [first] = (await answerIn(`${FOLDER}${name}/logs`)).findings;
      if (WITHOUT_FINDING.includes(name)) expect(first?.confidence ?? 0).toBeLessThan(0.8);
      else
        expect(truth.patterns.includes(first?.pattern) || isDecisive([first?.title, first?.evidence])).toBe(
          true,
        );
    },
  );
});
