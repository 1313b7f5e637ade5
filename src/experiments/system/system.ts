/** The running services, with their taps and the receiver of their telemetry. Two systems share nothing. */

import { once } from '#common/once';
import { UserError } from '#common/user-error';
import { programName, programWord, UNNAMED } from '#formats/files/program-name';
import { Journal } from '../events/journal.ts';
import type { Unseen } from '../events/unseen.ts';
import type { Target } from '../faults/action.ts';
import type { FaultHost } from '../faults/armed-fault.ts';
import { Leaders } from '../faults/leaders.ts';
import { FileGuard } from '../preloads/guard/file-guard.ts';
import type { Originals } from '../preloads/guard/originals.ts';
import { PathNames } from '../preloads/paths.ts';
import { Preloads } from '../preloads/preloads.ts';
import { Processes } from '../preloads/processes.ts';
import { Receivers } from '../preloads/receivers.ts';
import type { ProcessOutcomes } from '../recording/folder.ts';
import { Receiver } from '../recording/receiver/receiver.ts';
import type { Sight } from '../run.ts';
import type { Partition } from '../taps/partitions.ts';
import { findOwner, type Owner } from '../taps/socket-owner.ts';
import type { Client } from '../taps/tap.ts';
import { Wire } from '../taps/wire.ts';
import { describeSilent, watchBypasses } from './bypasses.ts';
import { Delays } from './delays.ts';
import { Layout } from './layout.ts';
import { baseEnvironment, type Program, type ProgramOptions, runStep, startProgram } from './program.ts';
import { Scratch } from './scratch.ts';
import { Service } from './service.ts';
import type { Site } from './site.ts';
import { type CommandSpec, groupsOf, isCluster } from './spec.ts';
import { watchConnections } from './unseen.ts';
import { exporterVariables, exporterWarnings } from './variables.ts';

const FOLLOW_MS = 50;
const PATIENCE = { factor: 4, minMs: 15_000 };

export class System implements FaultHost, AsyncDisposable {
  readonly site: Site;
  readonly sight: Sight;
  readonly journal = new Journal();
  readonly delays: Delays = new Delays(() => this.guard);
  /** Undefined without preloads. */
  guard: FileGuard | undefined;
  services: readonly Service[] = [];
  leaders: Leaders | undefined;
  readonly #wire: Wire;
  readonly #receiver: Receiver;
  readonly #resources = new DisposableStack();
  /** The commands that are running, each with the name of its log. */
  readonly #programs = new Map<Program, string>();
  readonly #processes: Processes;
  readonly #receivers: Receivers;
  #layout: Layout | undefined;
  /** Ends what belongs to one start of a cluster. */
  #ofStart = new DisposableStack();
  #preloads: Preloads | undefined;
  #onLaunch: ((role: string) => void) | undefined;
  #otlpPort: number | undefined;
  #variables: Record<string, string> = {};
  #stoppingAt: string | undefined;
  #stopped: Promise<void> | undefined;

  /** Starts nothing yet. Its owner disposes of it also if `start` fails, and its `outcome` then tells why. */
  constructor(site: Site, sight: Sight = 'usual') {
    const { recording, spec, logs } = site;
    this.site = site;
    this.sight = sight;
    this.#wire = new Wire(this.journal, new Set([...groupsOf(spec).values()].flat()));
    this.#processes = new Processes(logs.command, new Set(spec.services.map(({ name }) => name)));
    this.#receivers = new Receivers({
      isOurs: (port) => this.#isOurs(port),
      nameListener: async (port) => this.#nameOf(await findOwner({ local: port, remote: 0 })),
    });
    this.#receiver = new Receiver(
      recording.folders,
      (problem) => recording.report(problem),
      recording.exports,
    );
  }

  get children(): readonly Target[] {
    return this.#processes.children;
  }

  get childNames(): ReadonlySet<string> {
    return this.#processes.childNames;
  }

  /** What makes a program send its telemetry here. */
  get variables(): Readonly<Record<string, string>> {
    return this.#variables;
  }

  /** What the manifest says about all but the command. */
  get outcome(): ProcessOutcomes {
    const { interruption, recording } = this.site;
    const services = this.services.flatMap(({ record }) => record ?? []);
    return {
      ...(interruption.at !== undefined && { interrupted_at: interruption.at }),
      ...(this.#stoppingAt !== undefined && { stopping_at: this.#stoppingAt }),
      ...(services.length > 0 && { services }),
      ...recording.outcome,
    };
  }

  /** Starts each service once the one before it is ready. A cluster gets a second try. @throws UserError if a port is taken, or one does not get ready */
  async start(): Promise<void> {
    const { recording, interruption, otlp = { host: '127.0.0.1', port: 0 }, spec, originals } = this.site;
    const { longestMs } = this.site.starts;
    // A cluster that has formed before does not get the whole time for its first try.
    const patienceMs =
      1_000 * Math.ceil(Math.max(PATIENCE.minMs, PATIENCE.factor * (longestMs ?? Infinity)) / 1_000);
    await this.#arrange(Math.min(spec.readyTimeoutMs, isCluster(spec) ? patienceMs : Infinity));
    const endpoint = await this.#receiver.listen(otlp.host, otlp.port);
    this.#otlpPort = Number(new URL(endpoint).port);
    this.site.onListening?.(endpoint);
    if (originals && this.sight !== 'none') await this.#startPreloads(originals);
    const env = { ...process.env, ...spec.env };
    for (const warning of exporterWarnings(endpoint, env)) recording.report(warning);
    this.#variables = exporterVariables(endpoint, env);
    this.#resources.use(setInterval(() => recording.flush(), FOLLOW_MS));
    this.#resources.use(
      this.journal.watch({ onDeparture: (event) => event.isLine || recording.wireLog.add(event) }),
    );
    this.#resources.use(
      interruption.listen((_, isForced) => {
        void this.delays.end();
        if (!isForced) return;
        if (this.delays.areRecent) this.guard?.noteSignal();
        for (const service of this.services) service.kill();
      }),
    );
    try {
      await this.#startServices();
    } catch (error) {
      if (!(error instanceof UserError) || !isCluster(spec) || interruption.signal.aborted) throw error;
      recording.say(`${error.message} Starting the cluster once more.`);
      await this.#stopServices();
      recording.discardLogs();
      await this.#arrange(spec.readyTimeoutMs);
      await this.#startServices();
    }
    recording.flush();
  }

  partition(partition: Partition): Disposable {
    return this.#wire.partition(partition);
  }

  /** Starts a command beside the services. @throws UserError if it cannot be started */
  async launch(command: CommandSpec, options: ProgramOptions): Promise<Program> {
    if (options.role === 'command') this.#processes.beginRun();
    this.#onLaunch?.(options.role);
    const [templates, place] = [this.#layout?.templates, { what: `"${options.role}"` }];
    const run = templates?.command(command.run, place) ?? command.run;
    const env = this.#environment({ run, env: templates?.variables(command.env, place) ?? command.env });
    const program = await startProgram(
      this.site,
      { ...command, run: this.#preloads?.commandOf(run) ?? run },
      { ...options, env, delays: this.delays },
    );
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

  /**
   * Watches the next run of the command. The reset and the check take no part in a race, and may go around the taps.
   * @returns a function that ends this, and gives the connections and programs that were not recorded
   */
  watchConnections(): () => Unseen[] {
    let end: (() => Unseen[]) | undefined;
    this.#onLaunch = (role) => {
      if (role === 'command') end = once(this.#watchUnseen());
      else end?.();
    };
    return () => {
      this.#onLaunch = undefined;
      return end?.() ?? [];
    };
  }

  #watchUnseen(): () => Unseen[] {
    const serviceOf = (pid: number): string | undefined =>
      this.services.find((service) => service.pids().includes(pid))?.name;
    return watchConnections({
      isInstrumented: this.#preloads !== undefined,
      pids: () => [...this.services, ...this.#programs.keys()].flatMap((running) => running.pids()),
      nameOf: (pid) => this.#processes.nameOf(pid) ?? serviceOf(pid),
      hasPreload: (pid) => this.#processes.nameOf(pid) !== undefined,
      unwatched: () => this.#preloads?.unwatched ?? [],
      tapOf: (port) => this.services.map((service) => service.tapOf(port)).find(Boolean),
      isSeen: (localPort, remotePort) =>
        this.#isOurs(remotePort) ||
        this.#receivers.seenPorts.has(localPort) ||
        this.#wire.localPorts.has(localPort),
    });
  }

  /** @returns a function that ends this, tells the user of the links that go around the taps of a cluster, and gives those sentences */
  watchBypasses(): () => Promise<string[]> {
    if (this.#layout === undefined) return async () => [];
    const end = watchBypasses({
      ports: this.#layout.ports,
      localPorts: this.#wire.localPorts,
      members: () => [
        ...this.services,
        ...Array.from(this.#programs, ([{ pids }, name]) => ({ name, pids })),
      ],
    });
    return async () => {
      const named = await end();
      const services = this.services.flatMap((service) => (service.hasFinished() ? [] : service.name));
      const sentences =
        named.length > 0
          ? named
          : describeSilent(groupsOf(this.site.spec), services, (name) => this.#wire.partnersOf(name));
      for (const sentence of sentences) this.site.recording.report(`${sentence}.`);
      return sentences;
    };
  }

  /** Waits for the spans and logs that are still on their way. @param isLast whether their senders are stopped next */
  settle(isLast: boolean): Promise<void> {
    return this.#receiver.settle(isLast);
  }

  /** Lets the connections to the taps arrive, and saves all that is held back. */
  async drain(): Promise<void> {
    await Promise.all(this.services.map((service) => service.drain()));
    this.site.recording.flush();
  }

  /** Stops the services, the last first, and then stops receiving. */
  [Symbol.asyncDispose](): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  async #stop(): Promise<void> {
    if (this.services.some(({ record }) => record)) {
      await this.delays.end();
      this.#stoppingAt = new Date().toISOString();
    }
    this.#wire.end();
    await this.#stopServices();
    this.guard?.endRun();
    this.#resources.dispose();
    await this.#receiver.close();
  }

  /** Gives the services their ports and folders. @throws UserError if a port is taken */
  async #arrange(readyTimeoutMs: number): Promise<void> {
    const { site, journal } = this;
    if (isCluster(site.spec)) {
      this.#ofStart = new DisposableStack();
      this.#layout = this.#ofStart.use(await Layout.choose(site));
      this.leaders = new Leaders(groupsOf(site.spec));
      this.#ofStart.use(journal.watch(this.leaders));
    }
    const host = {
      site,
      journal,
      readyTimeoutMs,
      wire: this.#wire,
      layout: this.#layout,
      environment: (command: CommandSpec) => this.#environment(command),
      nameClient: (client: Client) => this.#nameClient(client),
    };
    this.services = site.spec.services.map((service) => new Service(service, host));
    for (const service of this.services) await service.checkPorts();
  }

  get #groups(): Service[][] {
    return [...Map.groupBy(this.services, ({ group }) => group).values()];
  }

  async #startServices(): Promise<void> {
    const { interruption, starts } = this.site;
    const startMs = performance.now();
    for (const group of this.#groups) {
      const waits: (() => Promise<void>)[] = [];
      for (const service of group) if (!interruption.signal.aborted) waits.push(await service.launch());
      await Promise.all(waits.map((wait) => wait()));
    }
    starts.longestMs = Math.max(starts.longestMs ?? 0, performance.now() - startMs);
  }

  async #stopServices(): Promise<void> {
    for (const group of this.#groups.toReversed()) await Promise.all(group.map((service) => service.stop()));
    this.site.recording.flush();
    this.#ofStart.dispose();
  }

  async #startPreloads(originals: Originals): Promise<void> {
    const { spec, recording } = this.site;
    const paths = new PathNames(spec.command?.folder ?? process.cwd());
    this.guard = this.#resources.use(
      new FileGuard({
        originals,
        delays: this.delays,
        newFolder: () => new Scratch(),
        nameOf: (path) => paths.nameOf(path),
        report: (sentence) => recording.report(sentence),
      }),
    );
    const preloads = new Preloads({
      journal: this.journal,
      paths,
      guard: this.guard,
      processes: this.#processes,
      receivers: this.#receivers,
      isTraced: this.sight === 'traced',
      onProblem: (problem) => recording.report(problem),
    });
    this.#preloads = this.#resources.use(preloads);
    await preloads.listen();
  }

  #isOurs(port: number): boolean {
    return port === this.#otlpPort || this.services.some(({ taps }) => taps.some((tap) => tap.port === port));
  }

  #environment({ run, env }: CommandSpec): NodeJS.ProcessEnv {
    const all = { ...baseEnvironment(), ...this.#variables, ...env };
    return this.#preloads?.environmentOf(typeof run === 'string' ? ['sh'] : run, all) ?? all;
  }

  /** One that is not found has its address. */
  async #nameClient({ remoteAddress, remotePort = 0, localPort = 0 }: Client): Promise<string> {
    return (
      this.#nameOf(await findOwner({ local: remotePort, remote: localPort })) ??
      `${remoteAddress}:${remotePort}`
    );
  }

  /** A service has its name, and any other process that of its program. */
  #nameOf(owner: Owner | undefined): string | undefined {
    if (owner === undefined) return undefined;
    if (owner.pid === process.pid) return this.site.logs.command;
    const known =
      this.#processes.nameOf(owner.pid) ?? this.services.find((service) => service.has(owner))?.name;
    if (known !== undefined) return known;
    const name = programName(owner.command);
    // The worker of a test runner says less than the command that started it.
    if (name !== UNNAMED && !programWord(owner.command).includes('node_modules')) return name;
    const [, log] = this.#programs.entries().find(([program]) => program.has(owner)) ?? [];
    return log ?? (name === UNNAMED ? undefined : name);
  }
}
