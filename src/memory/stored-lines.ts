/**
 * Turns the log lines that a *memory* (a stored note on an incident) holds into tests that recognize the same lines in
 * other logs, despite different numbers and ids. The lines are the *evidence* that its author cited, and the templates
 * of its *fingerprint*, which lists what changed in the logs during the incident.
 */

import { readOutcomes } from '#catalog/signals/outcomes';
import { REDACTED } from '#common/safety/secrets/redaction';
import { failureCodes } from '#formats/logs/failure-codes';
import { isJsonRecord } from '#formats/logs/fields/record-values';
import { constantWords, type Fingerprint, type WantedRecord } from '#formats/logs/templates/fingerprint';
import { WILDCARD } from '#formats/logs/templates/message-form';
import { eventsOfText } from '#formats/logs/text-events';
import { recordBody } from '#telemetry/table/record-body';
import { LABELED } from './fingerprint-lines.ts';
import type { MemoryEvidence } from './store/record.ts';

export interface StoredLine {
  /** The line as the memory has it, without any time and level at its start. */
  text: string;
  /** One test for each log record in the text. */
  records: StoredRecord[];
}

interface StoredRecord extends WantedRecord {
  /** The distinct words that stay the same from run to run. */
  words: readonly string[];
}

/** A memory may also cite code, which no log is expected to have. */
const SOURCE_FILE =
  /\.(?:go|java|py|[cm]?[jt]sx?|rs|rb|cc?|cpp|h|kt|scala|cs|erl|exs?|php|swift|sh|sql|tf|md|conf|ini|toml|properties)$/i;

/** Undefined for evidence that quotes no log line, or no word that stays the same from run to run. */
export function lineOfEvidence({ file, text }: MemoryEvidence): StoredLine | undefined {
  if (text === undefined || SOURCE_FILE.test(file)) return undefined;
  const { events } = eventsOfText(text);
  const hasHeader = events.some(
    (event) => (event.timeMs ?? event.level) !== undefined || isJsonRecord(event),
  );
  const bodies = hasHeader
    ? events.map((event) => [recordBody(event), ...((event.own ?? event).rest ?? [])].join('\n'))
    : text.split('\n');
  const records = bodies
    .map((body) => wanted(body, [failureCodes(body)], reportsBadValue(body)))
    .filter(({ words }) => words.length > 0);
  return records.length > 0 ? { text: bodies.join(' ').replace(/\s+/g, ' '), records } : undefined;
}

/** A template of this length may have been cut inside a word. */
const LONG_TEMPLATE_CHARS = 200;
/** Matches the result code in a template such as `code=503 | GET <*>`. The code is not part of the logged line. */
const RESULT = /(?:^| )code=(\d{3}|failed)(?= \| )/;

/** Undefined for a change that is no line, such as a number that rose or a step that was repeated. */
export function lineOfChange({
  change,
  template,
  codes,
}: Fingerprint['incident'][number]): StoredLine | undefined {
  if (change !== 'logged' || LABELED.test(template)) return undefined;
  const [, result] = RESULT.exec(template) ?? [];
  const status = result === undefined || result === 'failed' ? [] : [result];
  const record = wanted(
    template.replace(RESULT, '') + (template.length >= LONG_TEMPLATE_CHARS ? '…' : ''),
    (codes?.length ? codes : ['']).map((some) => [...status, ...some.split(' ').filter(Boolean)]),
    result === 'failed',
  );
  const text = codes?.length ? `${template} (with ${codes.join(' or ')})` : template;
  return record.words.length > 0 ? { text, records: [record] } : undefined;
}

/**
 * Splits a quote or a template into the parts that a record may have in another order: lines, errors, fields and frame.
 */
const BETWEEN_PARTS = /\n| \| | <- | (?=[\w.-]{1,60}=)| at (?=[\w.$/-]{1,200}:\d)/;
const KEY = /(?<![\w.-])[\w.-]{1,60}=/g;
const TOKEN = /[\w.…-]+/g;
const VARIES = /\d|…|\.\.\./;

/**
 * Builds the test for a line: a record matches if it has the words of each part in order. A word with a digit matches
 * anything.
 * @param codeSets the record must have all the failure codes of one of these
 * @param isBad the record must have a value that reports a failure, so that `failed=0` does not stand for `failed=450`
 */
function wanted(line: string, codeSets: readonly (readonly string[])[], isBad: boolean): StoredRecord {
  const parts = withoutEscapes(line)
    .split(BETWEEN_PARTS)
    .map((part) =>
      part
        .replaceAll(WILDCARD, '0')
        .replaceAll(REDACTED, '0')
        .replace(TOKEN, (token) => (VARIES.test(token) ? '\n' : token))
        .split('\n')
        .map(constantWords)
        .filter(({ length }) => length > 0),
    );
  const hasCodes = (text: string): boolean => {
    const found = failureCodes(text);
    return codeSets.some((codes) => codes.every((code) => found.includes(code)));
  };
  const needsCodes = codeSets.every(({ length }) => length > 0);
  const words = [...new Set(parts.flat(2))];
  // A table has the names of its fields only in its first row.
  const keys = new Set(constantWords(line.match(KEY)?.join(' ') ?? ''));
  return {
    words,
    writtenWords: words.filter((word) => !keys.has(word)),
    dependsOnValues: needsCodes || isBad,
    test(text) {
      const wording = ` ${constantWords(withoutEscapes(text)).join(' ')} `;
      return (
        parts.every((runs) => hasInOrder(wording, runs)) &&
        (!needsCodes || hasCodes(text)) &&
        (!isBad || reportsBadValue(text))
      );
    },
  };
}

function hasInOrder(words: string, runs: readonly (readonly string[])[]): boolean {
  let at = 0;
  return runs.every((run) => {
    const phrase = ` ${run.join(' ')} `;
    const start = words.indexOf(phrase, at);
    at = start + phrase.length - 1;
    return start >= 0;
  });
}

/** In JSON, the letter of an escape would join the next word. */
function withoutEscapes(text: string): string {
  return text.replace(/\\(?:[nrt]|u[\da-f]{4})/g, ' ');
}

function reportsBadValue(text: string): boolean {
  return readOutcomes(text).some(({ weight }) => weight > 0);
}
