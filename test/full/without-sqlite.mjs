// Loaded with --import. Hides better-sqlite3, as on a machine where it could not be installed.
import { registerHooks } from 'node:module';

registerHooks({
  resolve(specifier, context, next) {
    if (specifier === 'better-sqlite3')
      throw Object.assign(new Error("Cannot find module 'better-sqlite3'"), { code: 'MODULE_NOT_FOUND' });
    return next(specifier, context);
  },
});
