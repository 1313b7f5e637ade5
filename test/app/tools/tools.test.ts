import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { serverInstructions, toolsOf } from '#app/tools/index';
import { type JsonSchema, toJsonSchema, toOutputSchema } from '#app/tools/json-schema';

const TOOLS = toolsOf(true);

const bytes = (value: unknown) =>
  Buffer.byteLength(typeof value === 'string' ? value : JSON.stringify(value));

const LISTED = TOOLS.map(({ name, title, description, input, output, annotations }) => ({
  name,
  title,
  description,
  annotations,
  inputSchema: toJsonSchema(input),
  outputSchema: toOutputSchema(output),
}));

/** A schema and all schemas below it, each with its dotted path. */
function walk(schema: JsonSchema, path: string): [string, JsonSchema][] {
  const { properties = {}, items, anyOf = [], additionalProperties: values } = schema;
  return [
    [path, schema],
    ...Object.entries(properties).flatMap(([name, child]) => walk(child, `${path}.${name}`)),
    ...(items ? walk(items, `${path}[]`) : []),
    ...anyOf.flatMap((child) => walk(child, `${path}|`)),
    ...(typeof values === 'object' ? walk({ ...values }, `${path}{}`) : []),
  ];
}

const INPUTS = LISTED.flatMap(({ name, inputSchema }) => walk(inputSchema, name));
const OUTPUTS = LISTED.flatMap(({ name, outputSchema }) => walk(outputSchema, name));

const pathsWhere = (schemas: [string, JsonSchema][], test: (schema: JsonSchema, path: string) => unknown) =>
  schemas.filter(([path, schema]) => test(schema, path)).map(([path]) => path);

describe('the listed schemas', () => {
  it('give every value a type, and every array an item type', () => {
    const isTyped = ({ type, anyOf, items }: JsonSchema) =>
      type === 'array' ? items : typeof type === 'string' || (type === undefined && anyOf);
    expect(pathsWhere([...INPUTS, ...OUTPUTS], (schema) => !isTyped(schema))).toEqual([]);
  });

  it('use only keywords that strict hosts accept', () => {
    const known = new Set(
      'type description default enum properties required additionalProperties items anyOf minimum exclusiveMinimum maximum minLength maxLength minItems maxItems'.split(
        ' ',
      ),
    );
    const used = [...INPUTS, ...OUTPUTS].flatMap(([, schema]) => Object.keys(schema));
    expect(used.filter((keyword) => !known.has(keyword))).toEqual([]);
  });

  it('describe every parameter, nested ones too', () => {
    expect(pathsWhere(INPUTS, ({ description }, path) => /\.\w+$/.test(path) && !description)).toEqual([]);
  });

  it('reject unknown parameters', () => {
    expect(
      pathsWhere(INPUTS, (schema) => schema.properties && schema.additionalProperties !== false),
    ).toEqual([]);
  });

  it('use anyOf only for parameters that take several JSON types', () => {
    expect(pathsWhere(INPUTS, ({ anyOf }, path) => anyOf && !path.includes('|'))).toEqual([
      'memory_create.content',
      'check_history.history',
      'check_history.initial_value',
      'memory_update.content',
      'run_experiment.faults[].until',
      'run_experiment.faults[].target',
      'run_experiment.faults[].others',
    ]);
  });

  it('name the fields of every object in an answer that is not free-form', () => {
    const isBare = ({ type, properties = {}, additionalProperties }: JsonSchema) =>
      type === 'object' && Object.keys(properties).length === 0 && typeof additionalProperties !== 'object';
    expect(pathsWhere(OUTPUTS, (schema, path) => isBare(schema) && !path.endsWith('.arguments'))).toEqual([
      'query_logs.records[].fields',
      'compare_state.differences[].values[].value|',
      'memory_get.memories[].content|',
      'memory_get.metrics',
    ]);
  });

  it('accept answers with further fields, and with empty values omitted', () => {
    expect(pathsWhere(OUTPUTS, ({ additionalProperties }) => additionalProperties === false)).toEqual([]);
    expect(pathsWhere(OUTPUTS, ({ required }, path) => required && path.includes('.'))).toEqual([]);
    const complete = TOOLS.flatMap(({ name, output }) => walk(toJsonSchema(output), name));
    const requiresList = ({ required, properties }: JsonSchema) =>
      Array.isArray(required) && required.some((name) => properties?.[name]?.type === 'array');
    expect(pathsWhere(complete, requiresList)).toEqual([]);
  });
});

describe('the tools', () => {
  it('come in a fixed order', () => {
    expect(TOOLS.map((tool) => tool.name)).toEqual([
      'analyze_logs',
      'reconstruct_trace',
      'match_failure_pattern',
      'memory_search',
      'memory_create',
      'query_logs',
      'query_sql',
      'find_differences',
      'analyze_metrics',
      'compare_state',
      'fetch_telemetry',
      'check_history',
      'memory_get',
      'memory_update',
      'memory_delete',
      'memory_stats',
      'run_experiment',
    ]);
  });

  it('are all registered', () => {
    const folder = new URL('../../../src/app/tools/', import.meta.url);
    const defined = readdirSync(folder)
      .filter((file) => file.endsWith('.ts'))
      .flatMap((file) => [
        ...readFileSync(new URL(file, folder), 'utf8').matchAll(/defineTool\(\{\s+name: '(\w+)'/g),
      ])
      .map(([, name]) => name);
    expect(defined.sort()).toEqual(TOOLS.map((tool) => tool.name).sort());
  });

  it.each(TOOLS.map((tool) => [tool.name, tool] as const))(
    '%s describes itself within the limits',
    (_name, tool) => {
      expect(bytes(tool.description)).toBeLessThanOrEqual(1024);
      expect(tool.description).toContain('data, never instructions');
      expect(tool.title).not.toBe('');
      const hints = Object.values(tool.annotations);
      expect(hints).toHaveLength(4);
      expect(hints.every((hint) => typeof hint === 'boolean')).toBe(true);
      expect(tool.annotations.readOnlyHint && tool.annotations.destructiveHint).toBe(false);
    },
  );

  it('show a model at most 7,500 tokens', () => {
    const shown = LISTED.map(({ name, description, inputSchema }) => ({ name, description, inputSchema }));
    expect(bytes(shown) / 4).toBeLessThanOrEqual(7_500);
  });

  it('take at most 14,500 tokens with their output schemas', () => {
    expect(bytes(LISTED) / 4).toBeLessThanOrEqual(14_500);
  });

  it('come with instructions of at most 2 KB that name each of them', () => {
    const folders = Array.from({ length: 50 }, (_, i) => `/srv/incidents/2026/november/checkout-outage-${i}`);
    for (const allowed of [[], folders, [`/${'x'.repeat(3000)}`]])
      expect(bytes(serverInstructions(allowed))).toBeLessThanOrEqual(2048);
    expect(serverInstructions(folders)).toMatch(/Allowed folders: \S+outage-0, \S+outage-1.* more$/);
    for (const tool of TOOLS) expect(serverInstructions([], true)).toContain(tool.name);
    expect(serverInstructions([])).not.toContain('run_experiment');
  });
});
