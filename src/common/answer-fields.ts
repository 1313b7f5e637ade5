/**
 * Building blocks of the schemas of answers. Callers receive no empty string, list or object, so each schema has two
 * types: `z.output` is the answer as a tool builds it, and `z.input` is what callers receive.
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

/** Like `optionalString` and `strings`, for a field that tools always set and that can be empty. */
export const text = string.default('');
export const texts = z.array(string).default([]);

/** A list that tools always set and that can be empty. */
export function list<Item extends z.ZodType>(item: Item): z.ZodDefault<z.ZodArray<Item>> {
  return z.array(item).default([]);
}

/** Like `rows`, for a field that tools always set. */
export function table<Shape extends z.ZodRawShape>(
  shape: Shape,
): z.ZodDefault<z.ZodArray<z.ZodObject<Shape>>> {
  return list(z.object(shape));
}

/**
 * A string that tools take from a fixed set of words. Callers are promised only a string, so that a later release
 * may add words.
 */
export function word<Word extends string>(): z.ZodType<Word, string> {
  return string as z.ZodType<string, string> as z.ZodType<Word, string>;
}

/** The type of one row of a list. */
export type RowOf<List extends readonly unknown[] | undefined> = NonNullable<List>[number];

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
const call = { tool: string, arguments: freeForm.default({}) };

/** Suggested follow-up calls. */
export const nextSteps = rows({ ...call, why: string });
export type NextStep = RowOf<z.output<typeof nextSteps>>;

/** What the answer leaves out, and the call that shows it. */
export const omissions = rows({
  what: string,
  count: optionalNumber,
  ...secondary({ see: z.object(call).optional() }),
});

/** The agents of a run, and what went wrong with their calls. */
export const agentFields = {
  /** One row for all runs of an agent under one parent. The counts leave out the agent's subagents. */
  agents: rows({
    agent: string,
    ...secondary({
      parent: optionalString,
      depth: number,
      runs: number,
      model_calls: number,
      tool_calls: number,
      /** Includes `cached_tokens`. */
      input_tokens: number,
      output_tokens: number,
      cached_tokens: optionalNumber,
    }),
  }),
  agent_problems: rows({
    /** The summary quotes nothing that the agent read or wrote. */
    summary: string,
    ...secondary({
      type: z.enum(['failed', 'repeated', 'no-result', 'failing-tool', 'pending']),
      agent: string,
      count: number,
      /** These four locate the first occurrence. */
      trace_id: string,
      span_id: string,
      ...place,
      /** What the tool returned. It is content, not evidence. */
      result: optionalString,
    }),
  }),
};

/** The *memories*, which are stored results of past investigations, that resemble an analysis or a pattern match. */
export const recalledMemories = rows({
  id: string,
  title: string,
  score: number,
  /**
   * The memory's stored log lines that the current logs have (`present`) and lack (`absent`), ignoring numbers. The
   * lines that the memory cites as evidence come first.
   */
  present: strings,
  absent: strings,
  ...secondary({
    /** How many further lines the two lists would have. */
    more_present: optionalNumber,
    more_absent: optionalNumber,
    /** The logs share only an effect with the memory, so they may have another cause. */
    effect_only: optionalBoolean,
    status: optionalString,
    outcome: optionalString,
    why: optionalString,
    /** Absent if the memory has no fingerprint, or the logs cannot tell. */
    same_system: optionalBoolean,
    cause: optionalString,
    fix: optionalString,
    /** The start of the content, for a memory that names neither a cause nor a fix. */
    snippet: optionalString,
    helped: optionalNumber,
    misled: optionalNumber,
    shared: optionalBoolean,
  }),
});

export type RecalledMemory = RowOf<z.output<typeof recalledMemories>>;
