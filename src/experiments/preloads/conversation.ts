/**
 * Turns the reports of one process's preload into events, and answers each report once no fault holds it. A link is a
 * socket connection that the process has opened. A call is a file operation, an SQLite statement or a child program. A
 * step moves no data, as when a timer is armed. `protocol.ts` defines the reports and answers. A preload is the module
 * that dsdebug loads into each Node.js and Python process to report and delay its operations.
 */

import type { Actor, Event, EventFacts } from '../events/event.ts';
import type { Fate } from '../events/journal.ts';
import { KINDS } from '../events/kinds.ts';
import { aboveDriver } from '../events/libraries.ts';
import { meaningOfChore } from '../events/meaning.ts';
import { Connection, type Network } from '../protocols/connection.ts';
import { type CallFacts, ofFile, ofProgram, sqliteReader, withoutChecksum } from './calls.ts';
import type { FileGuard } from './guard/file-guard.ts';
import { guardProcess, type ProcessGuard } from './guard/process-guard.ts';
import type { PathNames } from './paths.ts';
import type { PreloadedProcess, Processes } from './processes.ts';
import { ANSWERS, type Answer, type Origin, type Report, type ReportOf } from './protocol.ts';
import { Queue, type QueueOwner } from './queue.ts';
import type { Receivers } from './receivers.ts';
import { END_OF_STREAM, ofStep, type StepLimit } from './steps.ts';
import { httpTunnelOf, SocksReader, type Tunnel } from './tunnels.ts';

/** What all processes of a system share. */
export interface Shared extends Network {
  readonly paths: PathNames;
  readonly processes: Processes;
  readonly receivers: Receivers;
  readonly guard?: FileGuard;
  /** Limits the steps that move no data. If this is absent, such steps do not become events. */
  readonly steps?: StepLimit;
}

type Respond = (answer: Answer) => void;

/** The events of one report, and the queue in which they wait for their turn. */
interface Step {
  readonly queue: Queue;
  readonly events: readonly Event[];
  depart(fate: Fate | undefined, isHit: boolean): void;
}

interface Link {
  readonly connection: Connection;
  readonly opening: ReportOf<'connect'>;
  readonly owner: QueueOwner;
  readonly socks: SocksReader;
  readonly queues: Readonly<Record<'send' | 'receive', Queue>>;
  /** The sides that have ended their streams. */
  readonly ended: Set<'client' | 'server'>;
  /** The source lines of the last bytes that were sent, or of the opening of the link. */
  origin: Origin;
  /** Set once the client has asked a proxy to connect this link to another machine. */
  isOutside?: boolean;
}

function hasLine({ site, libraries }: Origin): boolean {
  return site !== undefined || libraries !== undefined;
}

export class Conversation {
  readonly #process: PreloadedProcess;
  readonly #shared: Shared;
  readonly #guard: ProcessGuard | undefined;
  readonly #links = new Map<number, Link>();
  /** The unfinished calls, by number. A call that runs a program has that program's arguments and process id. */
  readonly #calls = new Map<
    number,
    { event: Event; argv: readonly string[]; origin: Origin; pid?: number }
  >();
  readonly #databases = new Map<number, (report: ReportOf<'sql'>) => CallFacts>();
  readonly #threads = new Map<number, Actor>();
  /** Whether holding the current report would block the thread in which `dsdebug` itself runs. */
  #isBlocking = false;

  constructor(speaker: PreloadedProcess, shared: Shared) {
    this.#process = speaker;
    this.#shared = shared;
    this.#guard = shared.guard && guardProcess(shared.guard, speaker);
    speaker.onGone(() => {
      for (const link of this.#links.keys()) this.#close({ type: 'close', link });
    });
  }

  hear(report: Report, thread: number, respond: Respond): void {
    this.#guard?.hear(report);
    this.#isBlocking = this.#process.pid === process.pid && !('id' in report);
    if (report.type === 'connect') {
      const naming = this.#shared.receivers.learnName(report);
      if (naming) void naming.then(() => respond(this.#connect(report, thread)));
      else respond(this.#connect(report, thread));
      return;
    }
    if (report.type === 'connecting') {
      this.#waitForOutage(report, thread, () => respond(ANSWERS.go));
      return;
    }
    if (report.type === 'step' && !this.#admits(report)) {
      respond(ANSWERS.ignore);
      return;
    }
    const step = this.#read(report, thread);
    if (step) this.#takeTurn(report, step, respond);
    else respond(ANSWERS.go);
  }

  #admits(report: ReportOf<'step'>): boolean {
    if (report.kind === 'life' && !hasLine(report) && !this.#process.isOfTest) return false;
    return this.#shared.steps?.admits(this.#process.name, report) === true;
  }

  #takeTurn(report: Report, { queue, events, depart }: Step, respond: Respond): void {
    let isAnswered = false;
    let endHold: (() => void) | undefined;
    queue.add(events, (fate, isHit) => {
      isAnswered = true;
      depart(fate, isHit);
      endHold?.();
      if ((report.type === 'file' || report.type === 'run') && fate !== 'cut')
        this.#guard?.begin(report.call);
      respond(fate === 'cut' || fate === 'last' ? ANSWERS[fate] : ANSWERS.go);
    });
    if (!isAnswered) endHold = this.#guard?.hold();
  }

  /** Takes in a report, and returns its events. Returns undefined for a report that no fault can act on. */
  #read(report: Report, thread: number): Step | undefined {
    const { paths, processes, receivers } = this.#shared;
    switch (report.type) {
      case 'send':
      case 'receive':
        return this.#pass(report, thread);
      case 'file':
        return this.#call(report, ofFile(report, paths), thread);
      case 'run':
        return this.#call(report, ofProgram(report, paths), thread);
      case 'sql': {
        const read = this.#databases.getOrInsertComputed(report.connection, () => sqliteReader(paths));
        return this.#call(report, read(report), thread);
      }
      case 'done':
        return this.#finish(report);
      case 'step':
        return this.#step(report, thread);
      case 'started': {
        const call = this.#calls.get(report.call);
        const { origin = {}, argv = [] } = call ?? {};
        if (call) call.pid = report.pid;
        this.#stopStarting(origin);
        if (this.#process.origin !== 'service') processes.noteStart(report.pid, argv, origin);
        break;
      }
      case 'forked':
        if (this.#process.origin !== 'service') processes.noteStart(report.pid, report.argv, {});
        break;
      case 'listen':
        receivers.add(report.address, this.#process.name);
        break;
      case 'temporary':
        paths.addTemporary(report.path);
        break;
      case 'close':
        this.#close(report);
    }
    return undefined;
  }

  get #safety(): Pick<EventFacts, 'isUnsafe'> {
    return { isUnsafe: this.#isBlocking || this.#guard?.isUnsafe() };
  }

  #factsOf({
    site,
    libraries = [],
    test = this.#process.startedBy.test,
    isLoading,
  }: Origin): Partial<EventFacts> {
    const { paths } = this.#shared;
    const lines = libraries.map((line) => paths.siteOf(line));
    return {
      site: site === undefined ? (aboveDriver(lines)[0] ?? lines[0]) : paths.siteOf(site),
      libraries: lines,
      test,
      isInLibrary: site === undefined,
      isLoading,
    };
  }

  #connect(report: ReportOf<'connect'>, thread: number): Answer {
    const { journal, receivers } = this.#shared;
    const [receiver, client] = [receivers.find(report, this.#process.pid), this.#process.name];
    if (receiver?.isRemote)
      this.#noteOutside(report, journal.newActor(client, thread), 'connect', receiver.name);
    if (receiver === undefined || receiver.isRemote) return ANSWERS.ignore;
    const connection = new Connection(this.#shared, { client, server: receiver.name }, report.isUnderway);
    const owner = { beginOutage: () => connection.beginOutage() };
    const queues = { send: new Queue(journal, owner), receive: new Queue(journal, owner) };
    // A preload cannot keep every program from seeing that its connection is made.
    if (!report.isUnderway) connection.waitForOutage([queues.send, queues.receive]);
    this.#links.set(report.link, {
      connection,
      owner,
      opening: report,
      origin: report,
      ended: new Set(),
      socks: new SocksReader(),
      queues,
    });
    return ANSWERS.go;
  }

  #waitForOutage(report: ReportOf<'connecting'>, thread: number, goOn: () => void): void {
    const { journal, outages, receivers } = this.#shared;
    const [from, to = ''] = [this.#process.name, receivers.find(report, this.#process.pid)?.name];
    const ends = { client: from, server: to };
    const facts = { kind: KINDS.outage, from, to, words: 'connect', decode: meaningOfChore };
    const event = outages.has(ends) && journal.arrive({ ...facts, actor: journal.newActor(from, thread) });
    outages.whenOver(ends, () => {
      if (event) journal.depart(event, 'held');
      goOn();
    });
  }

  /** Closes a link, after the bytes that are still held have been delivered. */
  #close({ link: number, isByServer }: ReportOf<'close'>): void {
    const link = this.#links.get(number);
    this.#links.delete(number);
    const closer = isByServer || link?.owner.isDropped || link?.ended.has('server') ? 'server' : 'client';
    link?.queues.send.add([], () => link.connection.close(closer));
  }

  /** Records a connection to another machine. The event is not queued, so no fault can hit it. */
  #noteOutside(origin: Origin, actor: Actor, verb: string, to: string): void {
    const { journal } = this.#shared;
    const facts = { kind: KINDS.outside, actor, from: actor.process, to, words: `${verb} ${to}` };
    journal.depart(journal.arrive({ ...this.#factsOf(origin), ...facts, decode: meaningOfChore }));
  }

  /** Reads no more of a link that a proxy joins to another machine. */
  #leave(report: ReportOf<'send'>, link: Link, { host, port, verb }: Tunnel): void {
    link.isOutside = true;
    const { opening, connection } = link;
    this.#shared.receivers.addTunnel(opening, this.#process.pid);
    this.#noteOutside(
      report,
      connection.actor,
      verb,
      `${host.slice(0, 255).replace(/[^\w.:-]/g, '_')}:${port}`,
    );
  }

  #pass(report: ReportOf<'send' | 'receive'>, thread: number): Step | undefined {
    const link = this.#links.get(report.link);
    if (link === undefined) return undefined;
    const [{ connection }, queue] = [link, link.queues[report.type]];
    const [side, bytes] = [
      report.type === 'send' ? 'client' : 'server',
      Buffer.from(report.base64, 'base64'),
    ] as const;
    const isEnd = bytes.length === 0;
    // The end of the stream passes at once, because it tells the program that a fault has dropped the link.
    if (isEnd && link.owner.isDropped) return undefined;
    // Bytes that are not decoded are queued too, so that they cannot overtake held bytes.
    const unread = { queue, events: [], depart() {} };
    const socks = side === 'client' && !isEnd ? link.socks.read(bytes) : undefined;
    if (link.isOutside || socks === 'login' || (isEnd && link.ended.has(side))) return unread;
    if (isEnd) link.ended.add(side);
    if (side === 'client' && !isEnd && report.site !== undefined) link.origin = report;
    const messages = isEnd ? connection.dissector.end(side) : connection.dissector.read(side, bytes);
    if (report.type === 'send') {
      const tunnels = [socks, ...messages.map(httpTunnelOf)];
      const outward = tunnels.find((tunnel) => tunnel && !this.#shared.receivers.isThisMachine(tunnel.host));
      if (outward) {
        this.#leave(report, link, outward);
        return unread;
      }
    }
    const origin = side === 'client' && { ...this.#factsOf(report), actor: { ...connection.actor, thread } };
    const events = new Map(
      messages.map((one) => [connection.arrive(side, one, { ...origin, ...this.#safety }), one]),
    );
    const ends = isEnd && this.#shared.steps ? [this.#endOf(link, side, report)] : [];
    const depart: Step['depart'] = (fate, isHit) => {
      for (const [event, message] of events) connection.depart(event, message, fate);
      for (const event of ends) this.#shared.journal.depart(event, isHit ? fate : undefined);
    };
    return { queue, events: [...events.keys(), ...ends], depart };
  }

  #endOf(
    { connection: { actor, names }, origin: last }: Link,
    side: 'client' | 'server',
    report: Origin,
  ): Event {
    const origin = report.site === undefined ? { ...last, isLoading: report.isLoading === true } : report;
    const isFromServer = side === 'server';
    const route = { actor, from: names[side], to: names[isFromServer ? 'client' : 'server'], isFromServer };
    const facts = { ...this.#factsOf(origin), ...ofStep(END_OF_STREAM), ...this.#safety };
    return this.#shared.journal.arrive({ ...facts, ...route });
  }

  #step(report: ReportOf<'step'>, thread: number): Step {
    const [{ journal }, { name: from, startedBy }] = [this.#shared, this.#process];
    const facts = {
      ...this.#factsOf(report.kind === 'life' && !hasLine(report) ? startedBy : report),
      ...ofStep(report),
    };
    const call = report.id === undefined ? undefined : journal.newNumber();
    return this.#alone(
      journal.arrive({ ...facts, ...this.#safety, actor: this.#actorOf(thread), call, from }),
    );
  }

  #actorOf(thread: number): Actor {
    const { journal } = this.#shared;
    return this.#threads.getOrInsertComputed(thread, () => journal.newActor(this.#process.name, thread));
  }

  #call(report: ReportOf<'file' | 'sql' | 'run'>, facts: CallFacts, thread: number): Step {
    const [{ journal }, from] = [this.#shared, this.#process.name];
    const actor = this.#actorOf(thread);
    const call = report.id !== undefined || report.type === 'run' ? journal.newNumber() : undefined;
    const event = journal.arrive({
      ...this.#factsOf(report),
      ...facts,
      ...this.#safety,
      actor,
      call,
      from,
    });
    const { test = this.#process.startedBy.test } = report;
    const origin = { ...report, ...(test && { test }) };
    this.#calls.set(report.call, { event, argv: report.type === 'run' ? report.argv : [], origin });
    if (report.type === 'run') this.#process.starting = origin;
    return this.#alone(event);
  }

  #stopStarting(origin: Origin | undefined): void {
    if (this.#process.starting === origin) this.#process.starting = undefined;
  }

  #finish({ call: number, outcome }: ReportOf<'done'>): Step | undefined {
    const { journal } = this.#shared;
    const { event: request, pid, origin } = this.#calls.get(number) ?? {};
    if (request === undefined) return undefined;
    this.#calls.delete(number);
    this.#stopStarting(origin);
    this.#guard?.end(number, outcome, pid);
    const { kind, actor, call, from: to, to: from = '' } = request;
    const reply = { isFromServer: true, request, words: withoutChecksum(outcome), decode: meaningOfChore };
    return this.#alone(journal.arrive({ kind, actor, call, from, to, ...reply, ...this.#safety }));
  }

  #alone(event: Event): Step {
    const { journal } = this.#shared;
    return { queue: new Queue(journal), events: [event], depart: (fate) => journal.depart(event, fate) };
  }
}
