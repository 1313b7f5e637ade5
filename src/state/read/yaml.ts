/** YAML 1.2 through js-yaml, with exact numbers, tolerance of unknown tags and a limit on aliases. */

import {
  CORE_SCHEMA,
  defineMappingTag,
  defineScalarTag,
  defineSequenceTag,
  floatCoreTag,
  intCoreTag,
  loadAll,
  mapTag,
  mergeTag,
  seqTag,
  YAMLException,
} from 'js-yaml';
import { typedScalar } from '../scalars.ts';
import { MAX_DEPTH, MappingBuilder, type Value } from '../value.ts';
import { MalformedSnapshot } from './text.ts';

/** People leave out the quotes of `1.10` and `0755`, so a decimal number keeps its spelling. */
const EXACT_NUMBERS = [intCoreTag, floatCoreTag].map((core) =>
  defineScalarTag(core.tagName, {
    ...core,
    resolve: (source, isExplicit, tag) =>
      /^-?\d[\d.e+-]*$/i.test(source) ? typedScalar(source) : core.resolve(source, isExplicit, tag),
  }),
);

/** A tag such as `!ruby/object` or `!!binary` names a type in the writer's language; the data is compared without it. */
const ANY_TAG = ['!', 'tag:'].flatMap((prefix) => [
  defineScalarTag(prefix, { matchByTagPrefix: true, resolve: (source) => source, identify: () => false }),
  defineSequenceTag(prefix, { ...seqTag, matchByTagPrefix: true }),
  defineMappingTag(prefix, { ...mapTag, matchByTagPrefix: true }),
]);

const SCHEMA = CORE_SCHEMA.withTags(EXACT_NUMBERS, mergeTag, ANY_TAG);
/** js-yaml takes about 25 times the size of a text in memory. */
const MAX_CHARS = 64 * 2 ** 20;
/** Aliases may expand a text to this many values, plus one for each of its characters. */
const MAX_EXPANSION = 1_000_000;

/**
 * The documents of a YAML text.
 * @throws MalformedSnapshot
 */
export function parseYamlDocuments(text: string): Value[] {
  if (text.length > MAX_CHARS)
    throw new MalformedSnapshot('it is YAML of more than 64 MiB: convert it to JSON');
  let documents: unknown[];
  try {
    documents = loadAll(text, {
      schema: SCHEMA,
      maxDepth: MAX_DEPTH,
      maxTotalMergeKeys: MAX_EXPANSION + text.length,
    });
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const where = error.mark ? ` at line ${error.mark.line + 1}, column ${error.mark.column + 1}` : '';
    throw new MalformedSnapshot(`invalid YAML${where}: ${error.reason.slice(0, 100)}`);
  }
  let budget = MAX_EXPANSION + text.length;
  // Copies, because later steps change the tree in place and an alias is a second reference.
  const copy = (value: unknown, depth: number): Value => {
    if (--budget < 0 || depth > MAX_DEPTH)
      throw new MalformedSnapshot('its YAML aliases refer to themselves or expand to too much data');
    if (Array.isArray(value)) return value.map((item) => copy(item, depth + 1));
    if (typeof value === 'string' || typeof value === 'number') return value;
    if (typeof value === 'boolean' || typeof value === 'bigint') return value;
    if (typeof value !== 'object' || value === null) return null;
    const builder = new MappingBuilder();
    for (const [name, member] of Object.entries(value)) builder.set(name, copy(member, depth + 1));
    return builder.build();
  };
  return documents.map((document) => copy(document, 0));
}
