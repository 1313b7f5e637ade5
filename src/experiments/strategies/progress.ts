/**
 * The saved state from which a search is resumed. It has no command, and identifies failures by digests of their kinds.
 */

import * as z from 'zod';
import { ACTION_NAMES } from '#common/fault';
import type { Unseen } from '../events/unseen.ts';
import { timedFaultSchema } from '../faults/actions.ts';

const count = z.int().min(0);
const action = z.enum(ACTION_NAMES);
/** More runs than a search makes in a day. */
const runs = count.max(1_000_000);

export const progressSchema = z.object({
  runs: count,
  /** The rounds that were made for the points that the others left untried. */
  rounds: count,
  /** The turns that the scales of scattered delays have had. */
  turns: count.default(0),
  ledger: z.object({
    /** `missed`: did not fire in a shared run. `alone`: waits for a run of its own. `settled`: needs no further run. */
    attempts: z.record(z.string(), z.enum(['missed', 'alone', 'settled'])),
    unmasked: z.array(z.string()),
    tried: z.array(z.string()),
    scattered: z.record(z.string(), count).default({}),
  }),
  /**
   * The programs and connections that earlier runs could not see. They still count if the resumed search does not meet
   * them.
   */
  unseen: z.array(z.custom<Unseen>((value) => z.object({ from: z.string() }).safeParse(value).success)),
  used: z.array(action),
  opaqueRivals: z.array(z.string()),
  hiddenFailure: z.string().optional(),
  hasReordered: z.boolean(),
  scales: z.array(z.tuple([action, z.number().positive().max(1)])),
  /** The causes that were proved, as `causeOf` names them, and the kinds of their failures. */
  proved: z.array(z.object({ cause: z.string(), kind: z.string() })),
  intolerant: z.array(
    z.object({
      kind: z.string(),
      action,
      failure: z.string(),
      count,
      margin_ms: z.number().optional(),
      at_any_step: z.boolean().optional(),
      timer: z.string().optional(),
      test: z.string().optional(),
    }),
  ),
  unconfirmed: z.array(
    z.object({
      kind: z.string(),
      isWanted: z.boolean(),
      failure: z.string(),
      test: z.string().optional(),
      faults: z.array(timedFaultSchema),
      failed: runs,
      runs,
      folder: z.string(),
      timeoutMs: z.number().positive().optional(),
    }),
  ),
});

export type Progress = z.infer<typeof progressSchema>;
