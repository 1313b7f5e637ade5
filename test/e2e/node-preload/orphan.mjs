// Is held in three ways at once. The last one blocks it.
import { existsSync, writeFileSync } from 'node:fs';
import { FORMS, hasEffect, sendAndLeave } from './forms.mjs';

const { promise: isSent, resolve } = Promise.withResolvers();
const sent = sendAndLeave('orphan', (socket) => resolve(socket.end()));
const written = FORMS['file-promise']('file-promise');
await isSent;
existsSync('about-to-block');
FORMS['file-sync']('file-sync');
await written;
const results = [await sent, hasEffect('file-promise'), hasEffect('file-sync')];
writeFileSync('results.json', JSON.stringify(results));
