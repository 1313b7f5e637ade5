import type { Question } from '../../run/question.ts';
import type { Run } from '../../run/run.ts';
import type { Observations } from '../../run/statement.ts';

export interface StateFacts extends Observations {
  readonly objects: readonly { object: string; problem: string; file: string; line: number }[];
}

export async function observeState(_run: Run, _question: Question): Promise<StateFacts> {
  return { statements: [], objects: [] };
}
