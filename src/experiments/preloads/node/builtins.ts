/**
 * Defers the patching of a built-in module until the program loads it, so that no module is loaded for a program that
 * does not use it.
 */

export const builtin: typeof process.getBuiltinModule = process.getBuiltinModule;

const loaded: string[] = Reflect.get(process, 'moduleLoadList');
const listeners = new Map<unknown, () => void>();

/**
 * Calls `use` before the program gets the module, whether by `require`, `import` or `getBuiltinModule`. Hooks of the
 * loader would change how every module is loaded. Instead, Node.js appends each built-in module to
 * `process.moduleLoadList`, and a proxy as that array's prototype sees each new element.
 */
export function whenLoaded(name: string, use: (exports: unknown) => void): void {
  const entry = `NativeModule ${name}`;
  const listener = (): void => use(builtin(`node:${name}`));
  if (loaded.includes(entry)) {
    listener();
    return;
  }
  if (listeners.size === 0) Object.setPrototypeOf(loaded, new Proxy([], { set }));
  listeners.set(entry, listener);
}

function set(target: object, key: PropertyKey, value: unknown, receiver: unknown): boolean {
  const isSet = Reflect.set(target, key, value, receiver);
  listeners.get(value)?.();
  return isSet;
}
