/* The stub for arm64, with the layout and the behavior of x86_64.S. It uses only registers that a caller must save. */
#include <asm/unistd.h>

    .section .rodata
    .balign 64
    .globl stub_begin, stub_skew, stub_saved, stub_code, stub_clock_gettime, stub_gettimeofday, stub_end
stub_begin:
    .ascii "FLCLOCK1"
stub_skew:
base:   .quad 0
offset: .quad 0
rate:   .quad 0
swing:  .quad 0
every:  .quad 0
stub_saved:
    .quad 0, 0

stub_code:
/* int clock_gettime(clock, timespec): CLOCK_REALTIME and CLOCK_REALTIME_COARSE move, the kernel answers for the rest */
stub_clock_gettime:
    mov     x9, #1
    cbz     w0, show
    cmp     w0, #5
    b.eq    show
    mov     x8, #__NR_clock_gettime
    svc     #0
    ret

/* int gettimeofday(timeval, timezone), either of them may be null */
stub_gettimeofday:
    mov     x2, x0
    mov     x0, #0
    mov     x8, #__NR_gettimeofday
    svc     #0
    cbz     x2, done
    mov     x1, x2
    mov     x9, #1000

/* Stores the skewed time at x1: the seconds, and the rest in units of x9 nanoseconds. */
show:
    mov     x0, #0
    mov     x8, #__NR_clock_gettime
    svc     #0
    cbnz    x0, done
    mov     x2, #1000
    mul     x10, x2, x2             /* a million */
    mul     x11, x10, x2            /* a billion */
    ldp     x2, x3, [x1]
    madd    x2, x2, x11, x3         /* the real time */
    ldr     x3, base
    sub     x3, x2, x3              /* the time since the base */
    sdiv    x4, x3, x10             /* Milliseconds and the rest are scaled separately, so that neither overflows. */
    msub    x5, x4, x10, x3
    ldr     x6, rate
    madd    x2, x4, x6, x2
    mul     x5, x5, x6
    sdiv    x5, x5, x10
    add     x2, x2, x5
    ldr     x4, offset
    add     x2, x2, x4
    ldr     x4, every
    cbz     x4, 1f
    sdiv    x3, x3, x4
    ldr     x4, swing
    tst     x3, #1
    cneg    x4, x4, ne
    add     x2, x2, x4
1:  sdiv    x3, x2, x11
    msub    x4, x3, x11, x2
    sdiv    x4, x4, x9
    stp     x3, x4, [x1]
done:
    ret
stub_end:
    .section .note.GNU-stack, "", @progbits
