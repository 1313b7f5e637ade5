/** Lazy initialization, for values that are costly to compute and not always needed. */

/**
 * Returns a function that computes a value on its first call and returns the same value afterward. After that call,
 * `compute` and all that it refers to can be garbage collected.
 */
export function once<T>(compute: () => T): () => T {
  let state: { compute: () => T } | { value: T } = { compute };
  return () => {
    if ('compute' in state) state = { value: state.compute() };
    return state.value;
  };
}
