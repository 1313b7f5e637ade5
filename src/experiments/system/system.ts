/**
 * Runs a system under test: starts and stops its services, launches commands beside them, and owns the sources of
 * events (taps, preloads and Go gates) and the receiver of telemetry. Two systems share nothing. A cluster is a system
 * whose services have `ports`, which are chosen anew for each start.
 */

import { distinct } from '#common/collections';
import { untilOf } from '#common/fault';
import { once } from '#common/once';
import { UserError } from '#common/user-error';
import { programName, programWord, UNNAMED } from '#formats/files/program-name';
import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Event } from '../events/event.ts';
import { type Fate, Journal } from '../events/journal.ts';
import type { EventKind } from '../events/kinds.ts';
import type { Launch, Source } from '../events/source.ts';
import type { Target } from '../faults/action.ts';
import type { ArmedFault, FaultHost } from '../faults/armed-fault.ts';
import { Leaders } from '../faults/leaders.ts';
import { GoTests } from '../preloads/go/go-tests.ts';
import { FileGuard } from '../preloads/guard/file-guard.ts';
import type { Originals } from '../preloads/guard/originals.ts';
import { PathNames } from '../preloads/paths.ts';
import { Preloads } from '../preloads/preloads.ts';
import { Processes } from '../preloads/processes.ts';
import { Receivers } from '../preloads/receivers.ts';
import type { RunnerWatch } from '../preloads/runner-watch.ts';
import { StepLimit } from '../preloads/steps.ts';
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
import { type CommandSpec, groupsOf, isCluster } from './spec.ts';
import { HOST } from './templates.ts';
import { ALL_SEEN, type OutOfSight, watchUnseen } from './unseen.ts';
import { exporterVariables, exporterWarnings } from './variables.ts';
import type { Workspace } from './workspace.ts';

const FOLLOW_MS = 50;
/**
 * A cluster that has started before gets 4 times its slowest start for the first try, and at least 15 s, within the
 * ready timeout. After a start of 5 s, the cluster is restarted if it is not ready in 20 s.
 */
const PATIENCE = { factor: 4, minMs: 15_000 };

export class System implements FaultHost, AsyncDisposable {
  readonly workspace: Workspace;
  readonly sight: Sight;
  readonly journal = new Journal();
  readonly delays: Delays = new Delays(() => this.guard);
  /** Undefined without preloads. */
  guard: FileGuard | undefined;
  services: readonly Service[] = [];
  leaders: Leaders | undefined;
  /** The environment variables that make a program send its telemetry to this system's receiver. */
  variables: Readonly<Record<string, string>> = {};
  readonly #wire: Wire;
  readonly #receiver: Receiver;
  readonly #resources = new DisposableStack();
  /** The commands that are running, each with the name of its log. */
  readonly #programs = new Map<Program, string>();
  readonly #processes: Processes;
  readonly #steps = new StepLimit();
  readonly #receivers = new Receivers({
    isOurs: (port) => this.#isOurs(port),
    nameListener: async (port) => this.#nameOf(await findOwner({ local: port, remote: 0 })),
  });
  #layout: Layout | undefined;
  /** The resources that belong to one start of a cluster. */
  #ofStart = new DisposableStack();
  #sources: readonly Source[] = [];
  #onLaunch: ((role: string) => void) | undefined;
  #otlpPort: number | undefined;
  #stoppingAt: string | undefined;
  #stopped: Promise<void> | undefined;

  /** Starts nothing yet. The owner must dispose of the system even if `start` fails, and `outcome` then tells why. */
  constructor(workspace: Workspace, sight: Sight = 'usual') {
    const { recording, spec, logs } = workspace;
    this.workspace = workspace;
    this.sight = sight;
    this.#wire = new Wire(new Set([...groupsOf(spec).values()].flat()));
    this.#processes = new Processes(logs.command, new Set(spec.services.map(({ name }) => name)));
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

  get runners(): RunnerWatch {
    return this.#processes.runners;
  }

  /** The ports and socket paths that the preloads have seen in this run. */
  get addresses(): ReadonlySet<string> {
    return new Set(this.#receivers.addresses);
  }

  get sources(): readonly Source[] {
    return this.#sources;
  }

  get kinds(): EventKind[] {
    return distinct(this.#sources.flatMap(({ kinds }) => kinds));
  }

  /** What the manifest says about everything but the command. */
  get outcome(): ProcessOutcomes {
    const { interruption, recording } = this.workspace;
    const services = this.services.flatMap(({ record }) => record ?? []);
    return {
      ...(interruption.at !== undefined && { interrupted_at: interruption.at }),
      ...(this.#stoppingAt !== undefined && { stopping_at: this.#stoppingAt }),
      ...(services.length > 0 && { services }),
      ...recording.outcome,
    };
  }

  /**
   * Starts each service once the previous service is ready. A cluster gets a second try.
   * @throws UserError if a port is taken, or a service does not get ready
   */
  async start(): Promise<void> {
    const { recording, interruption, otlp, spec, originals, starts } = this.workspace;
    // A cluster that has formed before does not get the whole time for its first try.
    const patienceMs =
      1_000 * Math.ceil(Math.max(PATIENCE.minMs, PATIENCE.factor * (starts.longestMs ?? Infinity)) / 1_000);
    await this.#arrange(Math.min(spec.readyTimeoutMs, isCluster(spec) ? patienceMs : Infinity));
    const endpoint = await this.#receiver.listen(otlp?.host ?? HOST, otlp?.port ?? 0);
    this.#otlpPort = Number(new URL(endpoint).port);
    this.workspace.onListening?.(endpoint);
    const preloads = originals && this.sight !== 'none' ? this.#newPreloads(originals) : [];
    this.#sources = [this.#wire, ...preloads, ...(this.workspace.newSources?.() ?? [])];
    for (const source of this.#sources) {
      this.#resources.defer(() => source[Symbol.dispose]?.());
      await source.start(this.journal);
    }
    const env = { ...process.env, ...spec.env };
    for (const warning of exporterWarnings(endpoint, env)) recording.report(warning);
    this.variables = exporterVariables(endpoint, env);
    this.#resources.use(setInterval(() => recording.flush(), FOLLOW_MS));
    const isLogged = (event: Event, fate: Fate | undefined): boolean =>
      event.kind.isLogged ||
      (event.kind.timing !== undefined && (fate !== undefined || this.delays.haveAwaited(event)));
    this.#resources.use(
      this.journal.watch({
        onDeparture: (event, fate, ms) => isLogged(event, fate) && recording.wireLog.add(event, fate, ms),
      }),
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

  beginRun(keepsEvents: boolean): void {
    this.#steps.beginRun(keepsEvents);
    this.#receivers.addresses.clear();
    this.delays.beginRun();
    this.guard?.beginRun();
  }

  onArmed(fault: ArmedFault): void {
    this.delays.add(fault);
    this.#steps.reach((fault.fault.nth ?? 1) + (untilOf(fault.fault)?.nth ?? 0));
    this.guard?.arm();
  }

  save(faults: readonly FaultRecord[]): void {
    this.workspace.recording.folders.current.update({ faults });
  }

  /** The words and all variables of a command that runs beside the services. @throws UserError if a template is unknown */
  prepare(command: CommandSpec, role: string): Launch {
    const [templates, place] = [this.#layout?.templates, { what: `"${role}"` }];
    return this.#extend({
      run: templates?.command(command.run, place) ?? command.run,
      env: templates?.variables(command.env, place) ?? command.env ?? {},
    });
  }

  /** Starts a command beside the services. @throws UserError if it cannot be started */
  async launch(command: CommandSpec, options: ProgramOptions): Promise<Program> {
    if (options.role === 'command') this.#processes.beginRun();
    this.#onLaunch?.(options.role);
    const { run, env } = this.prepare(command, options.role);
    if (options.role === 'command') this.runners.beginRun(env);
    const program = await startProgram(
      this.workspace,
      { ...command, run },
      { ...options, env, delays: this.delays },
    );
    this.#programs.set(program, options.log);
    return { ...program, stop: () => program.stop().finally(() => this.#programs.delete(program)) };
  }

  /** Runs the system's `reset`, if it has one. @throws UserError if that fails */
  async reset(): Promise<void> {
    const { spec, logs } = this.workspace;
    const { reset, timeoutMs } = spec;
    if (reset === undefined) return;
    await runStep(this.workspace, 'reset', (onLine) =>
      this.launch(reset, { role: 'reset', log: logs.reset, timeoutMs, onLine }),
    );
    await this.drain();
  }

  /**
   * Watches the next run of the command. The reset and the check take no part in a race, and may go around the taps.
   * @returns a function that ends this, and gives the connections and programs that were not recorded
   */
  watchConnections(): () => OutOfSight {
    let end: (() => OutOfSight) | undefined;
    this.#onLaunch = (role) => {
      if (role === 'command') end = once(this.#watchUnseen());
      else end?.();
    };
    return () => {
      this.#onLaunch = undefined;
      return end?.() ?? ALL_SEEN;
    };
  }

  #watchUnseen(): () => OutOfSight {
    return watchUnseen({
      sources: this.#sources,
      pids: () => [...this.services, ...this.#programs.keys()].flatMap((running) => running.pids()),
      nameOf: (pid) =>
        this.#processes.nameOf(pid) ?? this.services.find((one) => one.pids().includes(pid))?.name,
      isOurs: (port) => this.#isOurs(port),
    });
  }

  /**
   * Watches for links that go around the taps of a cluster.
   * @returns a function that ends the watch, shows the warnings to the user, and returns them
   */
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
          : describeSilent(groupsOf(this.workspace.spec), services, (name) => this.#wire.partnersOf(name));
      for (const sentence of sentences) this.workspace.recording.report(`${sentence}.`);
      return sentences;
    };
  }

  /** Waits for the spans and logs that are still on their way. @param isLast whether their senders are stopped next */
  settle(isLast: boolean): Promise<void> {
    return this.#receiver.settle(isLast);
  }

  /** Waits until pending connections to the taps have arrived, and writes out all buffered output. */
  async drain(): Promise<void> {
    await Promise.all(this.services.map((service) => service.drain()));
    this.workspace.recording.flush();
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
    for (const source of this.#sources) source.end?.();
    await this.#stopServices();
    this.guard?.endRun();
    this.#resources.dispose();
    await this.#receiver.close();
  }

  /** Gives the services their ports and folders. @throws UserError if a port is taken */
  async #arrange(readyTimeoutMs: number): Promise<void> {
    const { workspace, journal } = this;
    if (isCluster(workspace.spec)) {
      this.#ofStart = new DisposableStack();
      this.#layout = this.#ofStart.use(await Layout.choose(workspace));
      this.leaders = new Leaders(groupsOf(workspace.spec));
      this.#ofStart.use(journal.watch(this.leaders));
    }
    const host = {
      workspace,
      journal,
      readyTimeoutMs,
      wire: this.#wire,
      layout: this.#layout,
      extend: (launch: Launch) => this.#extend(launch),
      nameClient: (client: Client) => this.#nameClient(client),
    };
    this.services = workspace.spec.services.map((service) => new Service(service, host));
    for (const service of this.services) await service.checkPorts();
  }

  get #groups(): Service[][] {
    return [...Map.groupBy(this.services, ({ group }) => group).values()];
  }

  async #startServices(): Promise<void> {
    const { interruption, starts } = this.workspace;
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
    this.workspace.recording.flush();
    this.#ofStart.dispose();
  }

  #newPreloads(originals: Originals): Source[] {
    const { spec, recording, go } = this.workspace;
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
      paths,
      guard: this.guard,
      steps: this.#steps,
      processes: this.#processes,
      receivers: this.#receivers,
      isTraced: this.sight === 'traced',
      onProblem: (problem) => recording.report(problem),
    });
    if (go === undefined) return [preloads];
    const goTests = new GoTests({
      folder: go,
      paths,
      guard: this.guard,
      addresses: this.#receivers.addresses,
      isOurs: (port) => this.#isOurs(port),
      runners: this.runners,
      say: recording.say,
    });
    return [preloads, goTests];
  }

  #isOurs(port: number): boolean {
    return port === this.#otlpPort || this.services.some(({ taps }) => taps.some((tap) => tap.port === port));
  }

  #extend(given: Launch): Launch {
    let launch: Launch = { ...given, env: { ...baseEnvironment(), ...this.variables, ...given.env } };
    for (const source of this.#sources) launch = { ...launch, ...source.extend?.(launch) };
    return launch;
  }

  /** Names the client of a tap after its process, or by its address if the process is not found. */
  async #nameClient({ remoteAddress, remotePort = 0, localPort = 0 }: Client): Promise<string> {
    return (
      this.#nameOf(await findOwner({ local: remotePort, remote: localPort })) ??
      `${remoteAddress}:${remotePort}`
    );
  }

  /** Names a process after its service, or else after its program. */
  #nameOf(owner: Owner | undefined): string | undefined {
    if (owner === undefined) return undefined;
    if (owner.pid === process.pid) return this.workspace.logs.command;
    const known =
      this.#processes.nameOf(owner.pid) ?? this.services.find((service) => service.has(owner))?.name;
    if (known !== undefined) return known;
    const name = programName(owner.command);
    // A test runner's worker gets the name of the command that started it, which says more.
    if (name !== UNNAMED && !programWord(owner.command).includes('node_modules')) return name;
    const [, log] = this.#programs.entries().find(([program]) => program.has(owner)) ?? [];
    return log ?? (name === UNNAMED ? undefined : name);
  }
}
