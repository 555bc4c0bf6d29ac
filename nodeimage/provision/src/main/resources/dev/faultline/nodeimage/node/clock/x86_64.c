/* The registers and instructions of x86_64. */
#define _GNU_SOURCE
#include "clock.h"

#include <string.h>
#include <sys/ptrace.h>
#include <sys/user.h>
#include <time.h>

extern const unsigned char stub_clock_gettime[], stub_gettimeofday[], stub_time[];

const struct time_function TIME_FUNCTIONS[] = {
    {"__vdso_clock_gettime", stub_clock_gettime}, {"__vdso_gettimeofday", stub_gettimeofday}, {"__vdso_time", stub_time}};
const int FUNCTIONS = sizeof TIME_FUNCTIONS / sizeof *TIME_FUNCTIONS;

static struct user_regs_struct saved;

size_t cpu_jump(const unsigned char *function, int32_t distance, unsigned char jump[JUMP_MAX]) {
    (void) function;
    distance -= 5;
    jump[0] = 0xe9;
    memcpy(jump + 1, &distance, sizeof distance);
    return 5;
}

int cpu_position(pid_t id, struct position *position) {
    struct user_regs_struct registers;
    if (ptrace(PTRACE_GETREGS, id, 0, &registers)) return 0;
    *position = (struct position) {registers.rip, registers.rsp, (int) registers.rax};
    return 1;
}

int cpu_save(struct thread *thread) { return !ptrace(PTRACE_GETREGS, thread->id, 0, &saved); }

int cpu_call(pid_t id, uint64_t function, uint64_t result) {
    const uint64_t nowhere = 0;
    struct user_regs_struct call = saved;
    call.rip = function;
    call.rdi = CLOCK_REALTIME;
    call.rsi = result;
    call.rsp = result - sizeof nowhere;
    call.orig_rax = ~0ull; /* else the kernel would repeat the system call in which the thread was stopped */
    call.eflags &= ~0x400ull;
    return target_write(call.rsp, &nowhere, sizeof nowhere) && !ptrace(PTRACE_SETREGS, id, 0, &call);
}

int cpu_restore(pid_t id) { return !ptrace(PTRACE_SETREGS, id, 0, &saved); }
