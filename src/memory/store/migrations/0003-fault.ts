/**
 * Adds the faults that together reproduce a memory's bug, as a JSON list. Never edited after release: a test pins the
 * hash of the SQL.
 */
export const fault = {
  id: '0003-fault',
  sql: `
ALTER TABLE memories ADD COLUMN fault TEXT NOT NULL DEFAULT '[]' CHECK (json_valid(fault));
`,
} as const;
