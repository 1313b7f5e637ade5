/** Undefined if the read fails, as when a process has ended or belongs to another user. */
export function orUndefined<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
