/**
 * Adds the lines in stored fingerprints to the search index, as `indexText` does for new memories. Never edited after
 * release: a test pins the hash of the SQL.
 */
export const searchableErrors = {
  id: '0004-searchable-errors',
  sql: `
UPDATE words SET symptoms = words.symptoms || char(10) || errors.templates
FROM (
  SELECT m.seq, group_concat(line.value ->> 'template', char(10)) AS templates
  FROM main.memories m, json_each(m.fingerprint, '$.incident') AS line
  WHERE line.value ->> 'change' = 'logged'
  GROUP BY m.seq
) AS errors
WHERE words.rowid = errors.seq;
`,
} as const;
