/** The browser script of the metrics report. It registers the charts that this page uses. */
import { drawScaling } from '../metrics-scaling.ts';
import { drawSeries } from '../metrics-series.ts';
import { startPage } from '../page.ts';

startPage({ series: drawSeries, scaling: drawScaling });
