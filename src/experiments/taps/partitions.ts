/**
 * Decides which traffic a simulated network partition blocks. A partition separates the processes named `inside` from
 * those `outside`.
 */

/** A sender whose process could not be identified is named by its address, which has a colon. */
const isUnknown = (name: string): boolean => name.includes(':');

export interface Partition {
  readonly inside: readonly string[];
  /** Undefined for all processes, the command too. */
  readonly outside: readonly string[] | undefined;
  /** Whether a sender whose process could not be identified counts as outside. */
  readonly hasUnknown?: boolean;
  /** `out` blocks only what leaves the inside, and `in` only what enters it. Undefined blocks both. */
  readonly direction?: 'in' | 'out' | undefined;
  /** Whether the partition closes connections, instead of holding their bytes. */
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
