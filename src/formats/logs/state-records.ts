/**
 * Extracts log records from a state file, which holds the output of commands such as `kubectl describe` or
 * `systemctl status`, each as a section. The records are its Kubernetes events, the journal lines of its
 * systemd units, and any log lines between its sections.
 */

import { emptySnapshot, type ObjectEvent } from '../objects/api-object.ts';
import { readSection } from '../objects/read-state.ts';
import { type Section, SectionSplitter } from '../objects/sections.ts';
import type { LogEvent, LogFile } from './event.ts';
import { createEvent } from './parsers/format.ts';
import type { RecordJoiner } from './parsers/records/joiner.ts';

export class StateRecords {
  readonly #file: LogFile;
  readonly #joiner: Pick<RecordJoiner, 'add' | 'push'>;
  readonly #splitter: SectionSplitter;
  /** Complete after `end`. */
  readonly warnings: string[] = [];

  constructor(file: LogFile, joiner: Pick<RecordJoiner, 'add' | 'push'>) {
    const onlyLogs = file.state?.onlyLogs === true;
    this.#file = file;
    this.#joiner = joiner;
    this.#splitter = new SectionSplitter(file.name, file.path, {
      section: (section) => (onlyLogs ? undefined : this.#addEvents(section)),
      log: (text, line, isJournal) => (isJournal && onlyLogs) || joiner.push(text, line),
    });
  }

  /** Takes the next line; false when no more are wanted. */
  readonly push = (text: string, line: number): boolean => this.#splitter.push(text, line);

  end(): void {
    this.#splitter.end();
  }

  #addEvents(section: Section): void {
    const isDocument = section.syntax === 'json' || section.syntax === 'yaml';
    if (isDocument && !section.lines.some((text) => /involved_?object|regarding/i.test(text))) return;
    const snapshot = emptySnapshot();
    readSection(section, snapshot);
    for (const event of snapshot.events) this.#joiner.add(this.#recordOf(event));
  }

  /** An event has the time at which it was last seen. Only pods and machines are nodes. */
  #recordOf({ kind, name, namespace, isWarning, reason, message, last, place }: ObjectEvent): LogEvent {
    const event = createEvent('kubernetes-event', message, {
      timeMs: last && ('timeMs' in last ? last.timeMs : this.#takenMs() - last.agoMs),
      level: isWarning ? 'warn' : 'info',
      node: /^(?:Pod|Node|Container)$/.test(kind) ? name : undefined,
      component: reason,
    });
    event.line = place.line;
    event.raw = place.text;
    event.envelope = { kind, name, namespace, reason };
    event.own = { raw: `${reason} ${message}`, rest: undefined, lacksFields: true };
    return event;
  }

  #takenMs(): number {
    const { name, state, modifiedMs } = this.#file;
    if (state?.takenMs === undefined && this.warnings.length === 0)
      this.warnings.push(
        `${name}: has ages, and no input has a date; they were counted back from the file's modification time and are wrong if it was copied later. Use kubectl with -o yaml to get timestamps.`,
      );
    return state?.takenMs ?? modifiedMs;
  }
}
