/** Checks a system's description before anything starts: its commands, log names, taps, templates and faults. */

import { UserError } from '#common/user-error';
import { checkFault } from '../faults/check.ts';
import { loadCompiler, matcherOf } from '../faults/matcher.ts';
import { checkShellLine } from '../machine/shell.ts';
import { canPreload, NO_PRELOADS } from '../preloads/environment.ts';
import { WIRE_LOG } from '../recording/wire-log.ts';
import { type CommandSpec, groupsOf, hasTaps, isCluster, STEPS, type SystemSpec } from './spec.ts';
import { Templates } from './templates.ts';

/**
 * @param canAskPorts whether the test can learn a port that was chosen for a tap
 * @throws UserError if the parts of a system do not fit together
 */
export async function checkSystem(system: SystemSpec, canAskPorts: boolean = false): Promise<void> {
  const { services, faults } = system;
  if (system.instrument && !canPreload()) throw new UserError(`cannot instrument: ${NO_PRELOADS}.`);
  const checkCommand = (what: string, { run, folder }: CommandSpec): void => {
    if (typeof run === 'string') checkShellLine(what, run, folder);
  };
  for (const step of ['command', ...STEPS] as const)
    if (system[step]) checkCommand(`"${step}"`, system[step]);
  const names = new Set(system.instrument || hasTaps(system) ? [WIRE_LOG] : []);
  const tapPorts = services.flatMap(({ tap }) => tap?.port || []);
  for (const { name, command, folder, env, ready, tap } of services) {
    const refuse = (problem: string): UserError => new UserError(`service ${name}: ${problem}`);
    // Names that differ only in case would share a file.
    if (names.has(name.toLowerCase())) throw refuse('another log has that name. Choose another.');
    names.add(name.toLowerCase());
    if (command !== undefined) checkCommand(`service ${name}`, { run: command, folder });
    if (command === undefined && tap?.toPort === undefined)
      throw refuse('"run" is missing. Give it a command, or tap a running server with "PORT:TO_PORT".');
    if (command === undefined && typeof ready === 'string')
      throw refuse('"ready" names a text, but nothing is run.');
    if (typeof ready === 'string') await matcherOf(ready, 'ready');
    if (tap === undefined) continue;
    if (tap.port === 0 && !canAskPorts)
      throw refuse(
        'the command could not learn the port of "tap: 0", which is for startSystem. Give a port.',
      );
    if (tap.toPort === undefined && env?.PORT !== undefined)
      throw refuse(`its tap chooses $PORT. Take PORT out of "env", or tap it as "OTHER_PORT:${env.PORT}".`);
    if (tapPorts.indexOf(tap.port) !== tapPorts.lastIndexOf(tap.port))
      throw refuse(`another "tap" has the port ${tap.port} too.`);
    if (tap.toPort !== undefined && tapPorts.includes(tap.toPort))
      throw refuse(`its "tap" leads to port ${tap.toPort}, which is a tap itself.`);
  }
  if (isCluster(system)) checkCluster(system);
  const compile = await loadCompiler(faults);
  for (const fault of faults) checkFault(fault, system, groupsOf(system), compile);
}

/** Fills in each template once with dummy values, to find unknown names early. */
function checkCluster(system: SystemSpec): void {
  const folders = { folder: '', shared: '' };
  const running = new Templates(system, { folders: { ...folders, run: '' }, portsOf: () => undefined });
  const groups = groupsOf(system);
  for (const service of system.services) {
    const { name, command = '', env, replica } = service;
    if (groups.has(name) && replica?.group !== name)
      throw new UserError(`service ${name}: a service with "replicas" has that name too. Choose another.`);
    const place = { what: `service ${replica?.group ?? name}`, service };
    running.command(command, place);
    running.variables(env, place);
  }
  for (const step of ['command', ...STEPS] as const) {
    const [{ run = '', env } = {}, place] = [system[step], { what: `"${step}"` }];
    // The file's variables are shared by all steps, and may name values that `setup` cannot know, so `setup` is exempt.
    if (step !== 'setup') running.variables(env, place);
    (step === 'setup' ? new Templates(system, { folders }) : running).command(run, place);
  }
}
