/**
 * Lists and ends processes on Windows. Windows Script Host runs the script: it is on every Windows, and needs no Node.js,
 * which a host such as Claude Desktop does not lend.
 */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TemporaryFolder } from '#common/temporary-folder';
import { orUndefined } from './or-undefined.ts';

/** The last line of the script's output. Its host exits with 0 even after an error. */
export const DONE = 'done';

/**
 * JScript, which is ECMAScript 3. It keeps to the parts of WMI that Wine has too, where it is tested.
 * - `list` prints the id, the parent's id, the time of creation and the escaped command line of each process.
 * - `end PID FROM BORN UNTIL` ends a `Lifetime` and its descendants, parents first, and prints their ids.
 *
 * A process keeps the id of a parent that has ended, and Windows soon gives that id to another. So a child must have been
 * created while its parent had the id. A time that the system does not tell is 0, and rules out nothing.
 */
export const SCRIPT = `
function timeOf(text) {
  if (typeof text != 'string') return 0;
  function part(from, to) { return parseInt(text.substring(from, to), 10); }
  var localMs = Date.UTC(part(0, 4), part(4, 6) - 1, part(6, 8), part(8, 10), part(10, 12), part(12, 14), part(15, 18));
  return localMs - 60000 * part(21, 25) || 0;
}
function property(row, name) {
  try { return row.Properties_.Item(name).Value; } catch (error) { return null; }
}
function list() {
  var wmi = new ActiveXObject('WbemScripting.SWbemLocator').ConnectServer('.', 'root\\\\cimv2');
  var all = [], rows = wmi.ExecQuery('SELECT * FROM Win32_Process');
  for (var i = 0, count = rows.Count; i < count; i++) {
    var row = rows.ItemIndex(i);
    all.push({
      pid: property(row, 'ProcessId'),
      parent: property(row, 'ParentProcessId'),
      ms: timeOf(property(row, 'CreationDate')),
      line: property(row, 'CommandLine') || property(row, 'Name')
    });
  }
  return all;
}
function hadId(owner, ms) {
  return ms == 0 || (ms >= owner.from && ms <= owner.until);
}
function end(root) {
  var owners = [root], ended = [], isEnded = {};
  // A process may start another just before it is ended.
  for (var round = 0; round < 5; round++) {
    var all = list(), now = new Date().getTime(), found = [];
    for (var i = 0; i < owners.length; i++) {
      var owner = owners[i], j;
      for (j = 0; j < all.length; j++) {
        if (all[j].pid != owner.pid || isEnded[owner.pid]) continue;
        if (all[j].ms > owner.born) owner.until = Math.min(owner.until, all[j].ms - 1);
        else if (all[j].ms > 0 || owner.until >= now) { isEnded[owner.pid] = true; found.push(owner.pid); }
      }
      for (j = 0; j < all.length; j++) {
        var child = all[j];
        if (child.parent != owner.pid || isEnded[child.pid] || !hadId(owner, child.ms)) continue;
        isEnded[child.pid] = true;
        found.push(child.pid);
        owners.push({ pid: child.pid, from: child.ms, born: child.ms, until: Infinity });
      }
    }
    if (found.length == 0) break;
    new ActiveXObject('WScript.Shell').Run('"%SystemRoot%\\\\System32\\\\taskkill.exe" /F /PID ' + found.join(' /PID '), 0, true);
    for (i = 0; i < owners.length; i++) owners[i].until = Math.min(owners[i].until, new Date().getTime());
    ended = ended.concat(found);
  }
  return ended;
}
function number(index) {
  return Number(WScript.Arguments.Item(index));
}
var lines = [];
if (WScript.Arguments.Item(0) == 'end') lines = end({ pid: number(1), from: number(2), born: number(3), until: number(4) });
else
  for (var all = list(), i = 0; i < all.length; i++)
    lines.push([all[i].pid, all[i].parent, all[i].ms, escape(all[i].line)].join(' '));
WScript.Echo(lines.concat('${DONE}').join('\\n'));
`;

let folder: TemporaryFolder | undefined;
let holds = 0;

/** The arguments of `cscript` that run a script's file with some words. */
export function hostArguments(file: string, words: readonly string[]): string[] {
  // The engine is named because an editor may have claimed `.js`, and comes last because Wine refuses it before the file.
  return ['//NoLogo', file, ...words, '//E:JScript'];
}

/** Writes the script on first use. Undefined if there is no folder for it. */
export function scriptFile(): string | undefined {
  return orUndefined(() => {
    if (folder === undefined) process.once('exit', removeScript);
    if (folder === undefined || !existsSync(folder.path)) folder = new TemporaryFolder();
    const path = join(folder.path, 'processes.js');
    if (!existsSync(path)) writeFileSync(path, SCRIPT);
    return path;
  });
}

/** Keeps the script's file when this process exits, and leaves it to the next run. @returns a function that ends this */
export function holdScript(): () => void {
  holds++;
  return () => void holds--;
}

function removeScript(): void {
  // It is only a temporary file, so a failure does not matter.
  if (holds === 0) orUndefined(() => folder?.[Symbol.dispose]());
}
