/**
 * Reads `pg_stat_activity` as `psql` prints it (aligned, unaligned or expanded) or as CSV. Each row is a database
 * session, which becomes a `Thread` (dump.ts), so that lock waits are analyzed as in a thread dump.
 */

import type { ObjectPlace } from '#formats/objects/api-object';
import { opensCell, splitValues } from '#formats/tables/cells';
import { splitHeader } from '#formats/tables/delimiter';
import { readDigits } from '#formats/tables/numbers';
import { isRowCount } from '#formats/tables/rows';
import type { DumpReader, Thread } from './dump.ts';

interface SessionRow {
  place: ObjectPlace;
  readonly cells: Map<string, string>;
}

const RECORD = /^-\[ RECORD (\d{1,7}) \]/;
const FIELD = /^(\w{0,63}) {0,63}\|(.{0,8192})/;
const RULE = /^[-+|─┼]{5}/;
const BLOCKERS = /^(?:pg_)?block(?:ing|ed|er)/;
const LITERAL = /'[^']{0,1024}'|(?<![\w$])\d{1,20}/g;
/** A quote that is never closed must not take the rest of a file. */
const MAX_ROW_CHARS = 65_536;

export function postgresDump(first: string): DumpReader | undefined {
  if (RECORD.test(first)) return expandedTable();
  if (!/wait[_ ]event/i.test(first)) return undefined;
  const header = splitHeader(first, '│');
  const names = header?.names.map((name) => name.toLowerCase().replaceAll(' ', '_')) ?? [];
  return header && isActivity(names) ? table(names, header.delimiter) : undefined;
}

function isActivity(names: readonly string[]): boolean {
  return names.includes('pid') && names.some((name) => name.startsWith('wait_event'));
}

/** psql does not quote the cells between bars. */
function cellsOf(row: string, separator: string): string[] {
  return isBar(separator) ? row.split(separator).map((cell) => cell.trim()) : splitValues(row, separator);
}

/** A whole number as a spreadsheet or a database client may format it: `13,892`, `13892.0`, `1.3892E+04`. */
function wholeNumber(cell: string): string {
  if (cell === '') return cell;
  // Any mark before three digits groups them, since the number has no fraction.
  const plain = readDigits(cell.replace(/\s/g, ' '), cell.includes(',') ? '.' : ',');
  return String(Number(plain?.digits ?? cell));
}

function isBar(separator: string): boolean {
  return separator === '|' || separator === '│';
}

function table(names: readonly string[], separator: string): DumpReader {
  const rows: SessionRow[] = [];
  const query = names.indexOf('query');
  let stage: 'header' | 'rows' | 'end' = 'header';
  let open: { text: string; place: ObjectPlace } | undefined;
  return {
    noun: 'session',
    take(written, at) {
      if (stage === 'end') return false;
      const isFooter = !open && isRowCount(written.trim());
      if (stage === 'header' || isFooter || (!open && RULE.test(written.trim()))) {
        stage = isFooter ? 'end' : 'rows';
        return true;
      }
      const { text, place } = open
        ? { ...open, text: `${open.text} ${written}` }
        : { text: written, place: at };
      const isOpen = !isBar(separator) && text.length < MAX_ROW_CHARS && opensCell(text, separator);
      open = isOpen ? { text, place } : undefined;
      if (open) return true;
      const values = cellsOf(text, separator);
      // psql does not quote the bars in a statement.
      const extra = values.length - names.length;
      if (extra > 0 && query >= 0)
        values.splice(query, extra + 1, values.slice(query, query + extra + 1).join(separator));
      const cells = new Map(names.map((name, i) => [name, values[i] ?? '']));
      if (values.length < Math.max(2, names.length - 1)) return false;
      const pid = wholeNumber(cells.get('pid') ?? '');
      if (pid === '') continueQuery(rows.at(-1), cells.get('query'));
      else if (/^\d{1,10}$/.test(pid)) rows.push({ place, cells: cells.set('pid', pid) });
      else return false;
      return true;
    },
    finish: () => sessionsOf(rows),
  };
}

function expandedTable(): DumpReader {
  const rows: SessionRow[] = [];
  let last = '';
  return {
    noun: 'session',
    take(text, place) {
      const number = RECORD.exec(text.trim())?.[1];
      if (number !== undefined)
        return (number !== '1' || rows.length === 0) && rows.push({ place, cells: new Map() }) > 0;
      const [, name, value = ''] = FIELD.exec(text.trim()) ?? [];
      const row = rows.at(-1);
      if (row && name === 'pid') row.place = place;
      if (name) row?.cells.set(name, value.trim());
      else if (name === '' && last === 'query') continueQuery(row, value.trim());
      last = name || last;
      return name !== undefined;
    },
    finish: () => (isActivity([...(rows[0]?.cells.keys() ?? [])]) ? sessionsOf(rows) : []),
  };
}

/** psql ends each line of a value but the last with a plus sign. */
function continueQuery(row: SessionRow | undefined, more = ''): void {
  const query = row?.cells.get('query') ?? '';
  if (/[+↵]$/.test(query)) row?.cells.set('query', `${query.slice(0, -1).trimEnd()} ${more}`);
}

function sessionsOf(rows: readonly SessionRow[]): Thread[] {
  const startOf = (row: SessionRow | undefined): number => Date.parse(row?.cells.get('query_start') ?? '');
  // The query that took the snapshot is among the rows, and its start is the time of the snapshot.
  const nowMs = startOf(
    rows.find(
      ({ cells }) => cells.get('state') === 'active' && cells.get('query')?.includes('pg_stat_activity'),
    ),
  );
  const sessions = new Map<string, { thread: Thread; blockers: string[] }>();
  for (const row of rows) {
    const cell = (name: string): string => row.cells.get(name)?.replace(/^(?:null|\[null\]|\\N)$/i, '') ?? '';
    const [pid, state, event, query] = [cell('pid'), cell('state'), cell('wait_event'), cell('query')];
    // The server's background processes are no sessions.
    if (state === '' && query === '') continue;
    const blockers = [...row.cells].flatMap(([name, value]) =>
      BLOCKERS.test(name) && /^[{[]?[\d, ]{1,2000}[}\]]?$/.test(value) ? (value.match(/\d+/g) ?? []) : [],
    );
    const text = query.replace(/\s+/g, ' ').replace(/;$/, '');
    const frames = text === '' ? [] : [{ text, form: text.replace(LITERAL, '?'), isApplication: true }];
    const thread: Thread = { name: `session ${pid}`, place: row.place, frames, state: 'unknown' };
    if (
      cell('wait_event_type') === 'Lock' ||
      /^(?:relation|transactionid|tuple|advisory)$/.test(event) ||
      blockers.length > 0
    ) {
      [thread.state, thread.awaits, thread.lock] = ['blocked', 'a lock', `database ${cell('datname')}`];
      if (nowMs >= startOf(row)) thread.waitedMs = nowMs - startOf(row);
    } else if (state.startsWith('idle')) thread.state = state === 'idle' ? 'idle' : 'idle in transaction';
    else if (state === 'active') thread.state = cell('wait_event_type') === 'Activity' ? 'idle' : 'running';
    if (thread.state === 'idle in transaction') thread.lock = `database ${cell('datname')}`;
    // A join with pg_locks repeats a session.
    sessions.set(pid, { thread, blockers: [...(sessions.get(pid)?.blockers ?? []), ...blockers] });
  }
  for (const { thread, blockers } of sessions.values())
    thread.holders = blockers.flatMap((pid) => sessions.get(pid)?.thread ?? []);
  return [...sessions.values()].map(({ thread }) => thread);
}
