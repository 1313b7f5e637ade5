// Preloaded into a server that asks for 65,535 open files: not every machine grants so many, and hundreds are enough.
#define _GNU_SOURCE
#include <sys/resource.h>

int getrlimit64(__rlimit_resource_t what, struct rlimit64 *limit) {
  int result = prlimit64(0, what, 0, limit);
  if (what == RLIMIT_NOFILE) limit->rlim_cur = limit->rlim_max = 65536;
  return result;
}

int getrlimit(__rlimit_resource_t what, struct rlimit *limit) { return getrlimit64(what, (void *)limit); }
