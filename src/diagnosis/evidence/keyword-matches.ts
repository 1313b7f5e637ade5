import type { Catalog } from '../../catalog/patterns/catalog.ts';
import type { Signal } from '../../catalog/patterns/names.ts';
import { quotedDataStart } from '../../catalog/signals/exclusions.ts';
import { hintMatcher } from '../../catalog/signals/keyword-matcher.ts';
import { memoize } from '../../common/collections.ts';
import { isProblem } from '../../logs/event.ts';
import { type KeptTokens, keepTokens, shapeOf } from '../../logs/templates/shape.ts';
import { type Excerpt, excerptOf } from '../facts/excerpt.ts';
import type { FactCollector } from '../facts/fact-collector.ts';
import type { RecordData } from '../facts/fields/values.ts';
import type { TemplateStats } from '../facts/template-stats.ts';
import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import type { LogScan } from '../scan/log-scan.ts';
import { stripExceptionClass } from '../scan/record-template.ts';
import type { ScanVocabulary } from '../scan/shape-catalog.ts';
import type { Node } from '../topology/node.ts';
import { placeOf, placesOf } from './evidence.ts';
import type { Observation } from './observation.ts';
import type { NodeExcerpts } from './observe.ts';
import { GENERIC_FAILURE } from './signal-groups.ts';

const HARMLESS: readonly Signal[] = ['connection-probe', 'not-ready-yet'];
const MAX_RECORDS = 2_000;

/** The keyword matches of some nodes that add to their phrase matches. */
export type KeywordSearch = (
  collectors: ReadonlyMap<Node, FactCollector>,
  phrases: readonly Observation[],
) => NodeExcerpts[];

/**
 * Returns a function that matches keywords in the records that no phrase explains, rarest templates first and up to a
 * limit. Other warnings and errors become `problem` and startup words `start-keyword`. It caches its matches, so create
 * one per scan.
 */
export function keywordSearch(
  catalog: Catalog,
  { vocabulary, miner }: Pick<LogScan, 'vocabulary' | 'miner'>,
  templateText: (id: number) => string,
): KeywordSearch {
  const matchesOf = keywordMatcher(catalog, vocabulary);
  const wordsOfTemplate = memoize((id: number) => stripExceptionClass(templateText(id)));
  return (collectors, phrases) => {
    const isNew = noveltyTest(phrases);
    return [...collectors].map(([observer, { templates, activity }]) => {
      const excerpts: SignalExcerpt[] = [];
      const stream = observer.streams[0] ?? '';
      for (const [templateId, kind] of rarestTemplates(templates)) {
        for (const { excerpt, words } of sampleRecords(kind, () => wordsOfTemplate(templateId))) {
          const { timeMs, text } = excerpt;
          if (timeMs === undefined) continue;
          for (const match of matchesOf(words, text, kind)) {
            if (!isNew(excerpt, miner.resolve(templateId)) || quotedDataStart(text) >= 0) continue;
            excerpts.push({
              stream,
              file: excerpt.file,
              line: excerpt.line,
              timeMs,
              placedMs: timeMs,
              text: text.split(FRAME, 1)[0] ?? text,
              note: excerpt.note,
              errorLine: excerpt.errorLine,
              head: undefined,
              signal: match.signal,
              attrs: {},
              step: match.step,
              level: kind.level,
              templateId,
              weight: 1,
              pid: undefined,
              previousPid: undefined,
              previous: undefined,
            });
          }
        }
      }
      return { observer, firstMs: activity.firstMs, excerpts };
    });
  };
}

/**
 * Returns a test for lines that no phrase explains. Where matches were thinned, their whole template is explained.
 * Otherwise the dropped ones would return as keyword matches.
 */
function noveltyTest(phrases: readonly Observation[]): (excerpt: Excerpt, templateId: number) => boolean {
  const specific = phrases.filter(
    ({ tone, signal }) =>
      (tone !== 'neutral' || HARMLESS.includes(signal)) && !GENERIC_FAILURE.includes(signal),
  );
  const places = placesOf(specific);
  const templates = new Set(
    specific.filter(({ isThinned }) => isThinned).map(({ templateId }) => templateId),
  );
  // A harmless reason on a continuation line applies to the entire record.
  const harmless = new Set(
    phrases.filter(({ head, signal }) => head !== undefined && HARMLESS.includes(signal)).map(momentOf),
  );
  return (excerpt, templateId) =>
    !templates.has(templateId) && !places.has(placeOf(excerpt)) && !harmless.has(momentOf(excerpt));
}

/** A stack frame inside a JSON string. A client library in the stack does not implicate its server. */
const FRAME = /\\n(?: {2,8}|\\t)(?:at |File )/;

function rarestTemplates(kinds: ReadonlyMap<number, TemplateStats>): [number, TemplateStats][] {
  let records = 0;
  return [...kinds]
    .sort(([, a], [, b]) => a.count - b.count)
    .filter(([, { kept, count, afterPauses }]) => {
      records += kept.length === count ? Math.min(count, MAX_PER_TEMPLATE) : afterPauses.length;
      return records <= MAX_RECORDS;
    });
}

/** The lines of one record share this key. */
function momentOf({ file, timeMs }: { file: string; timeMs?: number | undefined }): string {
  return `${file}:${timeMs}`;
}

/** A line and the text in which to look for keywords. */
interface SampledLine {
  excerpt: Excerpt;
  words: string;
}

/** At most this many records of a template are read. */
const MAX_PER_TEMPLATE = 100;

/**
 * Evenly spaced records with their own text, if all were kept. Otherwise the first record after each gap, with the
 * template's text.
 */
function sampleRecords({ kept, count, afterPauses }: TemplateStats, template: () => string): SampledLine[] {
  if (kept.length < count) return afterPauses.map((excerpt) => ({ excerpt, words: template() }));
  const stride = Math.ceil(count / MAX_PER_TEMPLATE);
  const taken = stride === 1 ? kept : kept.filter((_, i) => i % stride === 0);
  return taken.map(({ file, event }) => ({ excerpt: excerptOf(file, event), words: wordsOf(event) }));
}

const REASONS = ['err', 'error', 'reason', 'cause'];

/** The message and the reason fields of a record, without logger and thread names. */
function wordsOf({ message, fields }: RecordData): string {
  let words = message;
  for (const name of REASONS) {
    const reason = fields?.[name];
    if (typeof reason === 'string') words += ` ${reason}`;
  }
  return words;
}

/** A signal that the keywords of a line suggest. */
type KeywordMatch = Pick<SignalExcerpt, 'signal' | 'step'>;

/** Its keywords count only in a rare template, and only after a gap in the log. */
const START_SIGNAL = 'process-started';
const MAX_START_RECORDS = 40;

/**
 * Returns a function that matches keywords in the words of a record. An `unless` phrase anywhere in the line cancels a
 * match.
 */
function keywordMatcher(
  { hints, signals }: Catalog,
  { matcher, kept }: ScanVocabulary,
): (words: string, line: string, kind: TemplateStats) => KeywordMatch[] {
  const hintIn = hintMatcher(hints.filter(({ signal }) => signal !== START_SIGNAL));
  const startIn = hintMatcher(hints.filter(({ signal }) => signal === START_SIGNAL));
  // A zero negates the word beside it.
  const hintsIn = byShape(keepTokens(['0']), (words) => ({
    hinted: hintIn(words)?.signal,
    start: startIn(words),
  }));
  const rulesOut = memoize((signal: Signal) =>
    signals.get(signal)?.unless.length
      ? byShape(kept, (text) => matcher.rulesOut(signal, text))
      : () => false,
  );
  return (words, line, { level, count }) => {
    const { hinted, start } = hintsIn(words);
    if (hinted === undefined && start === undefined && !isProblem(level)) return [];
    const isValid =
      hinted !== undefined && level !== 'debug' && level !== 'trace' && ![words, line].some(rulesOut(hinted));
    const signal = isValid ? hinted : isProblem(level) ? 'problem' : undefined;
    // Some programs log their startup as a warning, so that it appears at any log level.
    const mayBeStart = !isProblem(level) || (level === 'warn' && !isValid);
    const hint = count <= MAX_START_RECORDS && mayBeStart ? start : undefined;
    return [
      ...(signal === undefined ? [] : [{ signal }]),
      ...(hint === undefined ? [] : [{ signal: 'start-keyword' as const, step: hints.indexOf(hint) }]),
    ];
  };
}

/** Caches a function of a text by the shape of the text, so that records which differ only in values are matched once. */
function byShape<Result>(kept: KeptTokens, compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<number, Result>();
  return (text) => {
    const shape = shapeOf(text, kept);
    const result = results.get(shape) ?? compute(text);
    results.set(shape, result);
    return result;
  };
}
