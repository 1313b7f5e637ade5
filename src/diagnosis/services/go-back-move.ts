import type { Hypothesis } from '../hypothesis.ts';

/** What to do first about a fault that came with a release or a setting of `who`. */
export function goBackMove(who: string): Hypothesis['firstMove'] {
  return {
    lasting: `go back to the release and the settings that ${who} had before <time>, unless data was written that only the new ones read`,
    over: `find what was changed on ${who} at <time> (a release, a setting), and what became of the work that failed`,
  };
}
