/** The browser script of the incident report. It registers the charts that this page uses. */
import { startPage } from '../page.ts';
import { drawServiceMap } from '../service-map.ts';
import { drawTimeline } from '../timeline.ts';

startPage({ timeline: drawTimeline, serviceMap: drawServiceMap });
