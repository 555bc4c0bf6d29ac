// Times keeps printing the kernel's time, Go's time, and the kernel's time again, in nanoseconds.
package main

import (
	"fmt"
	"syscall"
	"time"
	"unsafe"
)

func kernelTime() int64 {
	var now syscall.Timespec
	syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, 0, uintptr(unsafe.Pointer(&now)), 0)
	return now.Nano()
}

func main() {
	for range time.Tick(7 * time.Millisecond) {
		fmt.Println(kernelTime(), time.Now().UnixNano(), kernelTime())
	}
}
