/**
 * Defines the interface of an action, which is what a fault does: hold, cut, pause, isolate, kill or partition. Each
 * action has a file that gives its settings, its effect, its wording, and the places at which a search tries it.
 */

import * as z from 'zod';
import type { Gate } from '../events/journal.ts';
import type { Partition } from '../taps/partitions.ts';

/** Settings that several actions share. An action with `ms` can last for a time. */
export const ms = z.number().min(1).max(3_600_000).describe('Duration').optional();
export const target = z.string({ error: 'must be one name' }).optional();

/** A process that a fault may hit. */
export interface Target {
  readonly name: string;
  /** A service that the system starts, a server that is only tapped, the command, or a process that the command started. */
  readonly origin: 'service' | 'server' | 'command' | 'child';
  /** Whether the target has a process that a signal would reach. */
  isReachable(): boolean;
  /** Stops the target's processes. @returns a function that continues them */
  suspend(): () => void;
}

/** What a fault can also do to a service. */
export interface ServiceTarget extends Target {
  /** Whether the service has done its work and left no process, as a migration does. */
  hasFinished(): boolean;
  /** Holds the service's tapped traffic, until the result is disposed of. */
  disconnect(): Disposable;
  /** Kills the service's processes, and resolves when they are gone. */
  crash(): Promise<void>;
  /** Restarts the service after a crash, and resolves when the service is ready or has failed. */
  recover(): Promise<void>;
}

/** The facts about an event of a run without faults that decide which faults a search tries at that event. */
export interface Place {
  readonly canBeHeld: boolean;
  readonly hasReply: boolean;
  /** Whether the connection is idle after the event and its reply, and is used again later. */
  readonly isIdleAfter: boolean;
  /** Whether its sender, and the process that opened its connection, are services that the system starts. */
  readonly isFromService: boolean;
  readonly isOpenedByService: boolean;
  /** Whether its sender is a process that the command started, and that has a preload. */
  readonly isFromChild: boolean;
  /** Whether the search looks for one specific failure, so that a fault may also cause other failures. */
  readonly isNamed: boolean;
  /** The receiver, if it is a service that the system starts. */
  readonly receivingService: string | undefined;
  /** For one of the first writes to a cluster, the role of that cluster's leader, such as `etcd.leader`. */
  readonly leader: string | undefined;
}

export type Variant = {
  readonly reply?: boolean;
  readonly target?: string;
  readonly after?: boolean;
  readonly ms?: number;
};

interface Traits {
  /**
   * The action's own keys, beside the keys that select an event. The fault schema, the help and the check of a fix are
   * derived from these keys.
   */
  readonly settings: z.ZodRawShape;
  /** Whether the action can harm data, and so runs only on request. Other actions mimic a slow network or machine. */
  readonly isHarmful: boolean;
  /** Whether the action works only through a tap. Otherwise the action needs a process to signal. */
  readonly needsTap: boolean;
  /** Why this machine cannot perform the action. Undefined if it can. */
  obstacle?(): string | undefined;
  /** The wording of the action's start (`paused`), and of its end if it has one (`continues`). */
  readonly words: { readonly done: string; readonly over?: string };
  readonly search: {
    /** Lower levels are milder, and are tried first. */
    readonly level: number;
    /** How many such faults share a run. */
    readonly perRun: number;
    readonly ms?: number;
    variantsAt(place: Place): Variant[];
  };
}

/** The effect begins before `apply` returns, and so before the message is delivered. `over` tells when a delay ends. */
export type ActionSpec = Traits &
  (
    | { readonly hits: 'message'; apply(gate: Gate, over: Promise<void>, settings: object): Promise<void> }
    | { readonly hits: 'process'; apply(target: Target, over: Promise<void>): Promise<void> }
    | { readonly hits: 'service'; apply(target: ServiceTarget, over: Promise<void>): Promise<void> }
    | {
        readonly hits: 'links';
        apply(
          cut: (how: Pick<Partition, 'direction' | 'reset'>) => Disposable,
          over: Promise<void>,
          settings: object,
        ): Promise<void>;
      }
  );

/** The variants that hit a message, and its reply if the message has a reply. */
export function messageAndReply({ canBeHeld, hasReply }: Place): Variant[] {
  return canBeHeld ? [{}, ...(hasReply ? [{ reply: true }] : [])] : [];
}

/** The sender or writer, if it is a service, and else the leader of a cluster. The command's own processes are never hit. */
export function sendingService({ isFromService, leader }: Place): Variant[] {
  return isFromService ? [{}] : leader === undefined ? [] : [{ target: leader }];
}
