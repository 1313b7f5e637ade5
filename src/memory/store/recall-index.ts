/** Finds the memories that may bear on an analysis, without reading the others. */

import { createHash } from 'node:crypto';
import { constantWords, type Fingerprint } from '../../logs/templates/fingerprint.ts';
import type { Database } from './database.ts';
import { filterClause } from './filter.ts';

/** A run of the same incident has at least one of this many leading lines. */
const INDEXED_LINES = 8;

/** Stored in the database, so a change needs a migration. */
function keyOf(template: string): number {
  return createHash('sha256').update(constantWords(template).join(' ')).digest().readUIntBE(0, 6);
}

/** Replaces the index entries of a memory's fingerprint. */
export function indexFingerprint(db: Database, seq: number, fingerprint: Fingerprint | undefined): void {
  db.run('DELETE FROM incident_keys WHERE seq = ?', seq);
  for (const { template } of fingerprint?.incident.slice(0, INDEXED_LINES) ?? [])
    db.run('INSERT OR IGNORE INTO incident_keys (key, seq) VALUES (?, ?)', keyOf(template), seq);
}

/** Row numbers of the current memories whose incident has some of these templates, those with the most first. */
export function findByTemplates(
  db: Database,
  templates: readonly string[],
  nowMs: number,
  limit: number,
): number[] {
  const { sql, params } = filterClause({ nowMs });
  return db
    .column(
      `SELECT m.seq FROM (SELECT seq, count(*) AS common FROM incident_keys
         WHERE key IN (SELECT value FROM json_each(?)) GROUP BY seq) AS found
       JOIN memories m ON m.seq = found.seq WHERE ${sql}
       ORDER BY found.common DESC, m.helped - m.misled DESC, m.seq DESC LIMIT ?`,
      JSON.stringify(templates.map(keyOf)),
      ...params,
      limit,
    )
    .map(Number);
}

/** Row numbers of the current, unrefuted memories that have expected lines or a baseline, the last changed first. */
export function findWithNormal(db: Database, nowMs: number, limit: number): number[] {
  const { sql, params } = filterClause({ nowMs });
  return db
    .column(
      `SELECT m.seq FROM memories m WHERE (m.expected <> '[]' OR m.baseline IS NOT NULL)
       AND m.status <> 'refuted' AND ${sql} ORDER BY m.updated_ms DESC LIMIT ?`,
      ...params,
      limit,
    )
    .map(Number);
}
