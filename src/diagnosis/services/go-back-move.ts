import type { Hypothesis } from '../hypothesis.ts';
import { clock } from '../wording.ts';

/** What to do first about a fault that came with a release or a setting, which `who` got at `changedMs`. */
export function goBackMove(who: string, changedMs: number): Hypothesis['firstMove'] {
  return {
    lasting: `roll ${who} back to the release and configuration from before ${clock(changedMs)}, unless data was written that only the new version can read`,
    over: `find what changed on ${who} at ${clock(changedMs)} (code, configuration, secrets, flags)`,
  };
}
