import type { Hypothesis } from '../hypothesis.ts';
import { clock } from '../wording.ts';

/** What to do first about a fault that came with a release or a setting, which `who` got at `changedMs`. */
export function goBackMove(who: string, changedMs: number): Hypothesis['firstMove'] {
  return {
    lasting: `go back to the release and the settings that ${who} had before ${clock(changedMs)}, unless data was written that only the new ones read`,
    over: `find what was changed on ${who} at ${clock(changedMs)} (code, settings, secrets, flags)`,
  };
}
