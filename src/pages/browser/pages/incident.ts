import { startPage } from '../page.ts';
import { drawRequests, drawShares } from '../requests.ts';
import { drawServiceMap } from '../service-map.ts';
import { drawSparkline } from '../sparkline.ts';
import { drawTimeline } from '../timeline.ts';

startPage({
  timeline: drawTimeline,
  sparkline: drawSparkline,
  requests: drawRequests,
  shares: drawShares,
  serviceMap: drawServiceMap,
});
