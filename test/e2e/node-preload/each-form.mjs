// Runs one form after the other, and notes how each ended and whether it did its work.
import { writeFileSync } from 'node:fs';
import { FORMS, hasEffect } from './forms.mjs';

const results = {};
for (const [name, form] of Object.entries(FORMS)) {
  let end = 'ok';
  try {
    await form(name);
  } catch (error) {
    end = error.cause?.code ?? error.code;
  }
  results[name] = [end, hasEffect(name)];
}
writeFileSync('results.json', JSON.stringify(results));
