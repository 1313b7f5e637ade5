import type { Question } from '../../run/question.ts';
import type { Run } from '../../run/run.ts';
import type { Observations } from '../../run/statement.ts';

export async function observeMetrics(_run: Run, _question: Question): Promise<Observations> {
  return { statements: [] };
}
