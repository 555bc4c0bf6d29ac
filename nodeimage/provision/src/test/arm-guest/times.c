/* A process for ArmGuestIT. With the name of a time function, it keeps printing the kernel's time, that function's time,
   and the kernel's time again, in nanoseconds. With "sleep" or "vectors", it shows whether a tracer has disturbed it. */
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static long now(const char *function) {
    struct timespec fine;
    struct timeval coarse;
    if (!strcmp(function, "gettimeofday")) {
        gettimeofday(&coarse, NULL);
        return coarse.tv_sec * 1000000000 + coarse.tv_usec * 1000;
    }
    if (!strcmp(function, "clock_gettime")) clock_gettime(CLOCK_REALTIME, &fine);
    else syscall(SYS_clock_gettime, CLOCK_REALTIME, &fine);
    return fine.tv_sec * 1000000000 + fine.tv_nsec;
}

int main(int argc, char **argv) {
    if (argc != 2) return 2;
    setlinebuf(stdout);
    puts("ready");
    if (!strcmp(argv[1], "sleep")) {
        puts(usleep(900000) == 0 ? "awake" : "interrupted");
        return pause();
    }
    if (!strcmp(argv[1], "vectors")) {
        __asm__ volatile(".arch_extension sve\n ptrue p0.b\n 1: ptest p0, p0.b\n b.any 1b" ::: "cc");
        return puts("a predicate register was cleared");
    }
    for (;; usleep(7000)) {
        long before = now("syscall"), seen = now(argv[1]);
        printf("%ld %ld %ld\n", before, seen, now("syscall"));
    }
}
