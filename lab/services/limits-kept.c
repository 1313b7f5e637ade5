// For LD_PRELOAD: a program that ends when it may not raise its limits goes on with those it has.
int setrlimit(int resource, const void *limit) { return 0; }
int setrlimit64(int resource, const void *limit) { return 0; }
