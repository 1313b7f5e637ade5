/**
 * The schemas of the two files of a *failure pattern*: the catalog's description of one known failure, with its
 * signs and remedies. A *signal* is an event that logs report, defined in `patterns/signals`. A *finding* is a
 * pattern that an analysis reports, and its *culprit* is the node at fault.
 */

import * as z from 'zod';
import { ACTION_NAMES } from '#common/fault';
import type { Category } from './categories.ts';
import { MAX_SIGN_LINE_CHARS, signLine } from './sign-line.ts';
import { patternName, signalName } from './signal-schema.ts';

const text = z.string().trim().min(1, 'must not be empty');
const texts = z.array(text).default([]);
/** Each observation is checked separately, so none may continue the previous one. */
const observation = text.refine(
  (each) => !/^(?:or|and)\s/i.test(each),
  'must be a complete observation, not a continuation of the previous one',
);
const textWithNode = text.refine((each) => each.includes('<node>'), 'must say where, with <node>');
const atLeast = <Item extends z.ZodType>(minimum: number, item: Item) =>
  z.array(item).min(minimum, `needs at least ${minimum}`);
const link = { title: text, url: z.url({ protocol: /^https?$/ }) };

const reason = z.strictObject({
  signal: signalName.describe('A signal that a record of the fault also matches'),
  mostly: z.boolean().default(false).describe('One such record is not enough: most must match'),
  title: text.describe('Title of the finding; <title> is the default title, <node> the nodes at fault'),
  advice: z
    .tuple([textWithNode], text)
    .describe('Replaces the default advice, during the fault and after it'),
  over: textWithNode.optional().describe('Replaces the first step of that advice once the fault has ended'),
});

/** One cause of a failure, with its remediation. */
export type Reason = z.infer<typeof reason>;

const stated = z.strictObject({
  signals: z.array(signalName).min(1).describe('Any of these states the fault'),
  culprit: z
    .enum(['writer', 'peer', 'common', 'none'])
    .describe(
      'writer: the node that logs it, unless it passes on the error of a server. peer: the one that the lines name. common: the one, writer or peer, that has the fault with the most others. none: the lines do not tell',
    ),
  title: textWithNode.describe('<node> is the culprit, or with `culprit: none` the writer'),
  min_lines: z.int().min(1).default(1).describe('Fewer lines are not a finding'),
  risk: z.boolean().default(false).describe('Nothing has failed yet'),
});

/** How lines of a log state a fault. */
export type Stated = z.infer<typeof stated>;

const clause = text.refine((each) => !each.endsWith('.'), 'must not end with a period');

const fault = z.strictObject({
  inject: atLeast(
    1,
    z.strictObject({
      action: z.enum(ACTION_NAMES),
      what: clause.describe('Continues the action: which message or service, when, and for how long'),
    }),
  ).describe('The faults of one run'),
  operations: z
    .tuple([clause, clause])
    .optional()
    .describe('The two operations of an everyday race, for `race`'),
  scenario: clause.describe('What the scenario does, and what it starts together'),
  assert: clause.describe('What must hold, and does not if the system has this failure'),
  recipe: z
    .string()
    .regex(/^[a-z]+$/, 'must be the name of a folder in sessions/clusters')
    .optional()
    .describe('The folder in sessions/clusters that runs such an experiment'),
});

/** An experiment that provokes a failure in the user's own system. */
export type PatternFault = z.infer<typeof fault>;

const caseText = {
  symptoms: text.describe('A description of the symptoms').optional(),
  logs: text.describe('A log excerpt').optional(),
  source: z
    .url({ protocol: /^https?$/ })
    .describe('Where it was reported; a case without a source was written for the test')
    .optional(),
};
const hasText = (each: { symptoms?: string | undefined; logs?: string | undefined }): boolean =>
  each.symptoms !== undefined || each.logs !== undefined;
const needsText = 'needs symptoms or logs';
const matchCase = z.strictObject(caseText).refine(hasText, needsText);
const confusableCase = z
  .strictObject({ ...caseText, expect: patternName.describe('The pattern that must rank higher') })
  .refine(hasText, needsText);

/** The content of a failure pattern's file. */
export const patternFile = z
  .strictObject({
    id: patternName.describe('Must equal the file name'),
    title: text,
    status: z.enum(['experimental', 'stable', 'deprecated']),
    severity: z.enum(['critical', 'high', 'medium', 'low']).describe('Severity as a root cause'),
    role: z
      .enum(['fault', 'local', 'symptom', 'independent'])
      .default('fault')
      .describe(
        'How it links to other findings. local: only a fault of the same node causes it. symptom: any fault can cause it, and it explains only its own node and callers. independent: always a root cause',
      ),
    typical_effect: z
      .boolean()
      .default(false)
      .describe('Nearly any fault can look like this, so only an analysis makes it a clear match'),
    summary: text,
    sign: clause.describe(
      `The observation that tells it from other patterns; with the id, ${MAX_SIGN_LINE_CHARS} characters at most`,
    ),
    aliases: texts.describe('Other common names'),
    signals: z
      .array(
        z.strictObject({
          signal: signalName,
          from: z.enum(['culprit', 'peer', 'client', 'any']).default('any').describe('Which node logs it'),
          weight: z.number().positive().default(1),
          times: z.int().min(1).default(1).describe('Number of matches needed for the full weight'),
        }),
      )
      .default([])
      .describe('Signals that support it'),
    stated: z.array(stated).default([]).describe('The lines from which an analysis reports it'),
    expects: atLeast(2, observation).describe('What to expect if the pattern applies, one observation each'),
    contradicts: atLeast(1, observation).describe('What contradicts the pattern, one observation each'),
    causes: z.array(patternName).default([]).describe('Patterns that it can cause'),
    confusable: atLeast(
      1,
      z.strictObject({
        pattern: patternName,
        tell: text.describe('The observation that distinguishes the two'),
      }),
    ).describe('Similar patterns'),
    collect: atLeast(2, text).describe('What to collect to confirm or refute it'),
    mitigations: atLeast(3, text).describe('What to do, in this order'),
    advice: z
      .strictObject({
        lasting: textWithNode
          .refine((each) => !each.includes('<time>'), 'must not contain <time>: not every log has timestamps')
          .describe('Replaces the first mitigation while the fault is ongoing'),
        over: z
          .tuple([textWithNode], text)
          .describe('What to do after it has ended; <time> is when it began'),
      })
      .optional()
      .describe('Advice for a finding in logs; <node> is the nodes at fault'),
    reasons: z.array(reason).default([]).describe('Variants that need a different fix, most specific first'),
    verify: z
      .tuple([text, text])
      .describe('How to verify the fix, and what the fault or the fix may have left behind or broken'),
    provoke: text.describe('Test code, or a way to reproduce and observe it in a small cluster'),
    fault: fault.optional().describe('The experiment that provokes it, if an injected fault can'),
    metrics: atLeast(1, text).describe('What to measure'),
    alerts: atLeast(1, text).describe('When to alert, with the threshold and its reason'),
    incidents: atLeast(1, z.strictObject({ ...link, system: text })).describe(
      'Public sources, read before they were cited',
    ),
    references: z.array(z.strictObject(link)).default([]),
    false_positives: texts,
    cases: z
      .strictObject({
        fires: z.array(matchCase).min(2, 'needs at least two cases').describe('The pattern must rank first'),
        quiet: z.array(matchCase).min(2, 'needs at least two cases').describe('The pattern must not match'),
        confusable: z
          .array(confusableCase)
          .min(1, 'needs at least one case')
          .describe('Another pattern must rank higher'),
      })
      .describe('What must and must not match; run by the tests'),
  })
  .refine((pattern) => signLine(pattern).length <= MAX_SIGN_LINE_CHARS, {
    path: ['sign'],
    message: `must have at most ${MAX_SIGN_LINE_CHARS} characters, with the id and ": " before it`,
  })
  .describe('A failure pattern');

/** The content of the `<slug>.symptoms.yaml` next to a pattern's file. */
export const symptomsFile = z
  .strictObject({
    symptoms: z.array(text).min(1, 'needs at least one symptom').describe('Short phrases people use'),
    accounts: texts.describe('Varied longer descriptions, a sentence or two each'),
  })
  .describe('How people describe a failure pattern');

/** A failure pattern: its two files, and the category of their folder. */
export type PatternEntry = z.infer<typeof patternFile> &
  z.infer<typeof symptomsFile> & { category: Category };
