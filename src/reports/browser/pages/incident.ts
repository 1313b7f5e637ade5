import { startPage } from '../page.ts';
import { drawServiceMap } from '../service-map.ts';
import { drawTimeline } from '../timeline.ts';

startPage({ timeline: drawTimeline, serviceMap: drawServiceMap });
