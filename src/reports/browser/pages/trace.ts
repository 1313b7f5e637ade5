/** The browser script of the trace report. It registers the charts that this page uses. */
import { startPage } from '../page.ts';
import { drawServiceMap } from '../service-map.ts';
import { drawSpaceTime } from '../space-time.ts';
import { drawWaterfall } from '../waterfall.ts';

startPage({ waterfall: drawWaterfall, serviceMap: drawServiceMap, spaceTime: drawSpaceTime });
