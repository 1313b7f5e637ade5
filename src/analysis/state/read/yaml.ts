/**
 * Parses snapshots of state in YAML 1.2 with js-yaml. Numbers keep their digits, unknown tags are tolerated,
 * and aliases may expand only up to a limit.
 */

import {
  CORE_SCHEMA,
  defineMappingTag,
  defineScalarTag,
  defineSequenceTag,
  floatCoreTag,
  intCoreTag,
  loadAll,
  mergeTag,
  seqTag,
  YAMLException,
} from 'js-yaml';
import { typedScalar } from '../scalars.ts';
import {
  isMapping,
  MAX_DEPTH,
  type Mapping,
  MappingBuilder,
  memberOf,
  namesOf,
  type Value,
} from '../value.ts';
import { MalformedSnapshot } from './text.ts';

/** People leave out the quotes of `1.10` and `0755`, so a decimal number keeps its spelling. */
const EXACT_NUMBERS = [intCoreTag, floatCoreTag].map((core) =>
  defineScalarTag(core.tagName, {
    ...core,
    resolve: (source, isExplicit, tag) =>
      /^-?\d[\d.e+-]*$/i.test(source) ? typedScalar(source) : core.resolve(source, isExplicit, tag),
  }),
);

/** Builds the mappings of a snapshot at once. An object with many members is slow to fill, and would have to be copied. */
const MAPPING = defineMappingTag<MappingBuilder, Mapping>('tag:yaml.org,2002:map', {
  create: () => new MappingBuilder(),
  addPair(builder, key, value) {
    if (typeof key === 'object' && key !== null) return 'a key is a list or a mapping';
    builder.set(String(key), value as Value);
    return '';
  },
  has: (builder, key) => builder.get(String(key)) !== undefined,
  keys: namesOf,
  get: (mapping, key) => memberOf(mapping, String(key)),
  finalize: (builder) => builder.build(),
  identify: () => false,
});

/** A tag such as `!ruby/object` or `!!binary` names a type in the writer's language; the data is compared without it. */
const ANY_TAG = ['!', 'tag:'].flatMap((prefix) => [
  defineScalarTag(prefix, { matchByTagPrefix: true, resolve: (source) => source, identify: () => false }),
  defineSequenceTag(prefix, { ...seqTag, matchByTagPrefix: true }),
  defineMappingTag(prefix, { ...MAPPING, matchByTagPrefix: true }),
]);

const SCHEMA = CORE_SCHEMA.withTags(EXACT_NUMBERS, MAPPING, mergeTag, ANY_TAG);
/** js-yaml takes about 25 times the size of a text in memory. */
const MAX_CHARS = 64 * 2 ** 20;
/** Aliases may expand a text to this many values, plus one for each of its characters. */
const MAX_EXPANSION = 1_000_000;
const BAD_ALIASES = 'its YAML aliases refer to themselves or expand to too much data';
/** A text without this has no aliases. */
const ANCHOR = /(?<!\w)&\S/;

/**
 * The documents of a YAML text.
 * @throws MalformedSnapshot
 */
export function parseYamlDocuments(text: string): Value[] {
  if (text.length > MAX_CHARS)
    throw new MalformedSnapshot('it is YAML of more than 64 MiB: convert it to JSON');
  let documents: Value[];
  try {
    documents = loadAll(text, {
      schema: SCHEMA,
      maxDepth: MAX_DEPTH,
      maxTotalMergeKeys: MAX_EXPANSION + text.length,
    }) as Value[];
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    if (error.reason.startsWith('recursive alias')) throw new MalformedSnapshot(BAD_ALIASES);
    const where = error.mark ? ` at line ${error.mark.line + 1}, column ${error.mark.column + 1}` : '';
    throw new MalformedSnapshot(`invalid YAML${where}: ${error.reason.slice(0, 100)}`);
  }
  return ANCHOR.test(text) ? withoutAliases(documents, MAX_EXPANSION + text.length) : documents;
}

/**
 * Copies some values, because later steps change the tree in place and an alias is a second reference.
 * @throws MalformedSnapshot if that makes more than `most` values
 */
function withoutAliases(documents: readonly Value[], most: number): Value[] {
  let budget = most;
  const copy = (value: Value, depth: number): Value => {
    if (--budget < 0 || depth > MAX_DEPTH) throw new MalformedSnapshot(BAD_ALIASES);
    if (Array.isArray(value)) return value.map((item) => copy(item, depth + 1));
    if (!isMapping(value)) return value;
    const builder = new MappingBuilder();
    for (const name of namesOf(value)) builder.set(name, copy(memberOf(value, name) ?? null, depth + 1));
    return builder.build();
  };
  return documents.map((document) => copy(document, 0));
}
