/** The links and calls of one process. */

import type { Event, EventFacts } from '../events/event.ts';
import type { Journal } from '../events/journal.ts';
import { meaningOfChore } from '../events/meaning.ts';
import { dissect } from '../taps/protocols/dissect.ts';
import type { Dissector, Message } from '../taps/protocols/dissector.ts';
import { type CallFacts, ofFile, ofProgram, sqliteReader, withoutChecksum } from './calls.ts';
import { Lane } from './lane.ts';
import { IN_PACKAGES, type PathNames } from './paths.ts';
import type { PreloadedProcess, Processes } from './processes.ts';
import { ANSWERS, type Answer, type Origin, type Report, type ReportOf } from './protocol.ts';
import type { Receivers } from './receivers.ts';

/** What all processes of a system share. */
export interface Shared {
  readonly journal: Journal;
  readonly paths: PathNames;
  readonly processes: Processes;
  readonly receivers: Receivers;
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
  readonly dissector: Dissector;
  readonly requests: WeakMap<Message, Event>;
  readonly lanes: Readonly<Record<'send' | 'receive', Lane>>;
}

export class Conversation {
  readonly #process: PreloadedProcess;
  readonly #shared: Shared;
  readonly #links = new Map<number, Link>();
  /** Those that are not done, each with the arguments if it runs a program. */
  readonly #calls = new Map<number, { event: Event; argv: readonly string[]; test: Origin['test'] }>();
  readonly #databases = new Map<number, (report: ReportOf<'sql'>) => CallFacts>();
  /** The number under which the blocking calls of each thread appear, as those of one connection do. */
  readonly #threads = new Map<number, number>();

  constructor(speaker: PreloadedProcess, shared: Shared) {
    this.#process = speaker;
    this.#shared = shared;
  }

  hear(report: Report, thread: number, respond: Respond): void {
    if (report.type === 'connect') {
      void this.#connect(report).then(respond);
      return;
    }
    const { lane, events } = this.#read(report, thread) ?? {};
    if (lane && events) lane.add(events, respond);
    else respond(ANSWERS.go);
  }

  /** Undefined for a report that no fault can act on. */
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
      case 'started': {
        const { test, argv = [] } = this.#calls.get(report.call) ?? {};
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
    const receiver = await receivers.find(report);
    if (receiver === undefined) return ANSWERS.ignore;
    const [{ name: to, isRemote }, connection] = [receiver, journal.newConnection()];
    if (isRemote) {
      // It has no turn, so no fault hits it.
      const facts = {
        ...this.#factsOf(report),
        to,
        connection,
        words: `connect ${to}`,
        decode: meaningOfChore,
      };
      journal.depart(journal.arrive({ ...facts, isOutside: true }));
      return ANSWERS.ignore;
    }
    const lanes = { send: new Lane(journal), receive: new Lane(journal) };
    this.#links.set(report.link, { connection, to, dissector: dissect(), requests: new WeakMap(), lanes });
    return ANSWERS.go;
  }

  #pass(report: ReportOf<'send' | 'receive'>, thread: number): Step | undefined {
    const link = this.#links.get(report.link);
    if (link === undefined) return undefined;
    const { connection, to, dissector, requests, lanes } = link;
    const isFromServer = report.type === 'receive';
    const ends = isFromServer
      ? { from: to, to: this.#process.name }
      : { ...this.#factsOf(report), to, thread };
    const messages = dissector.read(isFromServer ? 'server' : 'client', Buffer.from(report.base64, 'base64'));
    const events = messages.map((message) => {
      const request = message.request && requests.get(message.request);
      const event = this.#shared.journal.arrive({ ...message, ...ends, connection, isFromServer, request });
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
    const event = journal.arrive({ ...this.#factsOf(report), ...facts, connection, thread, isLocal: true });
    this.#calls.set(report.call, {
      event,
      argv: report.type === 'run' ? report.argv : [],
      test: report.test ?? this.#process.test,
    });
    return { lane: new Lane(journal), events: [event] };
  }

  #finish({ call, outcome }: ReportOf<'done'>): Step | undefined {
    const { journal } = this.#shared;
    const request = this.#calls.get(call)?.event;
    if (request === undefined) return undefined;
    this.#calls.delete(call);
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
    return { lane: new Lane(journal), events: [journal.arrive(facts)] };
  }
}
