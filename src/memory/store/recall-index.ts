/** Finds the memories that may bear on an analysis, without reading the others. */

import { createHash } from 'node:crypto';
import type { z } from 'zod';
import { constantWords, type Fingerprint, type IncidentPlace } from '#formats/logs/templates/fingerprint';
import type { Database } from './database.ts';
import { filterClause } from './filter.ts';
import { memoryRow } from './record.ts';

/** A run of the same incident has at least one of this many leading lines. */
const INDEXED_LINES = 8;

const KEY_WORDS = 3;

/** The start and the end of a template, since a word of it may vary. They are stored, so a change needs a migration. */
function keysOf(template: string): number[] {
  const words = constantWords(template);
  return [words.slice(0, KEY_WORDS), words.slice(-KEY_WORDS)].map((part) => hashKey(part.join(' ')));
}

function keysOfPlace(place: IncidentPlace | undefined): number[] {
  return place ? [hashKey(`@${place.component} ${place.kind}`)] : [];
}

function hashKey(text: string): number {
  return createHash('sha256').update(text).digest().readUIntBE(0, 6);
}

/** Replaces the index entries of a memory's fingerprint. */
export function indexFingerprint(db: Database, seq: number, fingerprint: Fingerprint | undefined): void {
  db.run('DELETE FROM incident_keys WHERE seq = ?', seq);
  const lines = fingerprint?.incident.slice(0, INDEXED_LINES) ?? [];
  for (const key of [
    ...lines.flatMap(({ template }) => keysOf(template)),
    ...keysOfPlace(fingerprint?.place),
  ])
    db.run('INSERT OR IGNORE INTO incident_keys (key, seq) VALUES (?, ?)', key, seq);
}

/** Row numbers of the current memories whose incident has this place or some of these templates, those with the most first. */
export function findByTemplates(
  db: Database,
  templates: readonly string[],
  place: IncidentPlace | undefined,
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
      JSON.stringify([...templates.flatMap(keysOf), ...keysOfPlace(place)]),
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

const evidenceRow = memoryRow.pick({ seq: true, evidence: true });

/** The evidence of the current memories that have any, the newest first. */
export function findEvidence(db: Database, nowMs: number, limit: number): z.infer<typeof evidenceRow>[] {
  const { sql, params } = filterClause({ nowMs });
  const query = `SELECT m.seq, m.evidence FROM memories m WHERE m.evidence <> '[]' AND ${sql} ORDER BY m.seq DESC LIMIT ?`;
  return db.rows(evidenceRow, query, ...params, limit);
}
