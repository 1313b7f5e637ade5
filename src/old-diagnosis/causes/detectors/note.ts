/** Why a line is quoted, if its text does not show that. `answer/explain/notes.ts` has the words. */
export type Note = LineRole | { readonly kind: 'never-reached'; readonly receiver: string };

/** The notes that need no data. */
export type LineRole =
  // Processes
  | 'last-line'
  | 'before-down'
  | 'exit-error'
  | 'restart'
  | 'before-gap'
  | 'after-gap'
  | 'before-silence'
  | 'after-silence'
  | 'recovery'
  | 'change'
  | 'previous-leader'
  // Clocks
  | 'before-jump'
  | 'jumped-back'
  | 'jumped-forward'
  // Tasks and messages
  | 'task-taken'
  | 'task-done'
  | 'task-failed'
  | 'claim-expired'
  | 'task-last-seen'
  | 'last-task'
  | 'peer-works'
  | 'first-attempt'
  | 'never-processed';

/** What two lines show side by side. */
export type PairKind =
  | 'no-progress'
  | 'double-claim'
  | 'repeated-effect'
  | 'divergence'
  | 'regression'
  | 'growth'
  | 'lost-update'
  | 'slowdown'
  | 'stale-version'
  | 'duplicate'
  | 'reordering'
  | 'late-arrival'
  | 'late-processing';
