/**
 * Writes the rows of the page that state facts, the most important first, since the page has a size limit.
 * The page is the diagnosis as plain text (`page.ts`).
 */

import { distinct } from '#common/collections';
import { counted } from '#common/plural';
import { sanitizeLine } from '#common/safety/safe-output';
import type { Fact } from '../observed.ts';
import type { Judged } from '../problems/judge.ts';
import { partsOf } from '../problems/problem.ts';
import { coincide } from '../problems/rules/from-rows.ts';
import type { Suspect } from '../problems/suspects.ts';
import type { Run } from '../run/run.ts';
import { notesOf } from './coverage.ts';
import type { Diagnosis } from './diagnosis.ts';
import { injectedRows } from './experiment.ts';
import { titleOf } from './finding-rows.ts';
import { describeMemory } from './memory-rows.ts';
import type { PageRow } from './page-rows.ts';
import { cite } from './row-writer.ts';
import type { Topic } from './sentences/describe-fact.ts';
import { describeFact, sectionOf, TOPICS } from './sentences/describe-fact.ts';
import { nameAll } from './sentences/wording.ts';
import { trafficRows } from './traffic-rows.ts';

/** How many rows of a section get room before the records have their turn. */
const FIRST = { facts: 2, notes: 2 };
const FIRST_OF_TOPIC: Partial<Record<Topic, number>> = { objects: 4, tests: 5, spans: 3 };
const MAX_REASONS = 2;
const MAX_OPERATIONS = 8;

/** The rows of a fix's verification, without the first, which the verdict states. */
function verificationRows({ verification }: Diagnosis): PageRow[] {
  if (verification === undefined) return [];
  const { rows, worse } = verification;
  const describe = ({ what, before, after }: (typeof rows)[number]): string =>
    `${what}: now ${after}; before ${before}`;
  return [...rows.slice(1).map(describe), ...worse.map((row) => `Worse: ${describe(row)}`)].map(
    (text, order) => ({
      section: 'verification',
      order,
      isEssential: true,
      noun: 'fact',
      text: () => text,
    }),
  );
}

function operationRows({ requests }: Diagnosis): PageRow[] {
  const all = requests.operations.rows();
  const rest = (): string =>
    `and ${counted(all.length - MAX_OPERATIONS, 'more operation')} (see reconstruct_trace)`;
  const texts = all.length > MAX_OPERATIONS + 1 ? [...all.slice(0, MAX_OPERATIONS), rest] : all;
  return texts.map((text, order) => ({ section: 'operations', order, noun: 'fact', text }));
}

/** The rows before and after those that quote records. */
export function factRows(diagnosis: Diagnosis, verdict: string): { first: PageRow[]; further: PageRow[] } {
  const suspects = diagnosis.suspects.map(
    (suspect, order): PageRow => ({
      section: 'suspects',
      order,
      isEssential: order === 0,
      text: () => describeSuspect(suspect, diagnosis.run, verdict),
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

  const facts = [...factsByTopic(diagnosis)].flatMap(([topic, topicFacts]) =>
    topicFacts.map((fact, order) => factRow(topic, fact, order, diagnosis)),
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
      ...injectedRows(diagnosis),
      ...memories.slice(0, 1),
      ...suspects,
      ...facts.filter(({ isEssential }) => isEssential),
    ],
    further: [
      ...memories.slice(1),
      ...notes.slice(0, FIRST.notes),
      ...facts.filter(({ isEssential }) => !isEssential).sort((a, b) => a.order - b.order),
      ...trafficRows(diagnosis.run),
      ...operationRows(diagnosis),
      ...notes.slice(FIRST.notes),
    ],
  };
}

/** The facts of each section that has any, the most harmful first, and then those of the incident's time. */
export function factsByTopic({ facts, problems, incident }: Judged): Map<Topic, Fact[]> {
  const harms = new Map(partsOf(problems).map(({ fact, harm }) => [fact, harm]));
  const isNear = ({ period }: Fact): number => Number(coincide(period, incident?.period));
  const byTopic = Map.groupBy(facts, sectionOf);
  return new Map(
    TOPICS.flatMap((topic): [Topic, Fact[]][] => {
      const topicFacts = byTopic.get(topic);
      // Objects come in the order of their depth, leaders and tests in that of time, and spans with new
      // errors first.
      const isFixed = topic === 'objects' || topic === 'leaders' || topic === 'tests' || topic === 'spans';
      if (!isFixed)
        topicFacts?.sort((a, b) => (harms.get(b) ?? 0) - (harms.get(a) ?? 0) || isNear(b) - isNear(a));
      return topicFacts ? [[topic, topicFacts]] : [];
    }),
  );
}

function factRow(topic: Topic, fact: Fact, order: number, { run, incident }: Diagnosis): PageRow {
  const isRoutine = fact.type === 'failed-spans' && fact.behavior !== 'new' && order > 0;
  const isEssential =
    !isRoutine &&
    (incident !== undefined || topic === 'processes' || topic === 'tests' || topic === 'spans') &&
    order < (FIRST_OF_TOPIC[topic] ?? FIRST.facts);
  return {
    section: topic,
    order,
    isEssential,
    noun: fact.type === 'failed-spans' ? 'span' : 'fact',
    text: () => cite(describeFact(run, fact).row, fact.place),
  };
}

export function describeReason(run: Run, reason: Suspect['reasons'][number]): string {
  if ('fact' in reason)
    return 'pattern' in reason ? titleOf(run, reason) : describeFact(run, reason.fact).row;
  return reason.why;
}

function describeSuspect(
  { component, reasons, suffering, place }: Suspect,
  run: Run,
  verdict: string,
): string {
  const affected = suffering.length > 0 ? [`affects ${nameAll(suffering)}`] : [];
  // The row begins with the name, so a clause that does so too goes on from there.
  const withoutName = (clause: string): string =>
    clause.startsWith(component)
      ? (/^:? (?!and |to |\W)(.+)/s.exec(clause.slice(component.length))?.[1] ?? clause)
      : clause;
  const clauses = reasons.slice(0, MAX_REASONS).map((reason) => {
    const clause = describeReason(run, reason);
    return verdict.includes(sanitizeLine(clause)) ? 'see the first line' : withoutName(clause);
  });
  return cite(`${component}: ${distinct(clauses, affected).join('; ')}`, place);
}
