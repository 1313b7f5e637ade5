/**
 * The schema of `patterns/coordination.yaml`: the words by which logs report work on tasks and replicas. An *event*
 * is what happened, such as a claim. A *name* says what a value is, such as a task or a version. A *qualifier* is a
 * word that changes the meaning of a name.
 */

import * as z from 'zod';

const phrases = z.array(z.string().regex(/^[a-z0-9]+(?: [a-z0-9]+)?$/, 'must be one or two lowercase words'));
const words = z.array(z.string().regex(/^[a-z0-9]+$/, 'must be one lowercase word'));

const EVENTS = [
  'claim',
  'take',
  'start',
  'finish',
  'fail',
  'release',
  'expire',
  'reject',
  'retry',
  'reset',
  'share',
  'merge',
  'negate',
  'advance',
  'write',
  'read',
  'emit',
  'effect',
] as const;
const NAMES = [
  'event',
  'task',
  'deliverable',
  'lease',
  'worker',
  'unrelated',
  'part',
  'attempt',
  'object',
  'record',
  'context',
  'version',
  'position',
  'hash',
  'progress',
  'percent',
  'step',
] as const;
const QUALIFIERS = ['state', 'other', 'former', 'latter', 'gauge'] as const;

/** Content of `patterns/coordination.yaml`. */
export const coordinationFile = z
  .strictObject({
    events: z.partialRecord(z.enum(EVENTS), phrases).describe('What happened → the words that say so'),
    names: z.partialRecord(z.enum(NAMES), words).describe('What a value is → the words that name it'),
    qualifiers: z
      .partialRecord(z.enum(QUALIFIERS), words)
      .describe('Words that change the meaning of a name'),
  })
  .describe('The vocabulary of tasks, replicas and progress in log records');

export type CoordinationEntry = z.infer<typeof coordinationFile>;
