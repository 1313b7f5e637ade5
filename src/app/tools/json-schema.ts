/**
 * Converts the tools' Zod schemas to the JSON Schema of `tools/list`, kept small because a model has to read it.
 * *Secondary* fields are those that `answer-fields.ts` marks to be left out. A *host* is the application that
 * connects the model to the server.
 */

import { z } from 'zod';

/** The part of JSON Schema that tools use. */
export interface JsonSchema {
  type?: string | string[];
  properties?: Record<string, JsonSchema>;
  items?: JsonSchema;
  anyOf?: JsonSchema[];
  [keyword: string]: unknown;
}

type ObjectSchema = JsonSchema & { type: 'object' };

/** The JSON Schema of a tool's answer, as `tools/list` shows it. */
export function toOutputSchema(schema: z.ZodObject): ObjectSchema {
  const root = toJsonSchema(schema);
  for (const field of Object.values(root.properties ?? {})) relax(field);
  return root;
}

/**
 * Removes `required` and the secondary fields from nested objects. Hosts reject an answer that does not validate, so
 * one empty string that was omitted deep inside must not fail a call. Fields that are not listed are allowed.
 */
function relax(node: JsonSchema): void {
  delete node.required;
  delete node.default;
  // Strict hosts reject the type arrays that zod writes for nullable values.
  if (Array.isArray(node.type)) {
    node.anyOf = node.type.map((type) => ({ type }));
    delete node.type;
  }
  if (node.properties) {
    node.properties = Object.fromEntries(
      Object.entries(node.properties).filter(([, field]) => !field.secondary),
    );
  }
  for (const child of [...Object.values(node.properties ?? {}), ...(node.anyOf ?? [])]) relax(child);
  if (node.items) relax(node.items);
}

/**
 * The JSON Schema of a Zod object. For a `listing` it lacks keywords that tell a model nothing. For `errors` it
 * keeps every limit that an error message may have to name.
 */
export function toJsonSchema(schema: z.ZodObject, purpose: 'listing' | 'errors' = 'listing'): ObjectSchema {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, {
    io: 'input',
    unrepresentable: 'any',
    override: ({ jsonSchema }) => {
      if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum;
      if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum;
      // A model does not send an empty text or list, and the call would say so.
      if (purpose === 'listing' && jsonSchema.minLength === 1) delete jsonSchema.minLength;
      if (purpose === 'listing' && jsonSchema.minItems === 1) delete jsonSchema.minItems;
      delete jsonSchema.propertyNames;
    },
  });
  return { ...rest, type: 'object' } as ObjectSchema;
}
