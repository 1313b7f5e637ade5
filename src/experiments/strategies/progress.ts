/**
 * The saved state from which a search is resumed. A search runs a command many times and injects faults, to find those
 * that make it fail. The state does not include the command.
 *
 * A point is an event of the fault-free runs at which a fault can fire. An action is what a fault does, such as `hold`.
 * An attempt is one fault at a point, or two that are tried together. A scattered run delays many random points at
 * once. A failure's `kind` is a digest of its text without numbers and ids, `failure` is the line that states it, and
 * `test` names the test that failed.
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
  /** The number of runs so far, including those before the search was last resumed. */
  runs: count,
  /**
   * The number of final rounds completed. After its main schedule, a search aims a fault at each point that is still
   * untried, in rounds. The round is part of an attempt's key, so each round can make the same attempts again.
   */
  rounds: count,
  /**
   * The position in the cycle of delay lengths (such as 100, 800, 300 ms) from which scattered runs take their delays.
   * It counts each length that was used or skipped, so that a resumed search goes on with the next length.
   */
  turns: count.default(0),
  /** What has been tried. Attempts, faults and points are identified by digests that stay the same in later runs. */
  ledger: z.object({
    /** `missed`: did not fire in a shared run. `alone`: waits for a run of its own. `settled`: needs no further run. */
    attempts: z.record(z.string(), z.enum(['missed', 'alone', 'settled'])),
    /** The faults that have fired in a run where no other fault can have hidden (masked) their effect. */
    unmasked: z.array(z.string()),
    /** The points that count as tried, because of such unmasked faults. */
    tried: z.array(z.string()),
    /** For each point, and for its reply, the longest delay length that a scattered run has given it, in ms. */
    scattered: z.record(z.string(), count).default({}),
  }),
  /**
   * The programs and connections whose events earlier runs could not record. They remain gaps in the search's coverage,
   * even if the resumed search does not meet them again.
   */
  unseen: z.array(z.custom<Unseen>((value) => z.object({ from: z.string() }).safeParse(value).success)),
  /** The actions of the faults that have fired. */
  used: z.array(action),
  /**
   * The programs whose steps cannot be seen, and of which two instances ran at once, such as two shell scripts. A race
   * between such instances would go unnoticed, so the answer names them.
   */
  opaqueRivals: z.array(z.string()),
  /** The line of a test that failed under a fault although the command as a whole passed. */
  hiddenFailure: z.string().optional(),
  /** Whether any message has overtaken a delayed message. */
  hasReordered: z.boolean(),
  /**
   * For each action, the factor on its delays. The factor starts at 1 and is only ever halved, when failures keep
   * masking the faults of runs, so it cannot exceed 1. It is unrelated to the delay lengths of scattered runs.
   */
  scales: z.array(z.tuple([action, z.number().positive().max(1)])),
  /** The failures that were proved to come from a fault. `cause` is the action (`delay` for any delay) and the kind. */
  proved: z.array(z.object({ cause: z.string(), kind: z.string() })),
  /**
   * The failures that are not reported as bugs, because they only show a limit of what the system tolerates: only a
   * long delay causes them, or nearly any delay does (as with a tight timeout), or they are unavailability under a
   * partition.
   */
  intolerant: z.array(
    z.object({
      kind: z.string(),
      action,
      failure: z.string(),
      /** The number of runs that had the failure. */
      count,
      /** The shortest delay that causes the failure, if it was measured. */
      margin_ms: z.number().optional(),
      /** Set if the same delay also caused the failure when it was moved to other points. */
      at_any_step: z.boolean().optional(),
      /** The timer or sleep that ran out during the delay, with its place in the source. */
      timer: z.string().optional(),
      test: z.string().optional(),
    }),
  ),
  /** The failures that were seen but are neither proved nor intolerant, each with the faults likeliest to cause it. */
  unconfirmed: z.array(
    z.object({
      kind: z.string(),
      /** Whether the search looks for this failure. Without `--fails-with`, every failure is wanted. */
      isWanted: z.boolean(),
      failure: z.string(),
      test: z.string().optional(),
      faults: z.array(timedFaultSchema),
      /** Of the `runs` runs under these faults, the number that had the failure. */
      failed: runs,
      runs,
      /** The folder in which one of the failed runs is recorded. */
      folder: z.string(),
      /** The search's own time limit for that run, if the run lasted until the limit. */
      timeoutMs: z.number().positive().optional(),
    }),
  ),
});

export type Progress = z.infer<typeof progressSchema>;
