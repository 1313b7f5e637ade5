import { expect } from 'vitest';
import { toolsOf } from '#app/tools/index';
import { dropEmpty } from '#common/safety/safe-output';

/** Fails unless an answer fits the tool's complete output schema and has no field that the schema lacks. */
export function expectValidAnswer(toolName: string, answer: unknown): void {
  const parsed = toolsOf(true)
    .find(({ name }) => name === toolName)
    ?.output.safeParse(answer);
  expect(parsed?.error?.issues, `the answer of ${toolName} does not fit its schema`).toBeUndefined();
  // Parsing removes unknown fields, and adds the empty ones that were left out.
  expect(answer, `the answer of ${toolName} has a field that its schema lacks`).toEqual(
    dropEmpty(parsed?.data),
  );
}
