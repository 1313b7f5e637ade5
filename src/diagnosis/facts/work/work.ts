import type { Run } from '../../run/run.ts';
import type { Observations } from '../../run/statement.ts';

export async function observeWork(_run: Run): Promise<Observations> {
  return { statements: [] };
}
