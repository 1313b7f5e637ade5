/** The error for mistakes in the input, which is shown as a plain message without a stack trace. */

/**
 * A problem that the caller can fix: no such file, a path outside the allowed folders, a malformed time.
 * The message says what was wrong, what was expected and what to try. It puts parameter names in double quotes
 * (`"max_bytes"`), which the command line shows as flags, and names from the data in single quotes or in a list after a
 * colon. Warnings, hints and omissions follow the same convention.
 */
export class UserError extends Error {
  override readonly name = 'UserError';
}

/** For `catch`: turns a `UserError` into undefined, and throws any other error. */
export function ignoreUserError(error: unknown): undefined {
  if (error instanceof UserError) return undefined;
  throw error;
}
