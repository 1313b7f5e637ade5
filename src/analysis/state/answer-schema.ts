/**
 * The schema of the answer of `compare_state`, which compares one snapshot (a file of state) of each node. A
 * difference's relation says what its versions show: some nodes are `behind`, the updates were `concurrent`,
 * the data differs under the `same-version`, or it is `unknown`.
 */

import { z } from 'zod';
import {
  list,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  type RowOf,
  rows,
  secondary,
  string,
  strings,
  table,
  texts,
} from '#common/answer-fields';
import { anyOfParam, OBJECT } from '#common/arguments';

const value = anyOfParam<string | number | boolean | object>(
  { type: 'string' },
  { type: 'number' },
  { type: 'boolean' },
  OBJECT,
);

export const compareStateOutput = z.object({
  /** `unknown` if a limit cut the comparison short before it found a difference. */
  verdict: z.enum(['equal', 'lagging', 'diverged', 'unknown']),
  summary: string,
  /** Set if a limit was reached or a snapshot could not be used. */
  partial: optionalBoolean,
  root: string,
  nodes: texts,
  /** The file of each node, in the same order. Absent if the files are named after the nodes. */
  files: strings,
  groups: list(z.array(string)),
  totals: z
    .object({
      'same-version': optionalNumber,
      concurrent: optionalNumber,
      unknown: optionalNumber,
      behind: optionalNumber,
    })
    .optional(),
  differences: rows({
    path: string,
    relation: z.enum(['behind', 'concurrent', 'same-version', 'unknown']),
    /** The nodes whose value is older than another node's. */
    behind: strings,
    values: table({
      nodes: texts,
      value: value.optional(),
      missing: optionalBoolean,
      ...secondary({
        /** The version under which these nodes hold the value. */
        version: optionalString,
        as_json: optionalBoolean,
        shortened: optionalString,
      }),
    }),
    ...secondary({
      /** The path of the version that decided the relation, and its value if all nodes have the same. */
      judged_by: optionalString,
      version: optionalString,
      note: optionalString,
    }),
  }),
  /** The fields that were taken to identify the rows of lists. */
  inferred_keys: strings,
  ignored: strings,
  warnings: strings,
  omissions,
});

export type StateAnswer = z.output<typeof compareStateOutput>;
export type DifferenceRow = RowOf<StateAnswer['differences']>;
export type ValueRow = RowOf<DifferenceRow['values']>;
