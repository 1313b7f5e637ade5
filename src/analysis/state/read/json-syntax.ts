/** Explains why a snapshot is not valid JSON, with the position of the error and without quoting the text. */

import { JsonReader } from '#formats/json/reader';
import { parseWord } from '#formats/json/scan';
import { endOfString } from '#formats/json/text';
import type { JsonDefect, JsonToken } from '#formats/json/visitor';
import { MAX_DEPTH } from '../value.ts';
import { describePosition, MalformedSnapshot } from './text.ts';

const LITERAL = /true|false|null|NaN|-?Infinity|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const TOKENS = { value: 'a value', name: 'a name in double quotes', colon: 'a colon' };

/** An open object or array. */
interface OpenValue {
  readonly depth: number;
  readonly close: string;
}

/**
 * Finds the first syntax error in concatenated documents. The errors of `JSON.parse` may have no position and may
 * quote a secret.
 * @throws MalformedSnapshot
 */
export function throwSyntaxError(text: string): never {
  // The line feed ends a last word or string, so that it is checked like any other.
  const bytes = Buffer.from(`${text}\n`);
  const before = (): string => bytes.toString('utf8', 0, reader.offset).slice(0, text.length);
  const fail = (at: number, expected: string): never => {
    const problem =
      at < text.length ? `expected ${expected}` : 'the text ends early; the file may be truncated';
    throw new MalformedSnapshot(`invalid JSON at ${describePosition(text, at)}: ${problem}`);
  };
  const begin = ({ depth, close }: OpenValue): void => {
    if (depth > MAX_DEPTH)
      fail((close === '}' ? before().trimEnd() : before()).length, `at most ${MAX_DEPTH} levels of nesting`);
  };
  const explain = ({ depth, close }: OpenValue, defect: JsonDefect, token: JsonToken): void => {
    const at = before().length;
    const comma = depth === 0 ? TOKENS.value : `a comma or ${close}`;
    if (defect !== 'punctuation' && text[at] === '"') {
      const end = endOfString(text, at);
      const hasEnd = end < text.length || text.slice(at).trimEnd().includes('\n');
      fail(hasEnd ? at : text.length, 'a closed string with valid escapes');
    }
    LITERAL.lastIndex = at;
    if (defect === 'scalar' && LITERAL.test(text)) fail(LITERAL.lastIndex, comma);
    fail(at, token === 'comma' ? comma : TOKENS[token]);
  };
  const reader = new JsonReader<OpenValue>(
    {
      root: { depth: 0, close: '' },
      enter: (parent, _, isArray) => {
        begin(parent);
        return { depth: parent.depth + 1, close: isArray ? ']' : '}' };
      },
      value: begin,
      leave: () => {},
      defect: explain,
    },
    {
      maxValueBytes: Infinity,
      parse: (word) => (/^(?:NaN|-?Infinity)$/.test(word) ? word : parseWord(word)),
    },
  );
  reader.push(bytes);
  reader.end();
  throw new MalformedSnapshot('invalid JSON');
}
