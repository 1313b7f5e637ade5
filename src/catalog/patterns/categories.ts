/** The categories and severities by which the catalog (`patterns/`) classifies known failures. */

/** The folders of the catalog, one per area of failure. They are also the values of the `check` argument. */
export const CATEGORIES = [
  'consensus',
  'message-ordering',
  'state-sync',
  'network-partition',
  'performance',
  'liveness',
  'node',
] as const;
export type Category = (typeof CATEGORIES)[number];

/** From the most severe to the least. */
export const SEVERITIES = ['critical', 'high', 'medium', 'low', 'info'] as const;
export type Severity = (typeof SEVERITIES)[number];
