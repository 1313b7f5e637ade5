// Times one call of a tool through each interface, each in a new process.
import { execFileSync } from 'node:child_process';
import { CLI } from './mcp-client.mjs';
import { measureCommand } from './measure-command.mjs';
import { withServer } from './measure-server.mjs';

export const INTERFACES = ['MCP', 'command', 'library'];

const LIBRARY = JSON.stringify(new URL('../../dist/index.js', import.meta.url).href);
const CALL = `const [name, args] = process.argv.slice(1);
  const before = process.cpuUsage();
  await (library[name] ? library : await library.openMemory())[name](JSON.parse(args));
  const { user, system } = process.cpuUsage(before);
  process.stdout.write(String((user + system) / 1e6));`;

/** Runs a script that has the package as `library`, and returns its output. */
export function inLibrary(script, ...args) {
  return execFileSync(
    process.execPath,
    ['--input-type=module', '-e', `const library = await import(${LIBRARY}); ${script}`, ...args],
    { encoding: 'utf8' },
  );
}

/**
 * The CPU seconds in the order of `INTERFACES`. Over MCP and in the library they are without the start of the process.
 * @param call the library's function, the tool's arguments and the command line
 */
export async function timeCall(folder, tool, [name, args, words]) {
  const env = { DSDEBUG_BUDGET_MS: '3600000' };
  const overMcp = await withServer([CLI, 'serve', folder], env, ({ call }) => call(tool, args));
  return [
    overMcp.cpuS,
    measureCommand([process.execPath, CLI, ...words]).cpuS,
    Number(inLibrary(CALL, name, JSON.stringify(args))),
  ];
}
