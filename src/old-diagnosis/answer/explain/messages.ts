import { maxBy } from '../../../common/collections.ts';
import { clock, duration, percent } from '../../../common/format-numbers.ts';
import { counted } from '../../../common/plural.ts';
import { listNames } from '../../../system/node.ts';
import type { Candidate, EvidenceLine, MessageData, Phrase } from '../../causes/detectors/detector.ts';
import { placesOf } from '../../records/nodes/evidence.ts';
import { isEstimated, lineCount } from '../../records/observations/spells.ts';
import { amount, during, quoteMessage, size, when } from './format.ts';
import { describePhrase } from './phrases.ts';
import { matchedWords } from './quotes.ts';

/** `<name>`, `<name:format>` or `<name:count:noun>`. A flag, `<name?>` or `<!name?>`, prints nothing. */
const PLACEHOLDER = /<(!?)([a-z][a-zA-Z]*)(\?|:[^<>]{1,60})?>/g;
/** The placeholders whose text is capitalized at the start of a sentence. */
const CAPITALIZED = new Set(['onset', 'during', 'lines']);

const NUMBER_FORMATS: Readonly<Record<string, (value: number) => string>> = {
  duration,
  time: clock,
  bytes: size,
  percent,
};

/** The placeholders that every message may use. A candidate's data overrides these, and these its features. */
const BUILT_IN: Readonly<Record<string, (candidate: Candidate) => MessageData[string]>> = {
  node: ({ culprits }) => culprits,
  several: ({ culprits }) => culprits.length > 1,
  affected: ({ culprits, affected }) => affected.filter((node) => !culprits.includes(node)),
  time: ({ interval }) => clock(interval.startMs),
  onset: ({ interval, onset }) => when(interval.startMs, onset),
  end: ({ interval: { endMs } }) => (endMs === undefined ? undefined : clock(endMs)),
  duration: ({ interval: { startMs, endMs = startMs } }) =>
    endMs > startMs ? duration(endMs - startMs) : undefined,
  during: ({ interval }) => during(interval.startMs, interval.endMs),
  quote: ({ evidence }) => keyLine(evidence),
  lines: ({ evidence }) => describeLines(evidence),
};

/** The value of a feature that a template or an objection in the catalog names. */
export function featureNamed({ features }: Candidate, name: string): number | boolean | undefined {
  const byName: Readonly<Record<string, number | boolean>> = features;
  return byName[name];
}

/** Fills in a template; undefined if a placeholder has no value. Values are inserted as text and not read again. */
export function render(template: string, candidate: Candidate, extra: MessageData = {}): string | undefined {
  const data = { ...candidate.message.data, ...extra };
  let isComplete = true;
  const text = template.replace(PLACEHOLDER, (_, not: string, name: string, suffix = '', at: number) => {
    const given =
      name in data ? data[name] : (BUILT_IN[name] ?? (() => featureNamed(candidate, name)))(candidate);
    const value = typeof given === 'object' && 'phrase' in given ? describePhrase(given) : given;
    if (suffix === '?') {
      isComplete &&= (Array.isArray(value) ? value.length > 0 : Boolean(value)) === (not === '');
      return '';
    }
    const shown = show(value, suffix.slice(1));
    isComplete &&= shown !== '';
    const isFirst = template.slice(0, at).replace(/<!?\w+\?>/g, '') === '';
    return isFirst && CAPITALIZED.has(name) ? shown.charAt(0).toUpperCase() + shown.slice(1) : shown;
  });
  return isComplete ? text : undefined;
}

/** Fills in the templates, and drops those with a placeholder that has no value. */
export function renderAll(templates: string | readonly string[] | undefined, candidate: Candidate): string[] {
  return [templates ?? []].flat().flatMap((template) => render(template, candidate) ?? []);
}

function show(value: Exclude<MessageData[string], Phrase>, format: string): string {
  if (value === undefined || typeof value === 'boolean') return '';
  if (typeof value === 'string') return value;
  if (typeof value === 'number') {
    const [name = '', noun = '', nouns] = format.split(':');
    if (!Number.isFinite(value)) return '';
    return name === 'count'
      ? counted(Math.round(value), noun, nouns)
      : (NUMBER_FORMATS[name] ?? amount)(value);
  }
  if ('text' in value) return quoteMessage(value.text, matchedWords(value), value.content);
  return 'name' in value ? value.name : listNames(value);
}

function keyLine(evidence: readonly EvidenceLine[]): EvidenceLine | undefined {
  return maxBy(evidence, ({ weight }) => weight);
}

/** `from 10:00:01 to 10:00:30, pg1 logged 6 lines such as "..."`, about the lines with the signal of the key line. */
function describeLines(evidence: readonly EvidenceLine[]): string | undefined {
  const key = keyLine(evidence);
  if (key === undefined) return undefined;
  const lines = evidence.filter(({ observation }) => observation?.signal === key.observation?.signal);
  const times = lines.flatMap(({ timeMs }) => timeMs ?? []).sort((a, b) => a - b);
  const observed = lines.flatMap(({ observation }) => observation ?? []);
  const count = Math.max(placesOf(lines).size, lineCount(observed));
  const about = isEstimated(observed) ? 'about ' : '';
  const period = times[0] === undefined ? '' : `${during(times[0], times.at(-1))}, `;
  const example = count === 1 ? '' : `${about}${counted(count, 'line')} such as `;
  return `${period}${listNames(lines.map(({ node }) => node))} logged ${example}${show(key, '')}`;
}
