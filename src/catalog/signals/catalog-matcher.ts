/** The one matcher for the signals of the built-in catalog. Building its index is costly. */

import { once } from '#common/once';
import { loadCatalog } from '../patterns/load-catalog.ts';
import { SignalMatcher } from './signal-matcher.ts';

export const catalogMatcher: () => SignalMatcher = once(() => new SignalMatcher(loadCatalog()));
