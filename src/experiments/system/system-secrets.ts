/** Learns the secrets in the description of a system, so that recordings can mask them. */

import { learnCommand, learnVariables } from '../recording/settings-secrets.ts';
import { STEPS, type SystemSpec } from './spec.ts';

/** Learns the secrets in the variables and commands of all programs of a system. */
export function learnSystem(spec: SystemSpec): void {
  const steps = [spec.command, ...STEPS.map((name) => spec[name])].filter((step) => step !== undefined);
  for (const { env = {} } of [spec, ...spec.services, ...steps]) learnVariables(env);
  for (const { command = '' } of spec.services) learnCommand([command]);
  for (const { run } of steps) learnCommand([run].flat());
}
