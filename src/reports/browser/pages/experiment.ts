import { startPage } from '../page.ts';
import { drawSequence } from '../sequence.ts';

startPage({ sequence: drawSequence });
