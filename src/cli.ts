#!/usr/bin/env node
import { main } from './app/commands/main.ts';
import { tuneEngine } from './app/commands/tune-engine.ts';
import { cleanUpOnSignals } from './common/safety/output-file.ts';

// A closed pipe (`| head`) is not an error, and does not hide the status of a `--fail-on` flag.
process.stdout.on('error', (error: NodeJS.ErrnoException) =>
  process.exit(error.code === 'EPIPE' ? (process.exitCode ?? 0) : 2),
);

tuneEngine();
cleanUpOnSignals();
process.exitCode = await main(process.argv.slice(2));
