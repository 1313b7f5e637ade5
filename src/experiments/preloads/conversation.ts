/** The links and calls of one process. */

import type { Event, EventFacts } from '../events/event.ts';
import type { Journal } from '../events/journal.ts';
import { meaningOfChore } from '../events/meaning.ts';
import { dissect } from '../taps/protocols/dissect.ts';
import type { Dissector, Message } from '../taps/protocols/dissector.ts';
import { type CallFacts, ofFile, ofProgram, sqliteReader, withoutChecksum } from './calls.ts';
import type { FileGuard } from './guard/file-guard.ts';
import { exitOf, type Writer } from './guard/writer.ts';
import { Lane } from './lane.ts';
import { IN_PACKAGES, type PathNames } from './paths.ts';
import type { PreloadedProcess, Processes } from './processes.ts';
import { ANSWERS, type Answer, type Origin, type Report, type ReportOf } from './protocol.ts';
import type { Receivers } from './receivers.ts';
import { httpTunnelOf, SocksReader, type Tunnel } from './tunnels.ts';

/** What all processes of a system share. */
export interface Shared {
  readonly journal: Journal;
  readonly paths: PathNames;
  readonly processes: Processes;
  readonly receivers: Receivers;
  readonly guard: FileGuard;
}

type Respond = (answer: Answer) => void;

/** The events of one report, and where they wait for their turn. */
interface Step {
  readonly lane: Lane;
  readonly events: readonly Event[];
}

interface Link {
  readonly connection: number;
  readonly to: string;
  readonly opening: ReportOf<'connect'>;
  readonly socks: SocksReader;
  readonly dissector: Dissector;
  readonly requests: WeakMap<Message, Event>;
  readonly lanes: Readonly<Record<'send' | 'receive', Lane>>;
  /** Set once a proxy was asked to join it to another machine. */
  isOutside?: boolean;
}

export class Conversation {
  readonly #process: PreloadedProcess;
  readonly #shared: Shared;
  readonly #writer: Writer;
  readonly #links = new Map<number, Link>();
  /** Those that are not done, each with the arguments and the id of the program if it runs one. */
  readonly #calls = new Map<
    number,
    { event: Event; argv: readonly string[]; test: Origin['test']; pid?: number }
  >();
  readonly #databases = new Map<number, (report: ReportOf<'sql'>) => CallFacts>();
  /** The number under which the blocking calls of each thread appear, as those of one connection do. */
  readonly #threads = new Map<number, number>();

  constructor(speaker: PreloadedProcess, shared: Shared) {
    this.#process = speaker;
    this.#shared = shared;
    this.#writer = shared.guard.follow(speaker);
  }

  hear(report: Report, thread: number, respond: Respond): void {
    this.#writer.isUnheard = false;
    if (report.type === 'connect') {
      void this.#connect(report).then(respond);
      return;
    }
    const step = this.#read(report, thread);
    if (step) this.#takeTurn(report, step, respond);
    else respond(ANSWERS.go);
  }

  #takeTurn(report: Report, { lane, events }: Step, respond: Respond): void {
    const { guard } = this.#shared;
    let isAnswered = false;
    let endHold: (() => void) | undefined;
    lane.add(events, (answer) => {
      isAnswered = true;
      endHold?.();
      if ((report.type === 'file' || report.type === 'run') && answer === ANSWERS.go)
        guard.beginCall(this.#writer, report.call);
      respond(answer);
    });
    if (!isAnswered) endHold = guard.hold(this.#writer);
  }

  /** Undefined for a report that no fault can act on. */
  #read(report: Report, thread: number): Step | undefined {
    const { paths, processes, receivers, guard } = this.#shared;
    switch (report.type) {
      case 'send':
      case 'receive':
        return this.#pass(report, thread);
      case 'file':
        guard.noteCall(this.#writer, report);
        return this.#call(report, ofFile(report, paths), thread);
      case 'run':
        guard.noteCall(this.#writer, report);
        return this.#call(report, ofProgram(report, paths), thread);
      case 'sql': {
        const read = this.#databases.getOrInsertComputed(report.connection, () => sqliteReader(paths));
        return this.#call(report, read(report), thread);
      }
      case 'done':
        return this.#finish(report);
      case 'started': {
        const call = this.#calls.get(report.call);
        const { test, argv = [] } = call ?? {};
        if (call) call.pid = report.pid;
        if (this.#process.origin !== 'service') processes.noteStart(report.pid, argv, test);
        break;
      }
      case 'listen':
        receivers.add(report.address, this.#process.name);
        break;
      case 'temporary':
        paths.addTemporary(report.path);
        break;
      case 'close':
        this.#links.delete(report.link);
    }
    return undefined;
  }

  #arrive(facts: EventFacts): Event {
    const { journal, guard } = this.#shared;
    return journal.arrive(guard.isUnsafe(this.#writer) ? { ...facts, isUnsafe: true } : facts);
  }

  #factsOf({
    site,
    via,
    test = this.#process.test,
  }: Origin): Pick<EventFacts, 'from' | 'site' | 'via' | 'test' | 'isInLibrary'> {
    const isInLibrary = site === undefined || IN_PACKAGES.test(site);
    const { paths, processes } = this.#shared;
    return {
      from: this.#process.name,
      site: site && paths.siteOf(site),
      via: via && paths.siteOf(via),
      test: test && processes.describeTest(test, this.#process),
      isInLibrary,
    };
  }

  async #connect(report: ReportOf<'connect'>): Promise<Answer> {
    const { journal, receivers } = this.#shared;
    const receiver = await receivers.find(report, this.#process.pid);
    if (receiver === undefined) return ANSWERS.ignore;
    const [{ name: to, isRemote }, connection] = [receiver, journal.newConnection()];
    if (isRemote) {
      this.#noteOutside(report, connection, 'connect', to);
      return ANSWERS.ignore;
    }
    const lanes = { send: new Lane(journal), receive: new Lane(journal) };
    this.#links.set(report.link, {
      connection,
      to,
      opening: report,
      socks: new SocksReader(),
      dissector: dissect(),
      requests: new WeakMap(),
      lanes,
    });
    return ANSWERS.go;
  }

  /** It has no turn, so no fault hits it. */
  #noteOutside(origin: Origin, connection: number, verb: string, to: string): void {
    const { journal } = this.#shared;
    const facts = {
      ...this.#factsOf(origin),
      to,
      connection,
      words: `${verb} ${to}`,
      decode: meaningOfChore,
    };
    journal.depart(journal.arrive({ ...facts, isOutside: true }));
  }

  /** Reads no more of a link that a proxy joins to another machine. */
  #leave(report: ReportOf<'send'>, link: Link, { host, port, verb }: Tunnel): void {
    link.isOutside = true;
    const { opening, connection } = link;
    this.#shared.receivers.addTunnel(opening, this.#process.pid);
    this.#noteOutside(report, connection, verb, `${host.slice(0, 255).replace(/[^\w.:-]/g, '_')}:${port}`);
  }

  #pass(report: ReportOf<'send' | 'receive'>, thread: number): Step | undefined {
    const link = this.#links.get(report.link);
    if (link === undefined) return undefined;
    const { connection, to, dissector, requests, lanes } = link;
    // Bytes that are not read must still not pass those that are held.
    const unread = { lane: lanes[report.type], events: [] };
    if (link.isOutside) return unread;
    const isFromServer = report.type === 'receive';
    const ends = isFromServer
      ? { from: to, to: this.#process.name }
      : { ...this.#factsOf(report), to, thread };
    const bytes = Buffer.from(report.base64, 'base64');
    const socks = isFromServer ? undefined : link.socks.read(bytes);
    const messages = socks === 'login' ? [] : dissector.read(isFromServer ? 'server' : 'client', bytes);
    if (report.type === 'send') {
      const tunnels = [socks === 'login' ? undefined : socks, ...messages.map(httpTunnelOf)];
      const outward = tunnels.find((tunnel) => tunnel && !this.#shared.receivers.isThisMachine(tunnel.host));
      if (outward) {
        this.#leave(report, link, outward);
        return unread;
      }
    }
    const events = messages.map((message) => {
      const request = message.request && requests.get(message.request);
      const event = this.#arrive({ ...message, ...ends, connection, isFromServer, request });
      if (message.request === undefined) requests.set(message, event);
      return event;
    });
    return { lane: lanes[report.type], events };
  }

  #call(report: ReportOf<'file' | 'sql' | 'run'>, facts: CallFacts, thread: number): Step | undefined {
    const { journal } = this.#shared;
    const isBlocking = report.id === undefined && report.type !== 'run';
    const connection = isBlocking
      ? this.#threads.getOrInsertComputed(thread, () => journal.newConnection())
      : journal.newConnection();
    const event = this.#arrive({ ...this.#factsOf(report), ...facts, connection, thread, isLocal: true });
    this.#calls.set(report.call, {
      event,
      argv: report.type === 'run' ? report.argv : [],
      test: report.test ?? this.#process.test,
    });
    return { lane: new Lane(journal), events: [event] };
  }

  #finish({ call, outcome }: ReportOf<'done'>): Step | undefined {
    const { journal, guard } = this.#shared;
    const { event: request, pid } = this.#calls.get(call) ?? {};
    if (request === undefined) return undefined;
    this.#calls.delete(call);
    guard.endCall(this.#writer, call);
    if (pid !== undefined) guard.noteExit(pid, exitOf(outcome));
    const { from: to, to: from = '', connection } = request;
    const facts = {
      from,
      to,
      connection,
      isFromServer: true,
      isLocal: true,
      request,
      words: withoutChecksum(outcome),
      decode: meaningOfChore,
    };
    return { lane: new Lane(journal), events: [this.#arrive(facts)] };
  }
}
