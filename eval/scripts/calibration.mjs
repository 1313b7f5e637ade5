// Measures how well confidences are calibrated, and fits their weights. docs/accuracy.md describes the method.
// Run after a build: node eval/scripts/calibration.mjs [FOLDER...] [--write] [--wrong]
// Without a folder of labeled incidents (see labelled-incidents.mjs) it uses the project's own recordings, which are
// too few to fit on. --write saves the weights to patterns/calibration.yaml. --wrong lists confident but wrong
// findings.
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { analyzeJobs } from './analyze.mjs';
import { fitLogistic, predict } from './fit-logistic.mjs';
import { faultOf, hasCulprits, isAlarm } from './judge.mjs';
import { labelledIncidents } from './labelled-incidents.mjs';
import { reliability, reliabilityTable } from './reliability.mjs';
import { signatureSets, softwareName } from './software.mjs';
import { listVariants } from './variants.mjs';

/** The sign that each feature's weight must have. */
const SIGNS = { score: 1, margin: 1, signals: 1, observers: 1, preceded: -1, consequence: -1, support: 1 };
const HIGH_CONFIDENCE = 0.8;
const FOLDS = 10;
/** A fit on less data would be worse than the stored one. */
const MIN_FINDINGS = 300;
const MIN_SYSTEMS = 5;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { write: { type: 'boolean', default: false }, wrong: { type: 'boolean', default: false } },
});

// All configurations of one product count as one system, so that no fold is tested on software it was trained on.
const incidents = labelledIncidents(positionals).map((one) => ({ ...one, system: softwareName(one.system) }));
const findings = await judgedFindings(incidents);
const systems = [...new Set(findings.map(({ system }) => system))].sort();
process.stdout.write(
  paragraph(`${incidents.length} incidents of ${systems.length} systems, ${findings.length} findings`),
);
report('Current confidences', findings);
if (systems.length > 1) {
  report('Fitted on the other systems', crossValidated(), true);
  const all = fitLogistic(findings, SIGNS);
  process.stdout.write(paragraph(`Fitted on all: ${JSON.stringify(rounded(all))}`));
  if (values.write && findings.length >= MIN_FINDINGS && systems.length >= MIN_SYSTEMS) write(all);
  else if (values.write)
    process.stdout.write(
      paragraph(
        `Not written: the fit needs ${MIN_FINDINGS} findings of ${MIN_SYSTEMS} systems. Give more folders.`,
      ),
    );
}

/** All findings of all variants of all incidents, each with whether it is right. */
async function judgedFindings(all) {
  const jobs = all.flatMap((incident) => listVariants(incident).map((variant) => ({ incident, variant })));
  const judged = judge(jobs, await analyzeJobs(jobs));
  for (const system of new Set(all.map((incident) => incident.system))) {
    const own = all.filter((incident) => incident.system === system);
    const unknown = own.map((incident) => ({
      incident,
      variant: { name: 'without its signatures', files: incident.files },
    }));
    judged.push(...judge(unknown, await analyzeJobs(unknown, signatureSets(system))));
  }
  return judged;
}

function judge(jobs, answers) {
  return jobs.flatMap(({ incident, variant }, i) =>
    // A program error has a fixed confidence, and no features to fit.
    answers[i].findings
      .filter(({ features }) => features !== undefined)
      .map((finding) => {
        const fault = faultOf(finding, incident, variant);
        return {
          ...finding,
          incident: incident.name,
          system: incident.system,
          variant: variant.name,
          right: fault !== undefined,
          hasRightCulprit: fault !== undefined && hasCulprits(finding, fault, incident),
          weight: 1,
        };
      }),
  );
}

/** The findings with cross-validated confidences. Each fold holds out a tenth of the systems. */
function crossValidated() {
  const foldOf = ({ system }) => systems.indexOf(system) % FOLDS;
  return [...new Set(findings.map(foldOf))].flatMap((fold) => {
    const model = fitLogistic(
      findings.filter((finding) => foldOf(finding) !== fold),
      SIGNS,
    );
    return findings
      .filter((finding) => foldOf(finding) === fold)
      .map((finding) => ({ ...finding, confidence: predict(model, finding.features) }));
  });
}

function report(title, judged, bySystem = false) {
  process.stdout.write(paragraph(`## ${title}`));
  const complete = judged.filter(({ variant }) => variant === 'all logs');
  const groups = [
    ['all findings', judged],
    ['of severity high or critical', judged.filter(isAlarm)],
    ['all logs given', complete],
    ['all logs given, high or critical', complete.filter(isAlarm)],
    [
      'without its signatures, high or critical',
      judged.filter((f) => f.variant === 'without its signatures' && isAlarm(f)),
    ],
  ];
  if (bySystem)
    for (const system of systems) groups.push([system, judged.filter((f) => f.system === system)]);
  process.stdout.write(`${reliabilityTable(judged)}\n${reliability(groups, HIGH_CONFIDENCE)}\n`);
  if (values.wrong && bySystem) {
    const wrong = judged.filter(({ confidence, right }) => confidence >= HIGH_CONFIDENCE && !right);
    for (const { confidence, incident, variant, pattern, title: findingTitle } of wrong)
      process.stdout.write(
        `${confidence.toFixed(2)} ${incident} (${variant}): ${pattern}, ${findingTitle}\n`,
      );
  }
}

function rounded({ bias, weights }) {
  const round = (value) => Math.round(value * 1_000) / 1_000;
  const each = Object.entries(weights).map(([name, value]) => [name, round(value)]);
  return { bias: round(bias), weights: Object.fromEntries(each) };
}

function write(model) {
  const { bias, weights } = rounded(model);
  const lines = [
    '# yaml-language-server: $schema=calibration.schema.json',
    '# Written by `npm run eval:calibration -- FOLDER... --write`; see docs/accuracy.md. Not edited by hand.',
    `findings: ${findings.length}`,
    `systems: [${systems.join(', ')}]`,
    `bias: ${bias}`,
    'weights:',
    ...Object.entries(weights).map(([name, weight]) => `  ${name}: ${weight}`),
    '',
  ];
  const path = fileURLToPath(new URL('../../patterns/calibration.yaml', import.meta.url));
  writeFileSync(path, lines.join('\n'));
  process.stdout.write(paragraph('Written to patterns/calibration.yaml; rebuild to use it.'));
}

function paragraph(text) {
  return `${text}\n\n`;
}
