/** Gives a whole number below its argument. */
export type Random = (below: number) => number;

export function randomFrom(seed: number): Random {
  let state = seed * 7919;
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}
