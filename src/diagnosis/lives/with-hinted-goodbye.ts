import { hintFinder } from '../../signals/hint-finder.ts';
import { UNREACHABLE } from '../absences/absences.ts';
import { type Case, observationsAbout } from '../case.ts';
import type { Life } from './lives.ts';

const MOMENT_MS = 2_000;
/** After the time and the ids of a record; more words say which part of the process ends. */
const FEW_WORDS = 3;

/**
 * A life as one that ended in order, where its last record is hardly more than a word of goodbye, is no everyday
 * talk, and others lose the node just then.
 */
export function withHintedGoodbye(input: Case, life: Life, next: Life | undefined): Life {
  const { node, ending, endMs, lastLine } = life;
  if (ending !== 'unclean' || lastLine === undefined || next?.startBy?.before !== 'rare') return life;
  const goodbyes = input.catalogue.hints.filter(({ signal }) => signal === 'process-stopping');
  const words =
    lastLine.text
      .split(/\d/)
      .at(-1)
      ?.match(/[a-z]{2,}/gi) ?? [];
  if (words.length > FEW_WORDS || hintFinder(goodbyes)(words.join(' ')) === undefined) return life;
  const isLostThen = observationsAbout(input, node).some(
    ({ signal, timeMs }) => UNREACHABLE.includes(signal) && Math.abs(timeMs - endMs) <= MOMENT_MS,
  );
  return isLostThen ? { ...life, ending: 'orderly' } : life;
}
