// Preloaded into a measured server. Reports the CPU time and peak memory of the process, with all its threads.
import { isMainThread } from 'node:worker_threads';

if (isMainThread) {
  process.on('message', () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    process.send({ cpuS: (userCPUTime + systemCPUTime) / 1e6, peakMib: maxRSS / 1024 });
  });
  process.channel.unref();
}
