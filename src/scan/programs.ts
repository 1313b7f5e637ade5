import type { LogEvent } from '../logs/event.ts';
import { START_SIGNALS } from '../signals/signal.ts';
import { hasMembershipSignals } from '../topology/machines.ts';
import { type KnownServer, products, serverNamed } from '../topology/products.ts';
import { SystemdUnits } from './systemd-units.ts';

/** What runs on every machine, and talks there whatever becomes of the service that the machine is for. */
const OF_MACHINE =
  /^(?:\/usr\/s?bin\/|\()?(?:systemd(?:-[a-z-]{1,30})?|init|kernel|crond?|anacron|atd|sshd(?:-session)?|sudo|su|runuser|login|auditd?|audispd|dbus-(?:daemon|broker)|polkitd|snapd|dhclient|networkmanager|cloud-init|fwupd|packagekit|logrotate|smartd|irqbalance|multipathd|[\w-]{1,40}[-_]exporter|rsyslogd|sd-pam|u?mount|agetty|amazon-ssm-agent|google_guest_agent)\)?$/i;
const OF_LIFE = new Set([...START_SIGNALS, 'process-stopping']);
const MAX_PROGRAMS = 200;
/** So many records show a habit. */
const LEAST_RECORDS = 5;
/** Records that come by chance leave a gap of so many mean ones among some thousands. */
const EVEN = 8;

/** How much a program has to say: nothing that is known, that it starts and stops, or more. */
const [MUTE, LIVING, TELLING] = [0, 1, 2];

/** Who else writes in the log of a service, by tag. */
export interface ProgramRoles {
  colocated: ReadonlySet<string>;
  /** Whether the machine's own programs stand by, also those that have not written yet. */
  excludesSystem: boolean;
  /** Servers beside the first: each is a stream of its own. */
  extraServers: ReadonlyMap<string, KnownServer>;
}

/** The company of each stream that has any, by its key. */
export type RolesByStream = ReadonlyMap<string, ProgramRoles>;

interface Program extends ProgramStats {
  isOfMachine: boolean;
  signals: Set<string>;
  firstMs: number;
  lastMs: number;
  longestGapMs: number;
  /** The units that were being started whenever it wrote; undefined before it has. */
  during: string[] | undefined;
}

export const SYSTEMD = 'systemd';

/** Whether a program is one that tells what becomes of the others. */
export function isSupervisor(tag: string | undefined): boolean {
  return tag === SYSTEMD || tag === 'kernel';
}

/** Whether a tag of syslog is that of a program which comes with the machine. */
export function isSystemProgram(tag: string | undefined): boolean {
  return tag !== undefined && OF_MACHINE.test(tag);
}

/**
 * The programs that share the log of one machine, or of one pod. Some are bystanders: that they write shows that the machine runs, and not
 * that its service does. Taken for signs of life, they make a cut link of every pause, and date each crash at its restart.
 */
export class Programs {
  /** The parts of a service are one program: `postfix/smtpd`, `postfix/qmgr`. */
  readonly #bySuite = new Map<string, Program>();
  readonly #byTag = new Map<string, Program>();

  readonly units = new SystemdUnits();

  /** Takes in a record of a program, and the signals that it states. */
  add(tag: string, event: LogEvent, signals: readonly string[]): void {
    const { timeMs } = event;
    if (tag === SYSTEMD) this.units.add(event.message, timeMs ?? 0);
    const program = this.#byTag.get(tag) ?? this.#meet(tag, timeMs ?? 0);
    if (program === undefined) return;
    program.records++;
    for (const signal of signals) program.signals.add(signal);
    // A log may begin amid a job.
    if (program.during?.length !== 0 && this.#byTag.has(SYSTEMD)) {
      const starting = this.units.startingAt(timeMs ?? 0);
      program.during = program.during?.filter((unit) => starting.includes(unit)) ?? starting;
    }
    if (timeMs === undefined || timeMs <= program.lastMs) return;
    program.longestGapMs = Math.max(program.longestGapMs, timeMs - program.lastMs);
    program.lastMs = timeMs;
  }

  /** Whether it is the log of a machine with no service in it: beside the machine's own programs, none has anything to say. */
  get isSystemOnly(): boolean {
    const services = this.#services();
    return (
      services.length < this.#bySuite.size &&
      services.every(
        (program) => says(program) < TELLING && (program.records < LEAST_RECORDS || this.#isEven(program)),
      )
    );
  }

  /** Whether systemd alone writes beside the services, as in what `journalctl -u` prints. */
  get isSingleUnit(): boolean {
    const services = this.#services();
    return [...this.#byTag].every(([tag, program]) => tag === SYSTEMD || services.includes(program));
  }

  /** The tags of those that are no bystanders, nor the machine's own. */
  get services(): string[] {
    const [services, colocated] = [this.#services(), this.bystanders()];
    return [...this.#byTag].flatMap(([tag, program]) =>
      services.includes(program) && !colocated.has(tag) ? tag : [],
    );
  }

  /** The tags of jobs and neighbours, of the machine's own programs beside a service, and of those that write on evenly and say less than it does. */
  bystanders(): Set<string> {
    const services = this.#services();
    const hasService = services.some((program) => program.records >= LEAST_RECORDS || says(program) > MUTE);
    const most = Math.max(...services.map(says));
    const standsBy = (program: Program): boolean =>
      services.includes(program)
        ? hasService && !isKnownServer(program) && says(program) < most && this.#isEven(program)
        : hasService || !program.isOfMachine;
    return new Set([...this.#byTag].flatMap(([tag, program]) => (standsBy(program) ? tag : [])));
  }

  /** The servers that write in it by their tags, the main one first. */
  get servers(): Map<string, KnownServer> {
    const applications = this.#residents();
    const all = [...this.#byTag].flatMap(([tag, program]) => {
      const server = applications.includes(program) ? serverNamed(program.name) : undefined;
      return server ? [[tag, server] as const] : [];
    });
    const { servers } = products();
    return new Map(all.sort(([, a], [, b]) => servers.indexOf(a) - servers.indexOf(b)));
  }

  /** Who else writes beside the service; undefined where nobody does. */
  roles(): ProgramRoles | undefined {
    const { servers } = this;
    const [first] = servers.values();
    const further = new Map([...servers].filter(([, server]) => server !== first));
    const bystanders = this.bystanders();
    const isMachineApart = [...bystanders].some(isSystemProgram);
    return bystanders.size + further.size > 0
      ? { colocated: bystanders, excludesSystem: isMachineApart, extraServers: further }
      : undefined;
  }

  /** Whether the program of a tag is a bystander in a company. */
  isColocated(company: ProgramRoles | undefined, tag: string): boolean {
    if (company === undefined) return false;
    return (
      company.colocated.has(tag) || (company.excludesSystem && this.#byTag.get(tag)?.isOfMachine === true)
    );
  }

  /** Whether all that was written bears out a guess at the company, which knows of no further server. */
  confirms(guess: ProgramRoles | undefined): boolean {
    const company = this.roles();
    const isRight = (tag: string): boolean => this.isColocated(guess, tag) === this.isColocated(company, tag);
    return !company?.extraServers.size && [...this.#byTag.keys()].every(isRight);
  }

  /** Whether its records tell their programs at all. */
  get isTagged(): boolean {
    return this.#byTag.size > 0;
  }

  /** Whether it is the log of all programs of a machine, and not of some units. */
  get isHostLog(): boolean {
    return (
      this.#byTag.has(SYSTEMD) &&
      [...this.#bySuite.values()].filter(({ isOfMachine }) => isOfMachine).length > 1
    );
  }

  /** The programs that are not the machine's own, nor its jobs. */
  get residents(): ProgramStats[] {
    return this.#residents();
  }

  /** The program that writes under a tag. */
  statsFor(tag: string | undefined): ProgramStats | undefined {
    return tag === undefined ? undefined : this.#byTag.get(tag);
  }

  #residents(): Program[] {
    return [...this.#bySuite.values()].filter((program) => !program.isOfMachine && !this.#isOfJob(program));
  }

  #services(): Program[] {
    const residents = this.#residents();
    return this.isHostLog ? residents.filter((program) => !isAuxiliary(program, residents)) : residents;
  }

  /** Whether a program runs in a job of systemd. A server that cannot start says at least that it tries. */
  #isOfJob({ name, signals, during = [] }: Program): boolean {
    const own = `${name}.service`;
    const tellsStart = START_SIGNALS.some((signal) => signals.has(signal));
    const isLikeJob = (unit: string): boolean =>
      this.units.onlyFails(unit) ? !tellsStart : this.units.isJob(unit);
    // A unit that has finished may only have started the server of its name.
    const isOwn = during.includes(own) || (!tellsStart && !this.units.hasFinished(own));
    return (isOwn && isLikeJob(own)) || (during.length > 0 && during.every(isLikeJob));
  }

  #meet(tag: string, timeMs: number): Program | undefined {
    if (this.#byTag.size >= MAX_PROGRAMS) return undefined;
    const isOfMachine = isSystemProgram(tag);
    const suite = isOfMachine ? `/${tag}` : (/^[^/@]+/.exec(tag)?.[0] ?? tag);
    const program = this.#bySuite.get(suite) ?? {
      name: suite,
      isOfMachine,
      signals: new Set<string>(),
      records: 0,
      firstMs: timeMs,
      lastMs: timeMs,
      longestGapMs: 0,
      during: undefined,
    };
    this.#bySuite.set(suite, program);
    this.#byTag.set(tag, program);
    return program;
  }

  /** Whether a program writes without a gap until the log ends: one that falls silent may be the one that broke. */
  #isEven({ records, firstMs, lastMs, longestGapMs }: Program): boolean {
    const endMs = Math.max(...[...this.#bySuite.values()].map((program) => program.lastMs));
    const gapMs = Math.max(longestGapMs, endMs - lastMs);
    return records >= LEAST_RECORDS && lastMs > firstMs && gapMs <= (EVEN * (lastMs - firstMs)) / records;
  }
}

function says({ signals }: ProgramStats): number {
  if (signals.size === 0) return MUTE;
  return [...signals].every((signal) => OF_LIFE.has(signal)) ? LIVING : TELLING;
}

/** How much a program, or a log of one program, has to say. */
export interface ProgramStats {
  /** The program's tag, or the log's path below the folder of its machine. */
  name: string;
  records: number;
  signals: ReadonlySet<string>;
}

/** Mail, monitoring and management: on most machines, and on few what the machine is for. */
const USUAL =
  /(?:^|\/)(?:postfix|exim4?|sendmail|collectd|telegraf|munin|monit|snmpd|fail2ban|zabbix_agent|nrpe|puppet|chef|salt-minion|filebeat|metricbeat|promtail|fluent-bit|datadog|chronyd|ntpd)(?![a-z])/i;
/** The service writes so many times as much, and of so many times as many things. */
const LOUDER = 2;

/**
 * Whether a program is a mere neighbour of the service on a whole machine, with troubles of its own: a mail server that
 * misses its relay, an agent that misses its collector. No line says which program a machine is for; the one that has far
 * more to say is taken for it.
 */
export function isAuxiliary(voice: ProgramStats, all: readonly ProgramStats[]): boolean {
  // Some servers write nothing for hours; who takes part in a cluster is of the service, however little it says.
  if (isKnownServer(voice) || hasMembershipSignals(voice.signals)) return false;
  if (isKnownAuxiliary(voice, all)) return true;
  return all.some(
    (other) =>
      other.signals.size >= Math.max(LOUDER, LOUDER * voice.signals.size) &&
      other.records >= LOUDER * voice.records &&
      (USUAL.test(voice.name) || !USUAL.test(other.name)),
  );
}

/** Whether a program is known for a neighbour, and another is a known server or writes no less. */
export function isKnownAuxiliary({ name, records }: ProgramStats, all: readonly ProgramStats[]): boolean {
  return (
    USUAL.test(name) &&
    all.some((other) => isKnownServer(other) || (!USUAL.test(other.name) && other.records >= records))
  );
}

/** Whether a program bears the name of a server that is widely run. */
export function isKnownServer({ name }: ProgramStats): boolean {
  return serverNamed(name) !== undefined && !USUAL.test(name);
}
