/** How many records the steps of an analysis take on. `test/full/limits.test.ts` varies these. */
export const LIMITS = {
  /** The rows of the table. A row takes about 110 bytes, and 1 GiB of logs has up to 8 million. */
  rows: 8_000_000,

  // The steps below need a parse or an object for each record, so they choose theirs from the table.

  /** The records about one subject, such as tasks or versions, that are parsed. Of more, a search chooses the unusual. */
  followed: 25_000,
  /** The records that are parsed beside those, to show what is usual. */
  usual: 2_000,
  /** The records of the ids whose steps are compared. Ids with rare steps are always among them. */
  idRecords: 150_000,
  /** The requests that are tested one by one. Of more, half may be routine, and half failed, rejected or slow. */
  requests: 100_000,
  /** The lines whose size is tested for a collapse. */
  sizedLines: 10_000,
  /** The lines that are joined to spans by their trace id. */
  tracedLines: 25_000,
  /** In a log with more than its share of this many records, fewer repeats of a template are searched for phrases. */
  searchedRecords: 50_000,
  /** The records with a phrase of the catalog that detectors see. Each stands for those left out around it. */
  observations: 10_000,
};
