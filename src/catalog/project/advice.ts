import type { ProjectPattern } from './project-pattern.ts';

/** Its advice, marked as the project's text. None if it has none. */
export function adviceOf({ advice }: ProjectPattern): string[] {
  return advice === undefined ? [] : [`the project's pattern file says: "${advice}"`];
}
