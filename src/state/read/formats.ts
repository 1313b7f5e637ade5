/** Detects the format of a snapshot and parses it. */
import { liftHeader } from '../shape.ts';
import type { Value } from '../value.ts';
import { findLayout, parseCsv } from './csv.ts';
import { parseJsonDocuments } from './json.ts';
import { COMMENT, parsePairs, SECTION } from './pairs.ts';
import { MalformedSnapshot } from './text.ts';
import { parseYamlDocuments } from './yaml.ts';
import { parseYamlBlocks } from './yaml-blocks.ts';

export type Format = 'json' | 'json-lines' | 'yaml' | 'csv' | 'pairs';

/** The endings that compression adds to a file's name. */
export const COMPRESSED = /\.(?:gz|zst|bz2|xz)$/i;

const BY_EXTENSION: readonly (readonly [RegExp, Format])[] = [
  [/\.(?:jsonl|ndjson)$/i, 'json-lines'],
  [/\.json$/i, 'json'],
  [/\.ya?ml$/i, 'yaml'],
  [/\.[ct]sv$/i, 'csv'],
  [/\.(?:properties|env|ini|kv)$/i, 'pairs'],
];
const LINES_TESTED = 20;
/** A text without a telling name is a table if this share of its rows are equally wide. */
const MIN_EVEN_ROWS = 0.75;

/** The format by the file's extension, else by its first lines; undefined if it is none of the formats. */
export function detectFormat(name: string, head: string): Format | undefined {
  const named = BY_EXTENSION.find(([extension]) => extension.test(name.replace(COMPRESSED, '')));
  if (named !== undefined) return named[1];
  const lines = head
    .split('\n')
    .filter((line) => !COMMENT.test(line))
    .slice(0, LINES_TESTED);
  const first = lines[0]?.trim() ?? '';
  if (SECTION.test(first)) return 'pairs';
  if (/^[{[]/.test(first)) return 'json';
  if (/^(?:---|%YAML|- )/.test(first) || /^[^\s=,;]{1,200}:(?: |$)/.test(first)) return 'yaml';
  if (/^(?:export )?[^\s=,;]{1,1000} *=/.test(first) && !/^sep=.$/.test(first)) return 'pairs';
  if (/^[A-Za-z_][\w.-]{0,200}:\S/.test(first)) return 'pairs';
  return lines.length > 1 && (findLayout(head)?.share ?? 0) >= MIN_EVEN_ROWS ? 'csv' : undefined;
}

/**
 * Parses a snapshot. Several documents in one file are the rows of a list.
 * @throws MalformedSnapshot
 */
export function parseSnapshot(text: string, format: Format): Value {
  if (format === 'csv') return parseCsv(text);
  if (format === 'pairs') return parsePairs(text);
  const documents = (
    format === 'yaml' ? (parseYamlBlocks(text) ?? parseYamlDocuments(text)) : parseJsonDocuments(text)
  ).filter((document) => document !== null);
  const [first] = documents;
  if (first === undefined) throw new MalformedSnapshot('it holds no data');
  if (documents.length > 1 || (format === 'json-lines' && !Array.isArray(first)))
    return liftHeader(documents);
  if (typeof first !== 'object')
    throw new MalformedSnapshot('it holds a single value; expected an object or a list');
  return first;
}
