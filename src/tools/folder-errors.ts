import { UserError } from '../logs/user-error.ts';
import { type FolderStatus, HOW_TO_ALLOW } from '../safety/allowed-paths.ts';
import { truncateText } from '../safety/quote-line.ts';
import type { ToolSpec } from './define-tool.ts';

/** Parameters that name files: `path`, `paths`, `report_path`, `baseline_paths`. */
const PATH_PARAMETER = /(?:^|_)paths?$/;
/** Leaves room for the advice within the size limit of an error. */
const MAX_PROBLEM_CHARS = 800;

/**
 * The tool with errors that explain misconfigured folders, since few users see a server's stderr. It only words errors:
 * `mayRead` enforces the limits. Calls without a path are unaffected.
 */
export function withFolderErrors(tool: ToolSpec, { baseFolder, problems }: FolderStatus): ToolSpec {
  if (problems.length === 0) return tool;
  const why = truncateText(problems.join(' '), MAX_PROBLEM_CHARS);
  return {
    ...tool,
    async handler(args, context) {
      if (!namesPath(args)) return tool.handler(args, context);
      if (baseFolder === undefined)
        throw new UserError(
          `This server has no folder that it may read or write. ${why} ${HOW_TO_ALLOW} Calls without a path still work: pasted "text", match_failure_pattern and the memory tools.`,
        );
      try {
        return await tool.handler(args, context);
      } catch (error) {
        if (!(error instanceof UserError)) throw error;
        throw new UserError(
          `${error.message.replace(/\.$/, '')}. Check the server's allowed folders: ${why}`,
        );
      }
    },
  };
}

function namesPath(args: Readonly<Record<string, unknown>>): boolean {
  return Object.entries(args).some(
    ([name, value]) =>
      PATH_PARAMETER.test(name) && (typeof value === 'string' || Array.isArray(value)) && value.length > 0,
  );
}
