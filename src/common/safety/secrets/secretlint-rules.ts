/**
 * Runs the rules of the secretlint library, which know the token formats of many vendors, synchronously on a piece
 * of text.
 */

import { createRequire } from 'node:module';
import type { TextRange } from '../../text-range.ts';

/** The part of secretlint's rule interface that is used here. Its own engine is asynchronous; the rules are not. */
interface Preset {
  rules: readonly {
    meta: { id: string; type: string };
    create(context: RuleContext, options: object): { file?(source: ScannedText): unknown };
  }[];
}

interface RuleContext {
  createTranslator(): () => undefined;
  report(finding: { range: readonly [number, number] }): void;
}

interface ScannedText {
  content: string;
}

/** This rule is skipped, because it inspects whole key files, which it recognizes by their extension. */
const FILE_RULE = '@secretlint/secretlint-rule-gcp';

let scan: ((content: string) => TextRange[]) | undefined;

/**
 * Finds the tokens that secretlint's recommended rules know. The first call loads them, which takes about 25 ms.
 * The caller must bound the length of `word`: the expressions of the rules are not known to be linear.
 */
export function scanWithSecretlint(word: string): TextRange[] {
  scan ??= createScanner(createRequire(import.meta.url)('@secretlint/secretlint-rule-preset-recommend'));
  return scan(word);
}

function createScanner({ rules }: Preset): (content: string) => TextRange[] {
  const found: TextRange[] = [];
  const context: RuleContext = {
    createTranslator: () => () => undefined,
    report: ({ range: [start, end] }) => found.push({ start, end }),
  };
  const handlers = rules
    .filter(({ meta }) => meta.type === 'scanner' && meta.id !== FILE_RULE)
    .map((rule) => rule.create(context, {}));
  return (content) => {
    for (const handler of handlers) handler.file?.({ content });
    return found.splice(0);
  };
}
