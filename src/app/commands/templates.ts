/**
 * `dsdebug templates`: lists the *templates* of a log, which are its messages with the variable words replaced, as
 * in `login of <*> failed`.
 */

import { highestFirst, increment } from '#common/counting';
import { sanitizeLine } from '#common/safety/safe-output';
import { UserError } from '#common/user-error';
import { checkTimezone } from '#formats/logs/times/parse-time';
import { COPY, lineTemplates } from '#telemetry/table/line-templates';
import { noticesOf } from '#telemetry/table/load-table';
import { withTable } from '#telemetry/with-table';
import type { CommandInput, CommandSpec, Terminal } from './define-command.ts';
import { inCommandLineTerms } from './translate.ts';

const ROWS_PER_WRITE = 5000;

export const command: CommandSpec = {
  name: 'templates',
  summary: 'List the message templates of a log with their counts',
  usage: 'FILE [--jsonl]',
  operands: '<FILE...>',
  options: {
    jsonl: { type: 'boolean', help: 'Print one JSON object per log line: {line, template_id, template}' },
    timezone: {
      type: 'string',
      value: 'ZONE',
      help: 'Zone or offset (-08:00) of timestamps that have none (default: UTC)',
    },
  },
  async run(input, terminal) {
    checkTimezoneOption(input);
    const request = {
      from: { paths: input.positionals },
      statesAsLines: true,
      othersAsRecords: true,
      keepsEveryRecord: input.flag('jsonl'),
    };
    await withTable(request, { baseFolder: process.cwd() }, async (loaded) => {
      const damaged = loaded.table.files.flatMap(({ report }) =>
        report?.isIncomplete ? report.warnings.slice(0, 1) : [],
      );
      for (const warning of [...loaded.inputs.warnings, ...damaged, ...noticesOf(loaded)])
        terminal.err(`dsdebug: ${warning}\n`);
      const { ids, texts } = lineTemplates(loaded);
      (input.flag('jsonl') ? writeRows : writeTable)(ids, texts.map(sanitizeLine), terminal);
    });
    return 0;
  },
};

/** Templates do not depend on the time zone, but an invalid zone is an error, as in the other commands. */
function checkTimezoneOption(input: CommandInput): void {
  try {
    checkTimezone(input.text('timezone'));
  } catch (error) {
    throw error instanceof UserError ? new UserError(inCommandLineTerms(error.message, input)) : error;
  }
}

function writeRows(ids: Int32Array, texts: readonly string[], terminal: Terminal): void {
  for (let first = 0; first < ids.length; first += ROWS_PER_WRITE) {
    const rows = Array.from(ids.subarray(first, first + ROWS_PER_WRITE), (id, i) =>
      JSON.stringify({ line: first + i + 1, template_id: id, template: texts[id] }),
    );
    terminal.out(`${rows.join('\n')}\n`);
  }
}

function writeTable(ids: Int32Array, texts: readonly string[], terminal: Terminal): void {
  const counts = new Map<number, number>();
  for (const id of ids) if (id !== COPY) increment(counts, id);
  terminal.out(
    highestFirst(counts)
      .map(([id, count]) => `${String(count).padStart(9)}  ${texts[id]}\n`)
      .join(''),
  );
}
