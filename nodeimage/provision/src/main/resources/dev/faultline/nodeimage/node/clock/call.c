/* Asks the target for its time: one of its own threads calls clock_gettime in its own vDSO, patched or not, while the
   others stand still. The thread and the stack below it are then put back as they were. */
#define _GNU_SOURCE
#include "clock.h"

#include <signal.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <time.h>

enum { RED_ZONE = 128, SCRATCH = 2048 };

static _Noreturn void give_up(const char *why) {
    target_continue();
    die(FAILED, "%s", why);
}

/* Runs the thread until the call returns to address 0, which stops it again; no other signal may come in between. */
static int64_t run(pid_t id, uint64_t result) {
    uint64_t mask, only_segv = ~(uint64_t) 0 & ~(1ul << (SIGSEGV - 1));
    struct timespec seen;
    int status;
    if (ptrace(PTRACE_GETSIGMASK, id, sizeof mask, &mask)) give_up("the signal mask cannot be read");
    ptrace(PTRACE_SETSIGMASK, id, sizeof only_segv, &only_segv);
    ptrace(PTRACE_CONT, id, 0, 0);
    if (waitpid(id, &status, __WALL) != id || !WIFSTOPPED(status)) give_up("the process ended while it was asked");
    ptrace(PTRACE_SETSIGMASK, id, sizeof mask, &mask);
    struct position at;
    if (WSTOPSIG(status) != SIGSEGV || !cpu_position(id, &at) || at.instruction != 0) return -1;
    if (at.returned != 0 || !target_read(result, &seen, sizeof seen)) return -1;
    return (int64_t) seen.tv_sec * 1000000000 + seen.tv_nsec;
}

static int64_t ask(struct thread *thread, int64_t *host_ns, int64_t *within_ns) {
    static unsigned char stack[SCRATCH];
    pid_t id = thread->id;
    struct position at;
    if (!cpu_save(thread) || !cpu_position(id, &at)) return -1;
    uint64_t scratch = ((at.stack - RED_ZONE) & ~(uint64_t) 15) - SCRATCH, result = scratch + SCRATCH - 64;
    if (!target_read(scratch, stack, SCRATCH) || !cpu_call(id, vdso_clock_gettime(), result)) return -1;
    int64_t before = realtime_ns();
    int64_t seen = run(id, result);
    int64_t after = realtime_ns();
    if (!target_write(scratch, stack, SCRATCH) || !cpu_restore(id))
        give_up("the process could not be put back as it was");
    *host_ns = before + (after - before) / 2;
    *within_ns = (after - before) / 2;
    return seen;
}

int64_t call_realtime_ns(pid_t pid, int64_t *host_ns, int64_t *within_ns) {
    target_stop(pid);
    for (size_t i = 0; i < thread_count; i++) {
        int64_t seen = threads[i].callable ? ask(&threads[i], host_ns, within_ns) : -1;
        if (seen >= 0) {
            target_continue();
            return seen;
        }
    }
    give_up("no thread of the process could be asked");
}
