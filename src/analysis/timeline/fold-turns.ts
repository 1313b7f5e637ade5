import { groupBy } from '../../statistics/collections.ts';
import { iso } from '../iso.ts';
import { TAKES_LEAD, type Turn } from './turns-of.ts';

const SAME_MS = 2_000;
/** What several nodes do within so long is told as one turn. */
const TOGETHER_MS = 5_000;
/** What one node does more often than this is told once, unless so long a calm parts the times: a back-off is shorter. */
const OFTEN = 3;
const CALM_MS = 360_000;
const MOST_NAMES = 4;

/** Tells once what a node says again and again, and what several go through together. Each new leader stays a turn. */
export function foldTurns(turns: readonly Turn[]): Turn[] {
  const single = runsOf(turns, ofNode, within(SAME_MS)).map(([first]) => first);
  const leads = ({ event }: Turn): boolean => event.startsWith(TAKES_LEAD);
  const others = single.filter((turn) => !leads(turn));
  const once = runsOf(others, ofNode, within(CALM_MS)).flatMap(withCount);
  return [...single.filter(leads), ...runsOf(once, ({ event }) => event, isBeside).map(withOthers)];
}

type Run = [Turn, ...Turn[]];
type GoesOn = (run: Run, turn: Turn) => boolean;

/** Turns of one key, in order of time, parted where one does not go on with those before. */
function runsOf(turns: readonly Turn[], keyOf: (turn: Turn) => string, goesOn: GoesOn): Run[] {
  const inOrder = turns.toSorted((a, b) => a.timeMs - b.timeMs);
  return [...groupBy(inOrder, keyOf).values()].flatMap((group) => {
    const runs: Run[] = [];
    for (const turn of group) {
      const run = runs.at(-1);
      if (run && goesOn(run, turn)) run.push(turn);
      else runs.push([turn]);
    }
    return runs;
  });
}

function ofNode({ node, event }: Turn): string {
  return `${node} ${event}`;
}

function within(gapMs: number): GoesOn {
  return (run, turn) => turn.timeMs - (run.at(-1) ?? turn).timeMs < gapMs;
}

function isBeside([first]: Run, turn: Turn): boolean {
  return turn.node !== first.node && turn.timeMs - first.timeMs <= TOGETHER_MS;
}

function withCount(run: Run): Turn[] {
  if (run.length <= OFTEN) return run;
  const [first] = run;
  const until = iso((run.at(-1) ?? first).timeMs);
  return [{ ...first, event: `${first.event} (${run.length} times until ${until})` }];
}

function withOthers([first, ...others]: Run): Turn {
  const names = [...new Set(others.map(({ node }) => node))];
  if (names.length === 0) return first;
  const more = names.length > MOST_NAMES ? ` and ${names.length - MOST_NAMES} more` : '';
  return { ...first, event: `${first.event}; also ${names.slice(0, MOST_NAMES).join(', ')}${more}` };
}
