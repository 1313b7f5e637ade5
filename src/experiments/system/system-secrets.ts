/** The secrets in the description of a system. */

import { learnCommand, learnVariables } from '../recording/settings-secrets.ts';
import { STEPS, type SystemSpec } from './spec.ts';

/** Learns those in the variables and commands of all its programs. */
export function learnSystem(spec: SystemSpec): void {
  const steps = [spec.command, ...STEPS.map((name) => spec[name])].filter((step) => step !== undefined);
  for (const { env = {} } of [spec, ...spec.services, ...steps]) learnVariables(env);
  for (const { command = '' } of spec.services) learnCommand([command]);
  for (const { run } of steps) learnCommand([run].flat());
}
