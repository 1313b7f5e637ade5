import { sanitizeLine } from '../../common/safety/safe-output.ts';
import { UserError } from '../../common/user-error.ts';
import type { LogEvent } from '../../logs/event.ts';
import { findFiles } from '../../logs/find-files.ts';
import { readEvents } from '../../logs/read-events.ts';
import { TemplateMiner } from '../../logs/templates/template-miner.ts';
import { checkTimezone } from '../../logs/times/parse-time.ts';
import { type CommandInput, defineCommand, type Terminal } from './define-command.ts';
import { inCommandLineTerms } from './translate.ts';

const ROWS_PER_WRITE = 5000;

export const command = defineCommand({
  name: 'templates',
  summary: 'List the message templates of a log with their counts',
  usage: 'FILE [--jsonl]',
  options: {
    jsonl: { type: 'boolean', help: 'Print one JSON object per log line: {line, template_id, template}' },
    timezone: {
      type: 'string',
      value: 'ZONE',
      help: 'Zone or offset (-08:00) of timestamps that have none (default: UTC)',
    },
  },
  async run(input, terminal) {
    if (input.positionals.length === 0) throw new UserError('no file given. Usage: dsdebug templates FILE');
    checkTimezoneOption(input);
    const { files, warnings } = await findFiles(input.positionals, { baseFolder: process.cwd() });
    for (const warning of warnings) terminal.err(`dsdebug: ${warning}\n`);
    const miner = new TemplateMiner();
    const lines = new LineTemplates(miner);
    for (const file of files) {
      lines.startFile();
      const report = await readEvents(file, (event) => lines.add(event));
      lines.endFile(report.lines);
      if (report.isIncomplete) terminal.err(`dsdebug: ${report.warnings[0]}\n`);
    }
    if (input.flag('jsonl')) writeRows(lines.ids, miner, terminal);
    else writeTable(miner, terminal);
    return 0;
  },
});

/** Templates do not depend on the time zone, but an invalid one is an error as in the other commands. */
function checkTimezoneOption(input: CommandInput): void {
  try {
    checkTimezone(input.text('timezone'));
  } catch (error) {
    throw error instanceof UserError ? new UserError(inCommandLineTerms(error.message, input)) : error;
  }
}

/** Assigns a template to every physical line. Continuation lines of a record are mined as separate messages. */
class LineTemplates {
  readonly ids: number[] = [];
  readonly #miner: TemplateMiner;
  #before = 0;

  constructor(miner: TemplateMiner) {
    this.#miner = miner;
  }

  startFile(): void {
    this.#before = this.ids.length;
  }

  add(event: LogEvent): void {
    const at = this.#before + event.line - 1;
    // If several records share a line, the first one counts. Lines outside any record inherit the previous template.
    if (at < this.ids.length) return;
    this.#fillTo(at);
    this.ids.push(this.#miner.add(event.message).id);
    for (const line of event.rest ?? []) this.ids.push(this.#miner.add(line.trim()).id);
  }

  endFile(lines: number): void {
    this.#fillTo(this.#before + lines);
  }

  #fillTo(length: number): void {
    while (this.ids.length < length) this.ids.push(this.ids.at(-1) ?? this.#miner.add('').id);
  }
}

function writeRows(ids: readonly number[], miner: TemplateMiner, terminal: Terminal): void {
  const texts = new Map(miner.templates().map((template) => [template.id, sanitizeLine(template.text)]));
  let batch: string[] = [];
  for (const [i, mined] of ids.entries()) {
    const id = miner.resolve(mined);
    batch.push(JSON.stringify({ line: i + 1, template_id: id, template: texts.get(id) ?? '' }));
    if (batch.length < ROWS_PER_WRITE) continue;
    terminal.out(`${batch.join('\n')}\n`);
    batch = [];
  }
  if (batch.length > 0) terminal.out(`${batch.join('\n')}\n`);
}

function writeTable(miner: TemplateMiner, terminal: Terminal): void {
  const rows = [...miner.templates()].sort((a, b) => b.count - a.count);
  terminal.out(rows.map((row) => `${String(row.count).padStart(9)}  ${sanitizeLine(row.text)}\n`).join(''));
}
