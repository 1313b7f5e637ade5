/**
 * Recognizes a file of state, which is saved or pasted output of kubectl, docker or systemctl. Splits it into sections,
 * each the output of one command, and the log lines between them. Hints are what a command or the file's name says
 * about a section, such as its kind of object.
 */

import type { Excerpt, Hints } from './api-object.ts';
import { kindNamed, kindOfPath } from './kinds.ts';
import { beginsTable, DESCRIBE_START, EVENT_ROW, JOURNAL_LINE, POD_ROW, UNIT_START } from './layouts.ts';

type Syntax = 'json' | 'yaml' | 'describe' | 'table' | 'unit';

/** The output of one command. */
export interface Section extends Excerpt {
  readonly syntax: Syntax;
  readonly hints: Hints;
  readonly lines: string[];
}

/** A shell's prompt, with the command in group 1. */
const PROMPT =
  /^(?:[$+❯]|[[(]?[\w.-]{1,40}@\S{1,120}(?: \S{1,120})?[$#]|#(?= (?:kubectl|oc|docker|systemctl) )) (\S.{0,400})/;
const PRINTS_LOG = /(?:^| )(?:logs|journalctl|cat|tail|stern)(?: |$)/;
/** What scripts and people put between outputs. */
const TITLE =
  /^(?:\s{0,80}(?:$|#)|%YAML |[=*-]{3}|```|No resources found|Error from server|error: |Warning: |[A-Z][\w ]{1,20}: [\w.-]{1,63}$)/;
const CLOCK = /\d\d:\d\d:\d\d/;
/** The markers that `kubectl cluster-info dump` puts around each log. */
const LOG_MARKER = /^==== (START|END) logs for container /;

/** A first key, with its value or anchor and any comment. */
const YAML_START =
  /^(?:- (?:&[\w-]{1,60} )?)?(?:(?:api(?:V|_v)ersion|kind|metadata): {0,8}(?:["'&]?[\w./-]{1,100}["']?)?|items:)(?:[ \t]{1,80}(?:#.{0,1000})?)?$/;
const YAML_LINE = /^(?:[\s#]|$|- |---|[a-z]\w{0,60}:(?: |$))/;
const DESCRIBE_LINE = /^(?:\s|$|Name: )/;
/**
 * An event's message may continue on unindented lines, which look like a log. Up to this many such lines are held back:
 * they belong to the message if another event follows, and are a log otherwise.
 */
const MAX_MESSAGE_LINES = 200;

const API_JSON = /^\[?\s{0,40}\{\s{0,40}"(?:api(?:V|_v)ersion|kind|items|metadata)" ?:/;
const METADATA_KEY =
  /"(?:api(?:V|_v)ersion|resourceVersion|creationTimestamp|uid)" ?:|"kind" ?: ?"\w{0,60}List"/;
const DOCKER_JSON =
  /^\[?\s{0,40}\{\s{0,40}(?:"Id" ?: ?"[0-9a-f]{64}",\s{0,40}"Created"|"(?:ID|Command)" ?:(?=.{0,4000}"State" ?: ?"(?:running|exited|restarting|created|paused|dead)"))/s;

/** Whether a text begins with objects in JSON. Audit logs and streams of events, one to a line, are logs. */
function beginsWithJson(text: string): boolean {
  const isStream = /^\{".{0,4000}"(?:auditID|involvedObject)"/.test(text) && !/^.{0,200}"items"/.test(text);
  return (
    DOCKER_JSON.test(text) ||
    (API_JSON.test(text) && METADATA_KEY.test(text) && /"(?:metadata|items)"/.test(text) && !isStream)
  );
}

/** The resources of a troubleshoot.sh bundle. Some are empty arrays, which only their path identifies. */
const BUNDLED = /(?:^|[\\/])cluster-resources[\\/].{1,600}\.(?:json|yaml)$/;
/** The most lines of titles and comments before the first output. */
const MAX_PREAMBLE_LINES = 40;

/** Whether a file holds state. @param head its first few KiB */
export function isState(head: string, path = ''): boolean {
  if (BUNDLED.test(path)) return true;
  const lines = head.split(/\r?\n/, MAX_PREAMBLE_LINES);
  // A script that visits several machines may print anything before a unit.
  if (lines.some((text, i) => UNIT_START.test(text) && lines[i + 1]?.trimStart().startsWith('Loaded: ')))
    return true;
  const at = lines.findIndex(
    (text) => startOf(text) !== undefined || !(TITLE.test(text) || PROMPT.test(text)),
  );
  const [first = '', second = ''] = at < 0 ? [] : lines.slice(at);
  const rest = head.slice(head.indexOf(first));
  if (/^[[{]/.test(first)) return beginsWithJson(rest);
  const syntax = startOf(first);
  if (syntax === 'describe') return /^(?:Namespace|Roles|Labels|IsDefaultClass): {2}/.test(second);

  // The templates of a Helm chart are not YAML yet.
  if (syntax === 'yaml')
    return (
      /^[ -]{0,4}(?:metadata|items):/m.test(rest) &&
      /^[ -]{0,4}(?:api(?:V|_v)ersion|uid): /m.test(rest) &&
      !/\{\{[- ]/.test(rest.split('uid: ', 1)[0] ?? '')
    );
  return syntax === 'table';
}

function startOf(text: string): Syntax | undefined {
  if (DESCRIBE_START.test(text)) return 'describe';
  if (UNIT_START.test(text)) return 'unit';
  if (YAML_START.test(text)) return 'yaml';
  return beginsTable(text) ? 'table' : undefined;
}

/** What a `kubectl get` or `kubectl describe` command says about its output. */
function commandHints(command: string): Hints {
  const words = command.split(/[\s=]+/);
  const takesValue = (word = ''): boolean =>
    /^(?:-[nol]|--(?:namespace|output|selector|context|sort-by))$/.test(word);
  const plain = words.filter((word, i) => !word.startsWith('-') && !takesValue(words[i - 1]));
  const [kind = '', name] = plain.slice(plain.findIndex((word) => word === 'get' || word === 'describe') + 1);
  return {
    kind: kindNamed(kind),
    namespace: words.find((_, i) => words[i - 1] === '-n' || words[i - 1] === '--namespace'),
    isPartial:
      name !== undefined ||
      kind.includes('/') ||
      words.some((word) => /^(?:-l|--selector$|--field-selector$)/.test(word)),
  };
}

export interface SectionSink {
  section(section: Section): void;
  /** A line of a log, or of a unit's journal. `false` ends the reading. */
  log(text: string, line: number, isJournal: boolean): boolean;
}

/** Takes the lines of a file of state in order. The output of other commands between the sections is dropped. */
export class SectionSplitter {
  readonly #file: string;
  readonly #sink: SectionSink;
  #hints: Hints;
  #open: Section | undefined;
  /** What the lines outside a section are. In a marked log, no section can begin. */
  #outside: 'unknown' | 'log' | 'marked log' | 'other output' = 'unknown';
  /** Whether the open description has reached its events, after which a log may follow. */
  #isAtEvents = false;
  /** People paste a log below the state of its pod. Around units, only a line with a time begins a log. */
  #followsPod = false;
  #held: [text: string, line: number][] = [];

  /** @param path its whole path, since the folder above the root may name a kind */
  constructor(file: string, path: string, sink: SectionSink) {
    this.#file = file;
    this.#sink = sink;
    this.#hints = { kind: kindOfPath(path.replaceAll('\\', '/')) };
  }

  /** Takes the next line; false when no more are wanted. */
  readonly push = (text: string, line: number): boolean => {
    if (this.#open && this.#continues(this.#open, text, line)) return true;
    this.end();
    const marker = LOG_MARKER.exec(text)?.[1];
    if (marker !== undefined) this.#outside = marker === 'START' ? 'marked log' : 'unknown';
    if (marker !== undefined || this.#outside === 'marked log') return this.#sink.log(text, line, false);
    const command = PROMPT.exec(text)?.[1];
    if (command !== undefined) {
      this.#hints = commandHints(command);
      this.#outside = PRINTS_LOG.test(command) ? 'log' : 'other output';
      return true;
    }
    const isJson =
      this.#outside !== 'log' &&
      (/^(?:[[{]|\[\]|\{\}|null)$/.test(text) ||
        beginsWithJson(text.slice(0, 8_192)) ||
        (line === 1 && /^[[{]/.test(text)));
    const syntax = isJson ? 'json' : startOf(text);
    if (syntax !== undefined) {
      this.#open = { syntax, hints: this.#hints, file: this.#file, line, lines: [text] };
      this.#outside = 'unknown';
      this.#isAtEvents = false;
      this.#followsPod = syntax !== 'unit';
      return true;
    }
    if (this.#outside === 'unknown' && (this.#followsPod ? !TITLE.test(text) : CLOCK.test(text)))
      this.#outside = 'log';
    return this.#outside !== 'log' || this.#sink.log(text, line, false);
  };

  /** Ends the open section. */
  end(): void {
    if (this.#open) this.#sink.section(this.#open);
    this.#open = undefined;
    const held = this.#held.splice(0);
    if (held.some(([text]) => !TITLE.test(text))) this.#outside = 'log';
    if (this.#outside === 'log') for (const [text, line] of held) this.#sink.log(text, line, false);
  }

  /** Adds a line to a section if it belongs there. */
  #continues({ syntax, lines }: Section, text: string, line: number): boolean {
    if (syntax === 'describe') return this.#continuesDescription(lines, text, line);
    const fits = FITS[syntax](text, lines);
    if (fits) lines.push(text);
    if (fits && syntax === 'unit' && JOURNAL_LINE.test(text)) this.#sink.log(text, line, true);
    return fits;
  }

  #continuesDescription(lines: string[], text: string, line: number): boolean {
    const isIndented = text.startsWith(' ');
    if (
      !isIndented &&
      (PROMPT.test(text) ||
        LOG_MARKER.test(text) ||
        (this.#isAtEvents &&
          startOf(text) !== undefined &&
          (this.#held.length > 0 || !DESCRIBE_START.test(text))))
    )
      return false;
    if (this.#held.length > 0 && /^ {2}(?:Normal|Warning) /.test(text))
      lines.push(...this.#held.splice(0).map(([held]) => held));
    if (this.#held.length > 0 || (this.#isAtEvents && !DESCRIBE_LINE.test(text)))
      return this.#held.length < MAX_MESSAGE_LINES && this.#held.push([text, line]) > 0;
    if (!isIndented && text !== '') this.#isAtEvents = text.startsWith('Events:');
    lines.push(text);
    return true;
  }
}

/** Whether a line continues the lines of a section. */
const FITS: Readonly<
  Record<Exclude<Syntax, 'describe'>, (text: string, lines: readonly string[]) => boolean>
> = {
  json: (text, lines) =>
    /^[[{]\s{0,8}$/.test(lines[0] ?? '') && !/^[\]}]/.test(lines.at(-1) ?? '') && /^[\s\]}]/.test(text),
  yaml: (text) => YAML_LINE.test(text) && !PROMPT.test(text),
  unit: (text) => /^(?:\s|$|TriggeredBy: |Hint: |Warning: |Notice: )/.test(text) || JOURNAL_LINE.test(text),
  table: (text) =>
    EVENT_ROW.test(text) ||
    POD_ROW.test(text) ||
    (/^(?:[\w.:/-]{1,300}(?: \(default\))? {2}|-{20}$|-{21})/.test(text) &&
      !beginsTable(text) &&
      !/^.{0,30}\d\d:\d\d:\d\d/.test(text)),
};
