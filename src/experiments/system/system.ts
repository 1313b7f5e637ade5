/** The running services, with their taps and the receiver of their telemetry. Two systems share nothing. */

import { programName, programWord, UNNAMED } from '#formats/files/program-name';
import { Journal } from '../events/journal.ts';
import type { FaultHost } from '../faults/armed-fault.ts';
import type { ProcessOutcomes } from '../recording/folder.ts';
import { Receiver } from '../recording/receiver/receiver.ts';
import { findOwner } from '../taps/socket-owner.ts';
import type { Client } from '../taps/tap.ts';
import { Wire } from '../taps/wire.ts';
import { type Program, type ProgramOptions, runStep, startProgram } from './program.ts';
import { Service } from './service.ts';
import type { Site } from './site.ts';
import type { CommandSpec } from './spec.ts';
import { exporterVariables, exporterWarnings } from './variables.ts';

const FOLLOW_MS = 50;

export class System implements FaultHost, AsyncDisposable {
  readonly site: Site;
  readonly journal = new Journal();
  readonly targets: readonly Service[];
  readonly #wire = new Wire(this.journal);
  readonly #receiver: Receiver;
  readonly #resources = new DisposableStack();
  /** The commands that are running, each with the name of its log. */
  readonly #programs = new Map<Program, string>();
  #variables: Record<string, string> = {};
  #stoppingAt: string | undefined;
  #stopped: Promise<void> | undefined;

  /** Starts nothing yet. Its owner disposes of it also if `start` fails, and its `outcome` then tells why. */
  constructor(site: Site) {
    const { recording, spec } = site;
    this.site = site;
    this.#receiver = new Receiver(
      recording.folders,
      (problem) => recording.report(problem),
      recording.exports,
    );
    const host = {
      site,
      journal: this.journal,
      wire: this.#wire,
      variables: () => this.#variables,
      nameClient: (client: Client) => this.#nameClient(client),
    };
    this.targets = spec.services.map((service) => new Service(service, host));
  }

  /** What makes a program send its telemetry here. */
  get variables(): Readonly<Record<string, string>> {
    return this.#variables;
  }

  /** What the manifest says about all but the command. */
  get outcome(): ProcessOutcomes {
    const { interruption, recording } = this.site;
    const services = this.targets.flatMap(({ record }) => record ?? []);
    return {
      ...(interruption.at !== undefined && { interrupted_at: interruption.at }),
      ...(this.#stoppingAt !== undefined && { stopping_at: this.#stoppingAt }),
      ...(services.length > 0 && { services }),
      ...recording.outcome,
    };
  }

  /** Starts each service once the one before it is ready. @throws UserError if a port is taken, or one does not get ready */
  async start(): Promise<void> {
    const { recording, interruption, otlp = { host: '127.0.0.1', port: 0 }, spec } = this.site;
    for (const service of this.targets) await service.checkPorts();
    const endpoint = await this.#receiver.listen(otlp.host, otlp.port);
    this.site.onListening?.(endpoint);
    const env = { ...process.env, ...spec.env };
    for (const warning of exporterWarnings(endpoint, env)) recording.report(warning);
    this.#variables = exporterVariables(endpoint, env);
    this.#resources.use(setInterval(() => recording.flush(), FOLLOW_MS));
    this.#resources.use(
      this.journal.watch({ onDeparture: (event) => event.isLine || recording.wireLog.add(event) }),
    );
    this.#resources.use(
      interruption.listen((_, isForced) => {
        if (isForced) for (const service of this.targets) service.kill();
      }),
    );
    for (const service of this.targets) if (!interruption.signal.aborted) await service.start();
    recording.flush();
  }

  /** Starts a command beside the services. @throws UserError if it cannot be started */
  async launch(command: CommandSpec, options: ProgramOptions): Promise<Program> {
    const program = await startProgram(this.site, command, { ...options, variables: this.#variables });
    this.#programs.set(program, options.log);
    return { ...program, stop: () => program.stop().finally(() => this.#programs.delete(program)) };
  }

  /** Runs the system's `reset`, if it has one. @throws UserError if that fails */
  async reset(): Promise<void> {
    const { spec, logs } = this.site;
    const { reset, timeoutMs } = spec;
    if (reset === undefined) return;
    await runStep(this.site, 'reset', (onLine) =>
      this.launch(reset, { role: 'reset', log: logs.reset, timeoutMs, onLine }),
    );
    await this.drain();
  }

  /** Waits for the spans and logs that are still on their way. @param isLast whether their senders are stopped next */
  settle(isLast: boolean): Promise<void> {
    return this.#receiver.settle(isLast);
  }

  /** Lets the connections to the taps arrive, and saves all that is held back. */
  async drain(): Promise<void> {
    await Promise.all(this.targets.map((service) => service.drain()));
    this.site.recording.flush();
  }

  /** Stops the services, the last first, and then stops receiving. */
  [Symbol.asyncDispose](): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  async #stop(): Promise<void> {
    if (this.targets.some(({ record }) => record)) this.#stoppingAt = new Date().toISOString();
    this.#wire.end();
    for (const service of this.targets.toReversed()) await service.stop();
    this.site.recording.flush();
    this.#resources.dispose();
    await this.#receiver.close();
  }

  /** A service has its name, any other process that of its program, and one that is not found its address. */
  async #nameClient({ remoteAddress, remotePort = 0, localPort = 0 }: Client): Promise<string> {
    const owner = await findOwner({ local: remotePort, remote: localPort });
    const address = `${remoteAddress}:${remotePort}`;
    if (owner === undefined) return address;
    if (owner.pid === process.pid) return this.site.logs.command;
    const service = this.targets.find((target) => target.has(owner));
    if (service !== undefined) return service.name;
    const name = programName(owner.command);
    // The worker of a test runner says less than the command that started it.
    if (name !== UNNAMED && !programWord(owner.command).includes('node_modules')) return name;
    const [, log] = this.#programs.entries().find(([program]) => program.has(owner)) ?? [];
    return log ?? (name === UNNAMED ? address : name);
  }
}
