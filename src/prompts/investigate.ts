import { complaint, PATHS, type PromptSpec, pathsIn, SYMPTOMS } from './define-prompt.ts';

export const investigate: PromptSpec = {
  name: 'investigate',
  title: 'Investigate an incident',
  description: 'Finds the root cause in the logs of all nodes by testing several hypotheses.',
  arguments: [PATHS, SYMPTOMS],
  build: ({ paths, symptoms }) => ({
    text: `${complaint(symptoms)}Find the root cause. Work in this order, and show file and line for each claim.

1. Search past incidents: memory_search with the symptoms, and two or three other phrasings as alternatives (including the error text you expect in the logs).
2. Observe: analyze_logs { "paths": ${pathsIn(paths)} }. Read changes before trusting the verdict. Check that every expected node is in summary.nodes, and read warnings and omissions.
3. Hypothesize: write down at least two explanations, the first finding and the best of ruled_out; for each, what the faulty node, its peers and its clients would have logged, and what would contradict it. Save them with memory_create, type working.
4. Test: try to refute the leading hypothesis with query_logs (its next_steps first): the seconds before the onset on all nodes, the silent nodes, the lines each alternative predicts. If there are trace ids or spans, use reconstruct_trace.
5. Conclude: what broke first, where, when; what followed; what refuted the alternatives; what is unknown and which log or metric would settle it.
6. Store the session: memory_create, type episodic, with symptoms as someone would search for them, evidence, outcome, and links to the pattern and the module.`,
    resource: 'dsdebug://reference/methodology',
  }),
};
