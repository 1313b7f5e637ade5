import type { LogEvent } from '../logs/event.ts';
import { STARTS } from '../signals/starts.ts';
import { KNOWN_SERVERS, type KnownServer, serverNamed } from '../topology/products.ts';
import { isKnownServer, isNeighbour, type Voice } from './is-neighbour.ts';
import { Units } from './units.ts';

/** What runs on every machine, and talks there whatever becomes of the service that the machine is for. */
const OF_MACHINE =
  /^(?:\/usr\/s?bin\/|\()?(?:systemd(?:-[a-z-]{1,30})?|init|kernel|crond?|anacron|atd|sshd(?:-session)?|sudo|su|runuser|login|auditd?|audispd|dbus-(?:daemon|broker)|polkitd|snapd|dhclient|networkmanager|cloud-init|fwupd|packagekit|logrotate|smartd|irqbalance|multipathd|[\w-]{1,40}[-_]exporter|rsyslogd|sd-pam|u?mount|agetty|amazon-ssm-agent|google_guest_agent)\)?$/i;
const OF_LIFE = new Set([...STARTS, 'process-stopping']);
const MAX_PROGRAMS = 200;
/** So many records show a habit. */
const LEAST_RECORDS = 5;
/** Records that come by chance leave a gap of so many mean ones among some thousands. */
const EVEN = 8;

/** How much a program has to say: nothing that is known, that it starts and stops, or more. */
const [MUTE, LIVING, TELLING] = [0, 1, 2];

/** Who else writes in the log of a service, by tag. */
export interface Company {
  bystanders: ReadonlySet<string>;
  /** Whether the machine's own programs stand by, also those that have not written yet. */
  isMachineApart: boolean;
  /** Servers beside the first: each is a stream of its own. */
  further: ReadonlyMap<string, KnownServer>;
}

/** The company of each stream that has any, by its key. */
export type Companies = ReadonlyMap<string, Company>;

interface Program extends Voice {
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
export function isOverseer(tag: string | undefined): boolean {
  return tag === SYSTEMD || tag === 'kernel';
}

/** Whether a tag of syslog is that of a program which comes with the machine. */
export function isMachineProgram(tag: string | undefined): boolean {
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

  readonly units = new Units();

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
  get areOfMachine(): boolean {
    const services = this.#services();
    return (
      services.length < this.#bySuite.size &&
      services.every(
        (program) => says(program) < TELLING && (program.records < LEAST_RECORDS || this.#isEven(program)),
      )
    );
  }

  /** Whether systemd alone writes beside the services, as in what `journalctl -u` prints. */
  get areOfOneUnit(): boolean {
    const services = this.#services();
    return [...this.#byTag].every(([tag, program]) => tag === SYSTEMD || services.includes(program));
  }

  /** The tags of those that are no bystanders, nor the machine's own. */
  get services(): string[] {
    const [services, bystanders] = [this.#services(), this.bystanders()];
    return [...this.#byTag].flatMap(([tag, program]) =>
      services.includes(program) && !bystanders.has(tag) ? tag : [],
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
    const residents = this.#residents();
    const all = [...this.#byTag].flatMap(([tag, program]) => {
      const server = residents.includes(program) ? serverNamed(program.name) : undefined;
      return server ? [[tag, server] as const] : [];
    });
    return new Map(all.sort(([, a], [, b]) => KNOWN_SERVERS.indexOf(a) - KNOWN_SERVERS.indexOf(b)));
  }

  /** Who else writes beside the service; undefined where nobody does. */
  company(): Company | undefined {
    const { servers } = this;
    const [first] = servers.values();
    const further = new Map([...servers].filter(([, server]) => server !== first));
    const bystanders = this.bystanders();
    const isMachineApart = [...bystanders].some(isMachineProgram);
    return bystanders.size + further.size > 0 ? { bystanders, isMachineApart, further } : undefined;
  }

  /** Whether the program of a tag is a bystander in a company. */
  standsByIn(company: Company | undefined, tag: string): boolean {
    if (company === undefined) return false;
    return (
      company.bystanders.has(tag) || (company.isMachineApart && this.#byTag.get(tag)?.isOfMachine === true)
    );
  }

  /** Whether all that was written bears out a guess at the company, which knows of no further server. */
  areIn(guess: Company | undefined): boolean {
    const company = this.company();
    const isRight = (tag: string): boolean => this.standsByIn(guess, tag) === this.standsByIn(company, tag);
    return !company?.further.size && [...this.#byTag.keys()].every(isRight);
  }

  /** Whether its records tell their programs at all. */
  get areTagged(): boolean {
    return this.#byTag.size > 0;
  }

  /** Whether it is the log of all programs of a machine, and not of some units. */
  get areOfWholeMachine(): boolean {
    return (
      this.#byTag.has(SYSTEMD) &&
      [...this.#bySuite.values()].filter(({ isOfMachine }) => isOfMachine).length > 1
    );
  }

  /** The programs that are not the machine's own, nor its jobs. */
  get residents(): Voice[] {
    return this.#residents();
  }

  /** The program that writes under a tag. */
  voiceOf(tag: string | undefined): Voice | undefined {
    return tag === undefined ? undefined : this.#byTag.get(tag);
  }

  #residents(): Program[] {
    return [...this.#bySuite.values()].filter((program) => !program.isOfMachine && !this.#isOfJob(program));
  }

  #services(): Program[] {
    const residents = this.#residents();
    return this.areOfWholeMachine
      ? residents.filter((program) => !isNeighbour(program, residents))
      : residents;
  }

  /** Whether a program runs in a job of systemd. A server that cannot start says at least that it tries. */
  #isOfJob({ name, signals, during = [] }: Program): boolean {
    const own = `${name}.service`;
    const tellsStart = STARTS.some((signal) => signals.has(signal));
    const isLikeJob = (unit: string): boolean =>
      this.units.onlyFails(unit) ? !tellsStart : this.units.isJob(unit);
    // A unit that has finished may only have started the server of its name.
    const isOwn = during.includes(own) || (!tellsStart && !this.units.hasFinished(own));
    return (isOwn && isLikeJob(own)) || (during.length > 0 && during.every(isLikeJob));
  }

  #meet(tag: string, timeMs: number): Program | undefined {
    if (this.#byTag.size >= MAX_PROGRAMS) return undefined;
    const isOfMachine = isMachineProgram(tag);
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

function says({ signals }: Voice): number {
  if (signals.size === 0) return MUTE;
  return [...signals].every((signal) => OF_LIFE.has(signal)) ? LIVING : TELLING;
}
