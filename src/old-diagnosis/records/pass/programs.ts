import type { Signal } from '../../../catalog/patterns/names.ts';
import { START_SIGNALS } from '../../../catalog/signals/signal.ts';
import { groupBy, maxBy } from '../../../common/collections.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { hasMembershipSignals } from '../../../system/machines.ts';
import { type KnownServer, products, serverNamed } from '../../../system/products.ts';
import { SystemdUnits } from './systemd-units.ts';

const LIFECYCLE_SIGNALS: ReadonlySet<Signal> = new Set([...START_SIGNALS, 'process-stopping']);
const MAX_PROGRAMS = 200;
/** The fewest records from which a program can count as logging steadily. */
const MIN_RECORDS = 5;
/** A steady program's longest gap is at most this many mean gaps, as among a few thousand records at random times. */
const MAX_GAP_FACTOR = 8;

/** Ranks a program by the signals that it logs: none, only starts and stops, or others too. */
const [NO_SIGNALS, LIFECYCLE_ONLY, OTHER_SIGNALS] = [0, 1, 2];

/** The programs that share a service's log, by syslog tag. */
export interface ProgramRoles {
  colocated: ReadonlySet<string>;
  /** All system programs count as co-located, including those that have not logged yet. */
  excludesSystem: boolean;
  /** Known servers other than the main one. Each gets a stream of its own. */
  extraServers: ReadonlyMap<string, KnownServer>;
}

/** By stream key. Streams that only their service writes to have no entry. */
export type RolesByStream = ReadonlyMap<string, ProgramRoles>;

interface Program extends ProgramStats {
  isSystem: boolean;
  signals: Set<Signal>;
  firstMs: number;
  lastMs: number;
  longestGapMs: number;
  /** The units that were starting every time it logged. Undefined before its first record. */
  startingUnits: string[] | undefined;
}

export const SYSTEMD = 'systemd';

/** Whether a program reports the starts and exits of others. */
export function isSupervisor(tag: string | undefined): boolean {
  return tag === SYSTEMD || tag === 'kernel';
}

/** Whether a syslog tag belongs to an operating system program. */
export function isSystemProgram(tag: string | undefined): boolean {
  return tag !== undefined && products().isSystemProgram(tag);
}

/**
 * Classifies the programs that share the log of one host or pod. Records of a co-located process show that the
 * host is up, not that its service is. Counted as service activity, they would turn every pause into a partition
 * and date every crash at its restart.
 */
export class Programs {
  /** The programs by suite. The components of a suite count as one program: `postfix/smtpd`, `postfix/qmgr`. */
  readonly #bySuite = new Map<string, Program>();
  readonly #byTag = new Map<string, Program>();

  readonly units = new SystemdUnits();

  /** Adds a record of a program, with the signals that it matches. */
  add(tag: string, event: LogEvent, signals: readonly Signal[]): void {
    const { timeMs } = event;
    if (tag === SYSTEMD) this.units.add(event.message, timeMs ?? 0);
    const program = this.#byTag.get(tag) ?? this.#register(tag, timeMs ?? 0);
    if (program === undefined) return;
    program.records++;
    for (const signal of signals) program.signals.add(signal);
    // A log may begin in the middle of a job.
    if (program.startingUnits?.length !== 0 && this.#byTag.has(SYSTEMD)) {
      const starting = this.units.startingAt(timeMs ?? 0);
      program.startingUnits = program.startingUnits?.filter((unit) => starting.includes(unit)) ?? starting;
    }
    if (timeMs === undefined || timeMs <= program.lastMs) return;
    program.longestGapMs = Math.max(program.longestGapMs, timeMs - program.lastMs);
    program.lastMs = timeMs;
  }

  /** Whether this is a host log without a service: only system programs log anything of interest. */
  get isSystemOnly(): boolean {
    const services = this.#services();
    return (
      services.length < this.#bySuite.size &&
      services.every(
        (program) =>
          signalRank(program) < OTHER_SIGNALS &&
          (program.records < MIN_RECORDS || this.#logsSteadily(program)),
      )
    );
  }

  /** Whether only systemd logs besides the services, as in the output of `journalctl -u`. */
  get isSingleUnit(): boolean {
    const services = this.#services();
    return [...this.#byTag].every(([tag, program]) => tag === SYSTEMD || services.includes(program));
  }

  /** The tags of the programs that are neither co-located nor system programs. */
  get services(): string[] {
    const [services, colocated] = [this.#services(), this.colocated()];
    return [...this.#byTag].flatMap(([tag, program]) =>
      services.includes(program) && !colocated.has(tag) ? tag : [],
    );
  }

  /**
   * The tags of co-located processes: jobs, auxiliary programs, system programs next to a service, and programs
   * that log steadily but rank below the service in their signals.
   */
  colocated(): Set<string> {
    const services = this.#services();
    const hasService = services.some(
      (program) => program.records >= MIN_RECORDS || signalRank(program) > NO_SIGNALS,
    );
    const maxRank = Math.max(...services.map(signalRank));
    const isColocated = (program: Program): boolean =>
      services.includes(program)
        ? hasService &&
          !isKnownServer(program) &&
          signalRank(program) < maxRank &&
          this.#logsSteadily(program)
        : hasService || !program.isSystem;
    return new Set([...this.#byTag].flatMap(([tag, program]) => (isColocated(program) ? tag : [])));
  }

  /** The known servers by tag, the main one first. */
  get servers(): Map<string, KnownServer> {
    const applications = this.#applications();
    const all = [...this.#byTag].flatMap(([tag, program]) => {
      const server = applications.includes(program) ? serverNamed(program.name) : undefined;
      return server ? [[tag, server] as const] : [];
    });
    const { servers } = products();
    return new Map(all.sort(([, a], [, b]) => servers.indexOf(a) - servers.indexOf(b)));
  }

  /** The roles of the other programs. Undefined if only the service logs. */
  roles(): ProgramRoles | undefined {
    const { servers } = this;
    const [first] = servers.values();
    const extraServers = new Map([...servers].filter(([, server]) => server !== first));
    const colocated = this.colocated();
    const excludesSystem = [...colocated].some(isSystemProgram);
    return colocated.size + extraServers.size > 0
      ? { colocated: colocated, excludesSystem: excludesSystem, extraServers: extraServers }
      : undefined;
  }

  /** Whether `roles` classifies a tag as co-located. */
  isColocated(roles: ProgramRoles | undefined, tag: string): boolean {
    if (roles === undefined) return false;
    return roles.colocated.has(tag) || (roles.excludesSystem && this.#byTag.get(tag)?.isSystem === true);
  }

  /** Whether the records name their programs. */
  get isTagged(): boolean {
    return this.#byTag.size > 0;
  }

  /** Whether this is the log of a whole host, not of selected units. */
  get isHostLog(): boolean {
    return (
      this.#byTag.has(SYSTEMD) && [...this.#bySuite.values()].filter(({ isSystem }) => isSystem).length > 1
    );
  }

  /** The programs that are neither system programs nor jobs. */
  get applications(): ProgramStats[] {
    return this.#applications();
  }

  statsFor(tag: string | undefined): ProgramStats | undefined {
    return tag === undefined ? undefined : this.#byTag.get(tag);
  }

  #applications(): Program[] {
    return [...this.#bySuite.values()].filter((program) => !program.isSystem && !this.#isJob(program));
  }

  #services(): Program[] {
    const applications = this.#applications();
    return this.isHostLog
      ? applications.filter((program) => !isAuxiliary(program, applications))
      : applications;
  }

  /** Whether a program runs as a systemd job. Unlike a failing job, a server that fails to start logs the attempt. */
  #isJob({ name, signals, startingUnits = [] }: Program): boolean {
    const own = `${name}.service`;
    const logsStart = START_SIGNALS.some((signal) => signals.has(signal));
    const isLikeJob = (unit: string): boolean =>
      this.units.onlyFails(unit) ? !logsStart : this.units.isJob(unit);
    // A finished unit may have only launched the server of the same name.
    const isOwn = startingUnits.includes(own) || (!logsStart && !this.units.hasFinished(own));
    return (isOwn && isLikeJob(own)) || (startingUnits.length > 0 && startingUnits.every(isLikeJob));
  }

  #register(tag: string, timeMs: number): Program | undefined {
    if (this.#byTag.size >= MAX_PROGRAMS) return undefined;
    const isSystem = isSystemProgram(tag);
    const suite = isSystem ? `/${tag}` : (/^[^/@]+/.exec(tag)?.[0] ?? tag);
    const program = this.#bySuite.get(suite) ?? {
      name: suite,
      isSystem,
      signals: new Set<Signal>(),
      records: 0,
      firstMs: timeMs,
      lastMs: timeMs,
      longestGapMs: 0,
      startingUnits: undefined,
    };
    this.#bySuite.set(suite, program);
    this.#byTag.set(tag, program);
    return program;
  }

  /** Whether a program logs without gaps until the log ends. One that falls silent may be the one that failed. */
  #logsSteadily({ records, firstMs, lastMs, longestGapMs }: Program): boolean {
    const endMs = Math.max(...[...this.#bySuite.values()].map((program) => program.lastMs));
    const gapMs = Math.max(longestGapMs, endMs - lastMs);
    return (
      records >= MIN_RECORDS && lastMs > firstMs && gapMs <= (MAX_GAP_FACTOR * (lastMs - firstMs)) / records
    );
  }
}

function signalRank({ signals }: ProgramStats): number {
  if (signals.size === 0) return NO_SIGNALS;
  return [...signals].every((signal) => LIFECYCLE_SIGNALS.has(signal)) ? LIFECYCLE_ONLY : OTHER_SIGNALS;
}

/** What a program, or the log of one program, contains. */
export interface ProgramStats {
  /** The program's tag, or the log's path relative to its host's folder. */
  name: string;
  records: number;
  signals: ReadonlySet<Signal>;
}

/** The service logs at least this many times the records and distinct signals of an auxiliary program. */
const SERVICE_FACTOR = 2;

/**
 * Whether a program is auxiliary to the host's service. Its errors are its own, such as an agent that cannot reach
 * its collector. Logs do not name the main service, so the program that logs far more is assumed to be it.
 */
export function isAuxiliary(program: ProgramStats, all: readonly ProgramStats[]): boolean {
  // Some servers log nothing for hours. A cluster member belongs to the service however little it logs.
  if (isKnownServer(program) || hasMembershipSignals(program.signals)) return false;
  if (isKnownAuxiliary(program, all)) return true;
  return all.some(
    (other) =>
      other.signals.size >= Math.max(SERVICE_FACTOR, SERVICE_FACTOR * program.signals.size) &&
      other.records >= SERVICE_FACTOR * program.records &&
      (products().isAgent(program.name) || !products().isAgent(other.name)),
  );
}

/** Whether a program is a known agent, and another one is a known server or logs at least as much. */
export function isKnownAuxiliary({ name, records }: ProgramStats, all: readonly ProgramStats[]): boolean {
  return (
    products().isAgent(name) &&
    all.some((other) => isKnownServer(other) || (!products().isAgent(other.name) && other.records >= records))
  );
}

/**
 * The few programs that decide `isAuxiliary` and `isKnownAuxiliary` as all of them would: of those alike in every other
 * respect, the one with the most records.
 */
export function strongestPrograms(all: readonly ProgramStats[]): ProgramStats[] {
  const alike = groupBy(
    all,
    (one) => `${isKnownServer(one)} ${products().isAgent(one.name)} ${one.signals.size}`,
  );
  return [...alike.values()].flatMap((group) => maxBy(group, ({ records }) => records) ?? []);
}

function isKnownServer({ name }: ProgramStats): boolean {
  return serverNamed(name) !== undefined && !products().isAgent(name);
}
