/** Which processes cannot reach which. */

/** A sender that was not found is named by its address. */
const isUnknown = (name: string): boolean => name.includes(':');

export interface Partition {
  readonly inside: readonly string[];
  /** Undefined for all processes, the command too. */
  readonly outside: readonly string[] | undefined;
  /** Whether a sender that was not found counts as outside. */
  readonly hasUnknown?: boolean;
  /** `out` if only what leaves the inside is stopped. */
  readonly direction?: 'in' | 'out' | undefined;
  /** Whether it closes connections, instead of holding their bytes. */
  readonly reset?: boolean | undefined;
}

/** What happens to bytes on their way from one process to another. Undefined if they pass. */
export function blockOf(
  partitions: Iterable<Partition>,
  from: string,
  to: string,
): 'hold' | 'reset' | undefined {
  let block: 'hold' | undefined;
  for (const { inside, outside, hasUnknown, direction, reset } of partitions) {
    const crosses = (near: string, far: string): boolean =>
      inside.includes(near) &&
      (outside === undefined || outside.includes(far) || (hasUnknown === true && isUnknown(far)));
    if ((direction !== 'in' && crosses(from, to)) || (direction !== 'out' && crosses(to, from))) {
      if (reset) return 'reset';
      block = 'hold';
    }
  }
  return block;
}
