/** Records that a source counted instead of sending them. They are taken to be evenly spaced between two times. */
export interface Omitted {
  fromMs: number;
  toMs: number;
  count: number;
}

/** Divides omitted records into equal parts about `stepMs` apart, and visits the middle and the count of each. */
export function spread(
  { fromMs, toMs, count }: Omitted,
  stepMs: number,
  maxParts: number,
  visit: (timeMs: number, count: number) => void,
): void {
  const parts = Math.min(count, maxParts, Math.max(1, Math.ceil((toMs - fromMs) / stepMs)));
  for (let i = 0; i < parts; i++) {
    const own = Math.round((count * (i + 1)) / parts) - Math.round((count * i) / parts);
    visit(fromMs + ((toMs - fromMs) * (i + 0.5)) / parts, own);
  }
}
