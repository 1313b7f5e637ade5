/**
 * Finds the memories that may be relevant to an analysis without reading the others, for `memory/recall.ts`.
 *
 * A memory's *fingerprint* holds the log templates of its incident and its *place*: the component at fault and the kind
 * of problem. The table `incident_keys` maps hashes of both to memories. A *current* memory is neither expired nor
 * superseded.
 */

import { createHash } from 'node:crypto';
import type { z } from 'zod';
import { constantWords, type Fingerprint, type IncidentPlace } from '#formats/logs/templates/fingerprint';
import type { Database } from './database.ts';
import { filterClause } from './filter.ts';
import { memoryRow } from './record.ts';

/** The number of a fingerprint's leading lines that are indexed. A recurrence should have at least one of them. */
const INDEXED_LINES = 8;

/**
 * The number of words in a key: "failed to connect to primary database" gives "failed to connect" and "to primary
 * database".
 */
const KEY_WORDS = 3;

/**
 * Two keys for a template, from its first and its last words, so that one key still matches if a word varies. The keys
 * are stored, so a change to this function needs a migration.
 */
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

/**
 * Row numbers of the current memories whose incident has this place or some of these templates, the most matching keys
 * first.
 */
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

/** The evidence of the current memories that have evidence, the newest first. */
export function findEvidence(db: Database, nowMs: number, limit: number): z.infer<typeof evidenceRow>[] {
  const { sql, params } = filterClause({ nowMs });
  const query = `SELECT m.seq, m.evidence FROM memories m WHERE m.evidence <> '[]' AND ${sql} ORDER BY m.seq DESC LIMIT ?`;
  return db.rows(evidenceRow, query, ...params, limit);
}
