/**
 * Building blocks of output schemas. Answers omit empty strings, lists and objects, so every list is optional, and so
 * is every string that comes from the input and can be empty.
 */
import { z } from 'zod';

export const string = z.string();
export const number = z.number();
export const optionalString = string.optional();
export const optionalNumber = number.optional();
export const optionalBoolean = z.boolean().optional();
export const strings = z.array(string).optional();

/** A list of objects with these fields. */
export function rows<Shape extends z.ZodRawShape>(
  shape: Shape,
): z.ZodOptional<z.ZodArray<z.ZodObject<Shape>>> {
  return z.array(z.object(shape)).optional();
}

/**
 * Marks nested fields that `tools/list` leaves out to stay within its size limit. They are still part of the library's
 * types and are checked by the compiler and the tests. Top-level fields and parameters are always listed.
 */
export function secondary<Shape extends Record<string, z.ZodType>>(shape: Shape): Shape {
  const marked = Object.entries(shape).map(([name, field]) => [name, field.meta({ secondary: true })]);
  return Object.fromEntries(marked);
}

/** An object whose keys and values are data, not fields of the answer. */
export const freeForm = z.record(string, z.unknown()).meta({ additionalProperties: true });

/** The position of a log line. */
export const place = { file: string, line: number };

/** A follow-up tool call. */
export const call = { tool: string, arguments: freeForm.optional() };

/** What the answer leaves out, and the call that shows it. */
export const omissions = rows({
  what: string,
  count: optionalNumber,
  ...secondary({ see: z.object(call).optional() }),
});

/** The agents of a run, and what went wrong with their calls. */
export const agentFields = {
  agents: rows({
    agent: string,
    ...secondary({
      parent: optionalString,
      depth: number,
      runs: number,
      model_calls: number,
      tool_calls: number,
      input_tokens: number,
      output_tokens: number,
      cached_tokens: optionalNumber,
    }),
  }),
  agent_problems: rows({
    summary: string,
    ...secondary({
      type: z.enum(['failed', 'repeated', 'no-result', 'failing-tool', 'pending']),
      agent: string,
      count: number,
      trace_id: string,
      span_id: string,
      ...place,
      result: optionalString,
    }),
  }),
};

/** Memories that an analysis or a pattern match brings up. */
export const recalledMemories = rows({
  id: string,
  title: string,
  score: number,
  ...secondary({
    status: optionalString,
    outcome: optionalString,
    why: optionalString,
    same_system: optionalBoolean,
    cause: optionalString,
    fix: optionalString,
    snippet: optionalString,
    helped: optionalNumber,
    misled: optionalNumber,
    shared: optionalBoolean,
  }),
});
