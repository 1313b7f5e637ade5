import type { PromptSpec } from './define-prompt.ts';

export const writePostmortem: PromptSpec = {
  name: 'write_postmortem',
  title: 'Write a postmortem',
  description: 'A blameless postmortem from an analysis, with log lines for each statement.',
  arguments: [
    {
      name: 'analysis_id',
      description: 'From analyze_logs in this session; defaults to the latest',
      required: false,
    },
  ],
  build: ({ analysis_id }) => ({
    text: `Write a postmortem of the incident${analysis_id === undefined ? ' that was analyzed last' : ` of analysis ${analysis_id}`}. If there is no analysis yet, run one first (prompt investigate).

Sections: Summary (two sentences: what users saw, what broke first); Impact (who, how long, what was lost, with figures from the logs only); Timeline (UTC, node, event, file:line); Root cause; Why it spread (each consequence with its cause); Detection (what revealed it, what could have revealed it sooner); What went well, what was luck; Hypotheses that were refuted, and by which line; Actions (mitigate, prevent, detect; each with an owner to be named and a test of completion); What is not known.

Do not blame individuals. Quote lines as evidence, with secrets left as [REDACTED]. Where the logs do not say, write "not known" rather than a guess. Then store it: memory_create, type episodic, outcome, evidence, links to the pattern.`,
    ...(analysis_id !== undefined && { resource: `dsdebug://analysis/${analysis_id}` }),
  }),
};
