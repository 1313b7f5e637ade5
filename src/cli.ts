#!/usr/bin/env node
import { loadProgram } from '#app/launch/script';

process.exitCode = await loadProgram().program.runCommand(process.argv.slice(2));
