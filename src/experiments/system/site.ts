/** What stays the same while the services of an experiment are started and stopped. */

import { programName, wordsOf } from '#formats/files/program-name';
import { Interruption } from '../processes/interruption.ts';
import { Recording } from '../recording/recording.ts';
import { WIRE_LOG } from '../taps/wire-log.ts';
import type { CommandSpec, SystemSpec } from './spec.ts';

export interface SiteSettings {
  readonly out: string;
  /** Whether each run has a folder of its own. */
  readonly isRepeated: boolean;
  /** Where OTLP is received. By default at a free port of loopback. */
  readonly otlp?: { readonly host: string; readonly port: number };
  /** The name of the test in the logs, if it is not that of the command. */
  readonly caller?: string;
  /** Shows a message to the user. */
  say(message: string): void;
  /** Gets the address for OTLP, each time that a system starts. */
  onListening?(endpoint: string): void;
}

export interface Site extends Pick<SiteSettings, 'otlp' | 'onListening'> {
  readonly spec: SystemSpec;
  readonly recording: Recording;
  readonly interruption: Interruption;
  /** The names of the logs. The check writes into that of the command, since its failure is the run's. */
  readonly logs: Readonly<Record<'command' | 'setup' | 'reset', string>>;
}

/** Creates the folder, and starts no process. @throws UserError if the folder or a followed file cannot be used */
export function openSite(spec: SystemSpec, settings: SiteSettings): Site {
  const { services, follow, command } = spec;
  const recording = new Recording({
    ...settings,
    command: [command?.run ?? []].flat(),
    follow,
    reserved: [
      ...services.map(({ name }) => name),
      ...(spec.instrument || services.some(({ tap }) => tap) ? [WIRE_LOG] : []),
    ],
  });
  const logs = {
    command: recording.claim(settings.caller ?? programName(wordsOfCommand(command))),
    setup: recording.claim('setup'),
    reset: recording.claim('reset'),
  };
  return { ...settings, spec, recording, interruption: new Interruption(), logs };
}

export function wordsOfCommand(command: CommandSpec | undefined): readonly string[] {
  return typeof command?.run === 'string' ? wordsOf(command.run) : (command?.run ?? []);
}
