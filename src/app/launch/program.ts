/** The entry point of the script into which the build puts the whole program. Its modules run when first imported. */

/** Runs a command line, without the program's name, in this process. Returns the exit status. */
export async function runCommand(argv: readonly string[]): Promise<number> {
  return (await import('../commands/main.ts')).runAsProcess(argv);
}

/** Answers the calls of the server that started this thread. */
export async function runWorker(): Promise<void> {
  await import('../service/worker.ts');
}
