// Prints the incidents whose answer is not entirely right. Run after a build: node eval/scripts/misses.mjs [FOLDER...]
import { labelledIncidents } from './labelled-incidents.mjs';
import { missReports } from './miss-report.mjs';

const [report] = await missReports([labelledIncidents(process.argv.slice(2))]);
process.stdout.write(report);
