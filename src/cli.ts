#!/usr/bin/env node
import { loadProgram } from './app/launch/script.ts';
import { tuneEngine } from './common/tune-engine.ts';

tuneEngine();
process.exitCode = await loadProgram().program.runCommand(process.argv.slice(2));
