/**
 * The shared matcher that finds the built-in catalog's *signals* (events such as `peer-unreachable`) in log
 * records. Building its index is costly, so it is built once.
 */

import { once } from '#common/once';
import { loadCatalog } from '../patterns/load-catalog.ts';
import { SignalMatcher } from './signal-matcher.ts';

export const catalogMatcher: () => SignalMatcher = once(() => new SignalMatcher(loadCatalog()));
