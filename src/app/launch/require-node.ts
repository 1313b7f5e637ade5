// The library imports this first, so that an unsupported Node.js fails before any other module runs.
import { whyUnsupported } from './node-version.ts';

const refusal = whyUnsupported();
if (refusal !== undefined) throw new Error(refusal);
