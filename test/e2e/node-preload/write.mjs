import { writeFileSync } from 'node:fs';

writeFileSync(process.argv[2], 'the content of a file');
