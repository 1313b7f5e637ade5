/** What a process of its own would be started with. `env` is added to the environment of the tests. */
export interface ProcessSettings {
  cwd?: string;
  env?: Record<string, string>;
}

/** Runs `work` with a working directory and environment. Both belong to the process, so calls must not overlap. */
export async function within<T>({ cwd, env = {} }: ProcessSettings, work: () => Promise<T>): Promise<T> {
  const cwdBefore = process.cwd();
  const envBefore = Object.keys(env).map((name) => [name, process.env[name]] as const);
  if (cwd !== undefined) process.chdir(cwd);
  Object.assign(process.env, env);
  try {
    return await work();
  } finally {
    process.chdir(cwdBefore);
    for (const [name, value] of envBefore) {
      if (value === undefined) delete process.env[name];
      else process.env[name] = value;
    }
  }
}
