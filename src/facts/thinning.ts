/** A log of so many bytes tells in a sample of its records what it has to tell. */
export const LONG_LOG_BYTES = 32 * 1024 * 1024;
/** Up to here each record's numbers are looked at, then every second, every third, and at last every eighth. */
const THINNING = 500;
const SPARSE = 8;
/** Up to here each text of a long log is searched for ids, then blocks of 256 records, further and further apart. */
const TEXT_THINNING = 256;

/** Whether a record's numbers are looked at, by its place among those of its kind. */
export function isSampled(count: number, sparse: boolean): boolean {
  if (sparse) return count % SPARSE === 0;
  return count < THINNING || count % Math.min(SPARSE, 1 + Math.floor(count / THINNING)) === 0;
}

/** Whether a record's text is passed over in the search for ids. Of a short log none is: a queue shows only where all are known. */
export function isBetweenBlocks(count: number, sparse: boolean): boolean {
  return sparse && count > TEXT_THINNING && (count >> 8) % (1 + Math.floor(count / TEXT_THINNING)) !== 0;
}
