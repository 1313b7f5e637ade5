/** The rows of a page that state facts, in the order in which they get room. */

import { distinct, groupBy } from '../../common/collections.ts';
import { listAndCount, truncateText } from '../../common/shorten.ts';
import type { Difference } from '../../requests/difference.ts';
import type { Suspect } from '../../requests/suspects.ts';
import type { Statement, Topic } from '../run/statement.ts';
import { notesOf } from './coverage.ts';
import type { Diagnosis } from './diagnosis.ts';
import { describeMemory } from './memory-rows.ts';
import type { PageRow } from './page-rows.ts';
import { cite } from './row-writer.ts';

/** How many rows of a section get room before the records have their turn. */
const FIRST = { statements: 2, objects: 4, notes: 2 };
const MAX_REASONS = 2;
const MAX_HINT_CHARS = 70;
const NAMES_SHOWN = 3;

const UNSEEN_TRIGGER =
  'The logs do not show whether the same input or disturbance triggered the work this time.';

/** The verdict has told the first sign already. */
function verificationRows({ verification }: Diagnosis): PageRow[] {
  if (verification === undefined) return [];
  const { outcome, rows, worse } = verification;
  const describe = ({ what, before, after }: (typeof rows)[number]): string =>
    `${what}: now ${after}; before ${before}`;
  return [
    ...rows.slice(1).map(describe),
    ...worse.map((row) => `Worse: ${describe(row)}`),
    ...(outcome === 'gone' ? [UNSEEN_TRIGGER] : []),
  ].map((text, order) => ({
    section: 'verification',
    order,
    isEssential: true,
    noun: 'fact',
    text: () => text,
  }));
}

/** The rows before and after those that quote records. */
export function factRows(diagnosis: Diagnosis): { first: PageRow[]; further: PageRow[] } {
  const suspects = diagnosis.suspects.map(
    (suspect, order): PageRow => ({
      section: 'suspects',
      order,
      isEssential: order === 0,
      text: () => describeSuspect(suspect, diagnosis),
    }),
  );
  const memories = (diagnosis.memories ?? []).map(
    (memory, order): PageRow => ({
      section: 'memories',
      order,
      isEssential: order === 0,
      text: () => describeMemory(memory),
    }),
  );
  const byTopic = [...groupBy(diagnosis.statements, ({ topic }) => topic)];
  const statements = byTopic.flatMap(([topic, own]) =>
    own.map((statement, order) => statementRow(topic, statement, order, diagnosis)),
  );
  const notes = notesOf(diagnosis).map(
    (warning, order): PageRow => ({
      section: 'notes',
      order,
      isEssential: false,
      noun: 'note',
      text: () => warning,
    }),
  );
  return {
    first: [
      ...verificationRows(diagnosis),
      ...memories.slice(0, 1),
      ...suspects,
      ...statements.filter(({ isEssential }) => isEssential),
    ],
    further: [
      ...memories.slice(1),
      ...notes.slice(0, FIRST.notes),
      ...statements.filter(({ isEssential }) => !isEssential).sort((a, b) => a.order - b.order),
      ...notes.slice(FIRST.notes),
    ],
  };
}

function statementRow(
  topic: Topic,
  { text, place }: Statement,
  order: number,
  { incident }: Diagnosis,
): PageRow {
  const isEssential =
    (incident !== undefined || topic === 'processes') &&
    order < (topic === 'objects' ? FIRST.objects : FIRST.statements);
  return { section: topic, order, isEssential, noun: 'fact', text: () => cite(text, place) };
}

/** A reason that the page states among its facts is only hinted at. */
function describeSuspect({ component, reasons, suffering }: Suspect, { statements }: Diagnosis): string {
  const told = ({ why }: Difference): string =>
    statements.some(({ text }) => text.includes(why)) ? startOf(why) : why;
  const affected = suffering.length > 0 ? [`affects ${listAndCount(suffering, NAMES_SHOWN)}`] : [];
  const clauses = distinct(reasons.slice(0, MAX_REASONS).map(told), affected);
  return cite(`${component}: ${clauses.join('; ')}`, reasons[0]);
}

/** A reason without its times and details. */
function startOf(why: string): string {
  return truncateText(why.split(/ (?:at|from|since) [\d-]{0,10} ?\d\d:|; | \(/)[0] ?? why, MAX_HINT_CHARS);
}
