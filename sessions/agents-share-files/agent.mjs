// Does the task unless it is claimed. With FIXED=1, the claim itself fails if the file is there.
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';

const [name, board] = process.argv.slice(2);
const claim = `${board}/lint.claim`;

try {
  if (!existsSync(claim)) {
    writeFileSync(claim, name, { flag: process.env.FIXED ? 'wx' : 'w' });
    appendFileSync(`${board}/lint.done`, `${name}\n`);
  }
} catch (error) {
  if (error.code !== 'EEXIST') throw error;
}
