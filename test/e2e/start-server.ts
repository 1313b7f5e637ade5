export { temporaryFolder } from '../input/files/temporary-folder.ts';
