import { startPage } from '../page.ts';
import { drawSparkline } from '../sparkline.ts';
import { drawTimeline } from '../timeline.ts';

startPage({ timeline: drawTimeline, sparkline: drawSparkline });
