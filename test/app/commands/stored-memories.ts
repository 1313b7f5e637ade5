import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exportMemories } from '#memory/backup';
import { closeMemory } from '#memory/connection';
import { createMemory } from '#memory/write';
import { connect } from '../../memory/store/connect.ts';
import { temporaryMemory } from '../../memory/temporary-memory.ts';
import { runCommand } from '../run-command.ts';

export const COUNT = 40;

let template: Buffer | undefined;
let earlier = '';

/** A closed memory of COUNT entries, and a backup of the first beside it. The database is built once and then copied. */
export async function setUp() {
  const { folder, path } = temporaryMemory();
  if (template === undefined) {
    for (let i = 0; i < COUNT; i += 1)
      await createMemory({ content: `Quorum ${i}. ${'long text '.repeat(150)}` });
    await exportMemories((text) => {
      earlier ||= text.slice(0, text.indexOf('\n') + 1);
    });
    await closeMemory();
    template = readFileSync(path);
  } else writeFileSync(path, template, { mode: 0o600 });
  const backup = join(folder, 'backup.jsonl');
  writeFileSync(backup, earlier);
  return { folder, path, backup };
}

/** `dsdebug memory export FILE` in this process. */
export function exportFile(db: string, target: string) {
  return runCommand(['memory', 'export', target], { env: { DSDEBUG_DB: db } });
}

export const filesIn = (folder: string) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'base64')]));

/** Overwrites one leaf page of a table. */
export function damageTable(path: string, table: string): void {
  const db = connect(path);
  const sql = "SELECT pageno FROM dbstat WHERE name = ? AND pagetype = 'leaf'";
  const page = Number(db.value(sql, table));
  db.close();
  writeFileSync(path, readFileSync(path).fill(0xa5, (page - 1) * 4096, page * 4096));
}
