/** Lets a check run when the current test of Vitest or `node --test` ends. */

/** Does nothing outside a test. A check that throws fails the test. */
export type AfterTest = (check: () => void) => void;

/**
 * Vitest is the caller's runner and no dependency, so its name is typed as a string that the compiler does not resolve.
 */
const VITEST: string = 'vitest';

export async function findTestRunner(): Promise<AfterTest> {
  if (process.env.VITEST !== undefined && process.env.NODE_TEST_CONTEXT === undefined) {
    const vitest: { onTestFinished?: AfterTest } = await import(VITEST).catch(() => ({}));
    return (check) => {
      try {
        vitest.onTestFinished?.(check);
      } catch {
        // No test is running, as in `beforeAll`.
      }
    };
  }
  const { getTestContext } = await import('node:test');
  return (check) => {
    const context = getTestContext();
    if (context && 'after' in context) context.after(check);
  };
}
