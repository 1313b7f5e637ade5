/**
 * Turns the raw output of a recorded command into log files: splits it into lines, removes terminal codes, adds
 * times, and learns the secrets that it shows.
 */

import { StringDecoder } from 'node:string_decoder';
import { stripVTControlCharacters } from 'node:util';
import { MIB } from '#common/quantity';
import { isCompose } from '#formats/files/program-name';
import { nowMs, stamp } from '../clock.ts';
import { runSecrets } from '../events/run-secrets.ts';
import type { Sink } from './folders.ts';

/** A longer line is split. */
const MAX_LINE_CHARS = MIB;
const MAX_SERVICES = 200;
/** A line of a container, or Compose's report that it exited. */
const COMPOSE_LINE = /^(\w[\w.-]{0,127})(?: {1,128}\|(?: |$)|(?= exited with code \d))/;
const ATTACHING = 'Attaching to ';
/** Only a line with one of these words is searched for new secrets, and only its start, since a service may print much. */
const MAY_HAVE_SECRET = /pass(?!e[ds]|ing)|pwd|secret|token|[_a-z-]key|auth|credential|:\/\/[^\s/@]{1,200}@/i;
const SEARCHED_CHARS = 2_000;

/**
 * Saves the output of a command, with the time of arrival before each line, as `docker logs --timestamps` does. The lines
 * of a Compose container go to a log of its name.
 */
export class OutputLog {
  readonly name: string;
  readonly #sink: Sink;
  readonly #isCompose: boolean;
  readonly #onLine: ((line: string) => void) | undefined;
  readonly #services = new Set<string>();

  /** @param name of the log, without its extension */
  constructor(sink: Sink, name: string, command: readonly string[], onLine?: (line: string) => void) {
    this.name = name;
    this.#sink = sink;
    this.#isCompose = isCompose(command);
    this.#onLine = onLine;
  }

  /**
   * A receiver for stdout or stderr. Each buffers its incomplete line, so that the two streams do not mix within a
   * line.
   */
  stream(): { write(chunk: Buffer): void; end(): void } {
    const decoder = new StringDecoder();
    let partial = '';
    return {
      write: (chunk) => {
        const lines = decoder.write(chunk).split('\n');
        lines[0] = partial + lines[0];
        const last = lines.pop() ?? '';
        // Text before a carriage return is saved now, unless that may be the first half of CRLF.
        const end = last.length > MAX_LINE_CHARS ? last.length : last.lastIndexOf('\r', last.length - 2);
        if (end > 0) lines.push(last.slice(0, end));
        partial = last.slice(Math.max(0, end));
        this.#save(lines);
      },
      end: () => this.#save([partial + decoder.end()].filter((line) => line !== '')),
    };
  }

  /** Adds a line of the recorder's own. */
  note(line: string): void {
    this.#sink.appendLog(this.name, `${stamp(nowMs(), 9)} ${line}\n`);
  }

  #save(lines: readonly string[]): void {
    const time = stamp(nowMs(), 9);
    const texts = new Map<string, string>();
    for (const written of lines) {
      // Only the first part of a container's line has its name.
      let name = this.name;
      for (const line of redrawnParts(written)) {
        if (line.startsWith(ATTACHING))
          for (const name of line.slice(ATTACHING.length).split(', ')) this.#addService(name);
        const [prefix = '', service = ''] = COMPOSE_LINE.exec(line) ?? [];
        // Tables have bars too, so the name must be known or be numbered like a container's.
        if (service !== '' && (this.#isCompose || /[a-z][-_]\d{1,3}$/.test(service)))
          this.#addService(service);
        const isService = service !== '' && this.#services.has(service);
        if (isService) name = service;
        const text = isService && prefix !== service ? line.slice(prefix.length) : line;
        texts.set(name, `${texts.get(name) ?? ''}${time} ${text}\n`);
        const start = line.slice(0, SEARCHED_CHARS);
        if (MAY_HAVE_SECRET.test(start)) runSecrets().learnFrom(start);
        this.#onLine?.(runSecrets().hide(line));
      }
    }
    for (const [name, text] of texts) this.#sink.appendLog(name, text);
  }

  #addService(name: string): void {
    if (this.#services.size < MAX_SERVICES) this.#services.add(name);
  }
}

/** The texts between the carriage returns of a line, which a terminal draws over each other. An empty line has one. */
function redrawnParts(line: string): string[] {
  const parts = line.split('\r').flatMap((part) => stripVTControlCharacters(part).trimEnd() || []);
  return parts.length > 0 ? parts : [''];
}
