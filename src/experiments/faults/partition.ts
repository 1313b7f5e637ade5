/** The `partition` action, which splits the services into two sides for a time. */

import * as z from 'zod';
import { text } from '#common/fault';
import { type ActionSpec, ms } from './action.ts';

const services = z.union([text, z.array(text).min(1)], {
  error: ({ input }) =>
    input === undefined
      ? 'is missing: a partition needs the service that is cut off, such as db2 or db.leader'
      : 'expected a name, or a list of names',
});
const settings = {
  ms,
  target: services.describe('Service or role'),
  others: services.describe('Other side').optional(),
  direction: z.enum(['in', 'out']).describe('Cut one way').optional(),
  reset: z.boolean().describe('Close connections').optional(),
};

/** Stops the traffic between some services and the others, while the command still reaches all. */
export const partition = {
  hits: 'links',
  settings,
  isHarmful: false,
  needsTap: true,
  words: { done: 'cut off', over: 'heals' },
  // A search plans partitions separately, so no event has a variant here.
  search: { level: 1, perRun: 1, variantsAt: () => [] },
  async apply(cut, over, { direction, reset }: z.infer<z.ZodObject<typeof settings>>) {
    using _partition = cut({ direction, reset });
    await over;
  },
} satisfies ActionSpec;
