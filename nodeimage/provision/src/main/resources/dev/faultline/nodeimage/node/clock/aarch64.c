/* The registers and instructions of arm64. */
#define _GNU_SOURCE
#include "clock.h"

#include <elf.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/uio.h>
#include <sys/user.h>
#include <sys/wait.h>
#include <time.h>

extern const unsigned char stub_clock_gettime[], stub_gettimeofday[];

/* This vDSO has no time(): C libraries call clock_gettime for it. */
const struct time_function TIME_FUNCTIONS[] = {
    {"__kernel_clock_gettime", stub_clock_gettime}, {"__kernel_gettimeofday", stub_gettimeofday}};
const int FUNCTIONS = sizeof TIME_FUNCTIONS / sizeof *TIME_FUNCTIONS;

static const uint32_t BRANCH = 0x14000000, BTI_C = 0xd503245f, HINT = 0xd503201f, HINT_KIND = 0xfe0, SVC = 0xd4000001;
enum { LINK_REGISTER = 30, BRANCH_TYPE = 0xc00, STREAMING_SVE = 0x40b, VECTORS_IN_USE = 1 };

static struct user_regs_struct saved;

/* The kernel's user_sve_header, and room for the longest vectors that the architecture allows. */
static struct {
    uint32_t size, size_max;
    uint16_t length, length_max, flags, reserved;
    unsigned char registers[16384];
} vectors;
static int has_vectors;

static int transfer(int request, pid_t id, long set, void *registers, size_t size) {
    struct iovec buffer = {registers, size};
    return !ptrace(request, id, set, &buffer);
}

/* With branch protection, a function begins with the hint "bti c" or "paciasp", and indirect calls must land on one. */
size_t cpu_jump(const unsigned char *function, int32_t distance, unsigned char jump[JUMP_MAX]) {
    uint32_t first, code[2];
    int count = 0;
    memcpy(&first, function, sizeof first);
    if ((first & ~HINT_KIND) == HINT) code[count++] = BTI_C;
    code[count] = BRANCH | ((distance / 4 - count) & 0x3ffffff);
    size_t size = (count + 1) * sizeof *code;
    memcpy(jump, code, size);
    return size;
}

int cpu_position(pid_t id, struct position *position) {
    struct user_regs_struct registers;
    if (!transfer(PTRACE_GETREGSET, id, NT_PRSTATUS, &registers, sizeof registers)) return 0;
    *position = (struct position) {registers.pc, registers.sp, (int) registers.regs[0]};
    return 1;
}

/* The kernel resumes an interrupted sleep by restart_syscall, but only if the thread continues where it was stopped.
   After a call of ours the sleep would begin anew. So the thread first enters its system call again and is stopped
   once more, which leaves restart_syscall in its registers. */
static int reenter_system_call(struct thread *thread) {
    struct position at;
    uint32_t next;
    if (!cpu_position(thread->id, &at) || !target_read(at.instruction, &next, sizeof next)) return 0;
    if (next != SVC) return 1;
    ptrace(PTRACE_SETOPTIONS, thread->id, 0, PTRACE_O_TRACESYSGOOD);
    ptrace(PTRACE_SYSCALL, thread->id, 0, 0);
    if (!target_await(thread) || thread->signal != (SIGTRAP | 0x80)) return 0;
    ptrace(PTRACE_INTERRUPT, thread->id, 0, 0);
    ptrace(PTRACE_CONT, thread->id, 0, 0);
    return target_await(thread) && thread->callable;
}

static int uses_vectors(pid_t id, long set) {
    return transfer(PTRACE_GETREGSET, id, set, &vectors, sizeof vectors) && vectors.flags & VECTORS_IN_USE;
}

/* The stub's system call discards SVE registers, so they are saved too. It would also end SME's streaming mode. */
int cpu_save(struct thread *thread) {
    if (!reenter_system_call(thread) || uses_vectors(thread->id, STREAMING_SVE)) return 0;
    has_vectors = uses_vectors(thread->id, NT_ARM_SVE);
    return transfer(PTRACE_GETREGSET, thread->id, NT_PRSTATUS, &saved, sizeof saved);
}

int cpu_call(pid_t id, uint64_t function, uint64_t result) {
    struct user_regs_struct call = saved;
    call.pc = function;
    call.regs[0] = CLOCK_REALTIME;
    call.regs[1] = call.sp = result;
    call.regs[LINK_REGISTER] = 0;
    call.pstate &= ~(uint64_t) BRANCH_TYPE;
    return transfer(PTRACE_SETREGSET, id, NT_PRSTATUS, &call, sizeof call);
}

int cpu_restore(pid_t id) {
    return transfer(PTRACE_SETREGSET, id, NT_PRSTATUS, &saved, sizeof saved)
        && (!has_vectors || transfer(PTRACE_SETREGSET, id, NT_ARM_SVE, &vectors, vectors.size));
}
