import type { RecordSample } from '../scan/variants.ts';
import { bodyOf } from './record-text.ts';
import type { Gravity } from './types.ts';

/** Most serious first. */
const GRAVITIES: readonly Gravity[] = ['fatal', 'error', 'exception', 'warning', 'suspect', 'plain'];

/** `java.io.IOException: ...` or `KeyError: ...` inside a message. */
const INLINE_EXCEPTION = /\b[A-Z]\w{1,60}(?:Exception|Error)(?:: |\(\S)/;

/** Everyday English for something that went wrong. It decides only what is shown first, never a diagnosis. */
export const FAILURE_WORDS =
  /\b(?:fail(?:s|ed|ing|ure)?|error|exception|fatal|panic|abort\w{0,3}|crash\w{0,3}|kill\w{0,3}|died|dead|lost|broken|corrupt\w{0,3}|invalid|illegal|bad|refus\w{2,3}|reject\w{0,3}|denied|forbidden|timed out|expired|exceed\w{0,3}|exhausted|missing|retrying|dropp\w{2,3}|cannot|can't|could not|couldn't|unable|not (?:found|enough|allowed|responding)|no such|too (?:many|long|large|slow)|out of|un(?:reach|avail|us|recover|schedul)able|un(?:healthy|expected|defined|authorized))\b(?![=_]|: ?(?:0|false|null)\b)/i;

/** How serious a record looks: by its level, its stack trace, then its words. */
export function gravityOf(sample: RecordSample, hasFailureSignal = false): Gravity {
  const { level } = sample;
  if (level === 'fatal' || level === 'error') return level;
  const body = bodyOf(sample);
  const isVerbose = level === 'debug' || level === 'trace';
  if (sample.trace !== undefined || INLINE_EXCEPTION.test(body)) return isVerbose ? 'suspect' : 'exception';
  if (level === 'warn') return 'warning';
  return !isVerbose && (hasFailureSignal || FAILURE_WORDS.test(body)) ? 'suspect' : 'plain';
}

/** Whether a gravity is at least as serious as another. */
export function isAtLeast(gravity: Gravity, least: Gravity): boolean {
  return GRAVITIES.indexOf(gravity) <= GRAVITIES.indexOf(least);
}
