#!/usr/bin/env node
import { whyUnsupported } from '#app/launch/node-version';
import { loadProgram } from '#app/launch/script';

const refusal = whyUnsupported();
if (refusal === undefined) process.exitCode = await loadProgram().program.runCommand(process.argv.slice(2));
else {
  process.stderr.write(`${refusal}\n`);
  process.exitCode = 2;
}
