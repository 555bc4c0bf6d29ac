/* faultline-gate COMMAND...: becomes the command once a disk of faultline-disk is mounted in this mount namespace. It runs in images
 * that need not have anything, and as whatever user they say. If "faultline-disk images" listens on the node, the gate stays, and starts
 * and kills the command on request, which is much faster than a restart of the container. */
#define _GNU_SOURCE
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#define PACE_US 5000
#define OUTPUT_KEPT 4000

/* Where root is not root, all that an image has may be on some FUSE mount: the source tells ours. */
static bool mounted(void) {
    FILE *mounts = fopen("/proc/self/mountinfo", "re");
    char line[8192];
    bool found = false;
    while (mounts != NULL && !found && fgets(line, sizeof line, mounts) != NULL)
        found = strstr(line, " faultline-disk ") != NULL;
    if (mounts != NULL)
        fclose(mounts);
    return found;
}

static void kill_children(void) {
    DIR *processes = opendir("/proc");
    for (struct dirent *at; processes != NULL && (at = readdir(processes)) != NULL;) {
        pid_t pid = atoi(at->d_name);
        if (pid > 0 && waitpid(pid, NULL, WNOHANG) == 0)
            kill(pid, SIGKILL);
    }
    if (processes != NULL)
        closedir(processes);
}

/* Descendants that have left the process group become children of the gate when their parents die. */
static void kill_server(pid_t server) {
    kill(-server, SIGKILL);
    do
        kill_children();
    while (wait(NULL) > 0);
}

/* The first line has the exit code, or -1 if the server has not exited by itself. The end of its output follows. */
static void answer(int peer, int code, int output) {
    char text[16 + OUTPUT_KEPT];
    int length = sprintf(text, "%d\n", code);
    off_t size = lseek(output, 0, SEEK_END);
    ssize_t got = pread(output, text + length, OUTPUT_KEPT, size > OUTPUT_KEPT ? size - OUTPUT_KEPT : 0);
    send(peer, text, length + (got > 0 ? got : 0), MSG_NOSIGNAL);
}

/* Serves the commands s(tart), q(uery) and k(ill). It returns only in a child, which is to become the server. */
static void supervise(int peer) {
    int output = memfd_create("output", MFD_CLOEXEC), code = -1, status;
    pid_t server = 0;
    fcntl(output, F_SETFL, O_APPEND);
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    for (char command; recv(peer, &command, 1, 0) == 1; answer(peer, code, output)) {
        for (pid_t ended; (ended = waitpid(-1, &status, WNOHANG)) > 0;)
            if (ended == server)
                code = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
        if (command == 'k' && server > 0) {
            kill_server(server);
            server = 0;
        } else if (command == 's') {
            code = -1;
            if (ftruncate(output, 0) != 0 || (server = fork()) < 0)
                exit(1);
            if (server == 0) {
                setsid();
                dup2(output, STDOUT_FILENO);
                dup2(output, STDERR_FILENO);
                return;
            }
        }
    }
    exit(0);
}

int main(int count, char **words) {
    if (count < 2) {
        fprintf(stderr, "usage: faultline-gate COMMAND...\n");
        return 2;
    }
    char folder[PATH_MAX];
    bool known = getcwd(folder, sizeof folder) != NULL;
    while (!mounted())
        usleep(PACE_US);
    struct sockaddr_un images = {AF_UNIX, "\0faultline-images"};
    int peer = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
    if (connect(peer, (struct sockaddr *)&images, sizeof images) == 0)
        supervise(peer);
    /* Many images work where their data is: there the process still stands on what the disk now covers. */
    if (known && chdir(folder) != 0) {
        perror(folder);
        return 127;
    }
    execvp(words[1], words + 1);
    perror(words[1]);
    return 127;
}
