import { type PromptSpec, pathsIn } from './define-prompt.ts';

export const verifyFix: PromptSpec = {
  name: 'verify_fix',
  title: 'Verify a fix',
  description:
    'Did the fix work, and what got worse? Compares the logs after it with those of a healthy run.',
  arguments: [
    { name: 'paths', description: 'Logs after the fix, comma-separated', required: true },
    {
      name: 'baseline_paths',
      description: 'Logs of a healthy run, or from before the fix, comma-separated',
      required: true,
    },
    { name: 'symptoms', description: 'What was wrong before the fix', required: false },
  ],
  build: ({ paths, baseline_paths, symptoms }) => ({
    text: `Verify a fix${symptoms === undefined ? '' : ` for: "${symptoms}"`}. A quiet log does not prove that it works.

1. analyze_logs { "paths": ${pathsIn(paths)}, "baseline_paths": ${pathsIn(baseline_paths)} }.
2. Did it work? The old failure must not be among the findings, and the run must include the original trigger: the same load, the same fault, for long enough. State the time range, the nodes, and the evidence that the trigger occurred.
3. What regressed? Go through baseline (gone, surging, fading, latencies) and templates.new_since_baseline; for each significant row, read its lines with query_logs and say whether the fix explains it.
4. Verdict: fixed, not fixed, or not shown; what is still unproven and the test that would prove it.
5. Record it: memory_update on the memory of this incident (outcome, and whether the memories that were used helped or misled).`,
  }),
};
