/**
 * Adds what a memory knows of an incident and its system: a fingerprint, expected lines and a baseline. `incident_keys`
 * indexes the lines of fingerprints (`recall-index.ts`). `shared_files` tracks the memory files of repositories
 * (`shared-files.ts`). Never edited after release: a test pins the hash of the SQL.
 */
export const recognition = {
  id: '0002-recognition',
  sql: `
ALTER TABLE memories ADD COLUMN expected TEXT NOT NULL DEFAULT '[]' CHECK (json_valid(expected));
ALTER TABLE memories ADD COLUMN fingerprint TEXT CHECK (fingerprint IS NULL OR json_valid(fingerprint));
ALTER TABLE memories ADD COLUMN baseline TEXT CHECK (baseline IS NULL OR json_valid(baseline));
CREATE INDEX memories_with_normal ON memories (updated_ms) WHERE expected <> '[]' OR baseline IS NOT NULL;

CREATE TABLE incident_keys (
  key INTEGER NOT NULL,
  seq INTEGER NOT NULL REFERENCES memories (seq) ON DELETE CASCADE,
  PRIMARY KEY (key, seq)
) STRICT, WITHOUT ROWID;
CREATE INDEX incident_keys_by_memory ON incident_keys (seq);

CREATE TABLE shared_files (
  id TEXT NOT NULL,
  root TEXT NOT NULL,
  state TEXT NOT NULL CHECK (state IN ('present', 'elsewhere', 'missing', 'tombstone', 'deleted')),
  is_loaded INTEGER NOT NULL DEFAULT 0,
  stamp TEXT NOT NULL,
  version TEXT NOT NULL,
  branch TEXT NOT NULL,
  edits TEXT CHECK (edits IS NULL OR json_valid(edits)),
  PRIMARY KEY (id, root)
) STRICT, WITHOUT ROWID;
CREATE TABLE shared_folders (root TEXT PRIMARY KEY, stamp TEXT NOT NULL) STRICT, WITHOUT ROWID;
`,
} as const;
