/**
 * Returns a function that computes a value on its first call and returns the same value afterward. It then lets go of
 * `compute`, and of all that it refers to.
 */
export function once<T>(compute: () => T): () => T {
  let state: { compute: () => T } | { value: T } = { compute };
  return () => {
    if ('compute' in state) state = { value: state.compute() };
    return state.value;
  };
}
