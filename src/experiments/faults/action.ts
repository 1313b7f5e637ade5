/** What the file of each action says: its settings, its effect, its words, and where a search tries it. */

import * as z from 'zod';
import type { Gate } from '../events/journal.ts';
import type { Partition } from '../taps/partitions.ts';

/** The settings that several actions have. One with `ms` can last for a time. */
export const ms = z.number().min(1).max(3_600_000).describe('Duration').optional();
export const target = z.string({ error: 'must be one name' }).optional();

/** A process that a fault may hit. */
export interface Target {
  readonly name: string;
  /** A service that the system starts, a server that is only tapped, the command, or a process that the command started. */
  readonly origin: 'service' | 'server' | 'command' | 'child';
  /** Whether it has a process that a signal would reach. */
  isReachable(): boolean;
  /** Stops its processes. @returns a function that continues them */
  suspend(): () => void;
}

/** What a fault can also do to a service. */
export interface ServiceTarget extends Target {
  /** Whether it has done its work and left no process, as a migration does. */
  hasFinished(): boolean;
  /** Holds its tapped traffic, until the result is disposed of. */
  disconnect(): Disposable;
  /** Ends its processes at once, and resolves when they are gone. */
  crash(): Promise<void>;
  /** Starts it after a crash, and resolves when it is ready or has failed. */
  recover(): Promise<void>;
}

/** An event of a plain run, as far as it decides which faults make sense there. */
export interface Place {
  readonly canBeHeld: boolean;
  readonly hasReply: boolean;
  /** Whether its connection rests after it and its reply, and is used again later. */
  readonly isIdleAfter: boolean;
  /** Whether its sender, and the process that opened its connection, are services that the system starts. */
  readonly isFromService: boolean;
  readonly isOpenedByService: boolean;
  /** Whether its sender is a process that the command started, and that has a preload. */
  readonly isFromChild: boolean;
  /** Whether one failure is looked for, so that a fault may also cause others. */
  readonly isNamed: boolean;
  /** Its receiver, if that is such a service. */
  readonly receivingService: string | undefined;
  /** For one of the first writes to a cluster: `etcd.leader`. */
  readonly leader: string | undefined;
}

export type Variant = {
  readonly reply?: boolean;
  readonly target?: string;
  readonly after?: boolean;
  readonly ms?: number;
};

interface Traits {
  /** The keys that it takes, beside those that choose its event. The schema of a fault, the help and "Gone" follow them. */
  readonly settings: z.ZodRawShape;
  /** Whether it can harm data, and so runs only on request. The others do what a slow network or machine may. */
  readonly isHarmful: boolean;
  /** Whether it works only through a tap. Otherwise it needs a process to send signals to. */
  readonly needsTap: boolean;
  /** Why this machine cannot do it, if so. */
  obstacle?(): string | undefined;
  /** `paused` for what it does, and `continues` for its end if it has one. */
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

/** A message, and its reply if it has one. */
export function messageAndReply({ canBeHeld, hasReply }: Place): Variant[] {
  return canBeHeld ? [{}, ...(hasReply ? [{ reply: true }] : [])] : [];
}

/** The sender or writer, if it is a service, and else the leader of a cluster. The command's own processes are never hit. */
export function sendingService({ isFromService, leader }: Place): Variant[] {
  return isFromService ? [{}] : leader === undefined ? [] : [{ target: leader }];
}
