import type { HistoryAnswer } from '#analysis/histories/answer-schema';
import type { HistoryArguments } from '#analysis/histories/arguments';
import { checkHistory } from '#analysis/histories/check-history';

/** Checks a history given as text; a step such as `0 :ok :read 1` is one line. */
export function checkText(
  text: string,
  request: Partial<HistoryArguments> = {},
  signal?: AbortSignal,
): Promise<HistoryAnswer> {
  return checkHistory(
    {
      history: text,
      model: 'auto',
      partition: true,
      linearizable_keys: false,
      sequential_keys: false,
      wfr_keys: false,
      allow_negative: false,
      timeout_ms: 20_000,
      max_memory_mb: 256,
      ...request,
    },
    { baseFolder: '/', ...(signal && { signal }) },
  );
}

/** Log lines of sequential operations. Each step, such as `0 write 1`, becomes an invocation and a completion. */
export function sequential(...steps: string[]): string {
  return steps
    .flatMap((step) => {
      const [process, f = '', ...value] = step.split(' ');
      const asked = ['read', 'dequeue'].includes(f) ? 'nil' : value.join(' ');
      return [`${process} :invoke :${f} ${asked}`, `${process} :ok :${f} ${value.join(' ')}`];
    })
    .join('\n');
}
