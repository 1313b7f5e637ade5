/** The browser script of an experiment's report. It registers the charts that this page uses. */
import { startPage } from '../page.ts';
import { drawSequence } from '../sequence.ts';

startPage({ sequence: drawSequence });
