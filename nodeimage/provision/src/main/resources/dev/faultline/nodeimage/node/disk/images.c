/* faultline-disk images DATA SHARED_MEMORY: builds crash images in the directory DATA, and lets faultline-gate run the server on them.
 * It reads one command from each line. An empty line ends a request, and the line "." ends the answer. Paths are percent-encoded.
 *   now                                         prints the time on the recording's clock
 *   listen                                      takes control of the next gate that starts
 *   clear                                       empties DATA
 *   entry PATH SIZE TIME MODE UID GID [TARGET]  creates a file of any type
 *   copy AT SOURCE LENGTH                       copies recorded bytes into that file
 *   link PATH EXISTING
 *   digest                                      prints a hash of the names, sizes and bytes since "clear"
 *   list                                        prints for each file whether the server has modified it, its size and its path
 *   start, query, kill                          go to the gate, whose answer is printed */
#include "disk.h"

#include <ftw.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>

#define WORDS 8

static int listener = -1, gate = -1, recorded = -1, file = -1;
static struct timespec times[2];
static uint64_t digest;
static int64_t began, boot; /* both on the wall clock; every recorded time is before the first */

static char *decoded(char *word) {
    char *to = word;
    for (const char *at = word; *at != 0; at += *at == '%' ? 3 : 1)
        *to++ = *at == '%' ? strtol((char[]){at[1], at[2], 0}, NULL, 16) : *at;
    *to = 0;
    return word;
}

static int remove_below(const char *path, const struct stat *st, int type, struct FTW *place) {
    (void)st;
    (void)type;
    return place->level == 0 ? 0 : remove(path);
}

static bool empty(const char *directory) {
    return nftw(directory, remove_below, 64, FTW_DEPTH | FTW_PHYS | FTW_MOUNT) == 0;
}

static int print_file(const char *path, const struct stat *st, int type, struct FTW *place) {
    (void)place;
    printf("%d %jd", type == FTW_F && st->st_mtim.tv_sec * 1000000000LL + st->st_mtim.tv_nsec >= began, (intmax_t)st->st_size);
    print_encoded(stdout, path);
    putchar('\n');
    return 0;
}

static void hash(uint64_t word) {
    digest = (digest ^ word) * 0x9e3779b97f4a7c15u;
    digest ^= digest >> 32;
}

/* Pages of zeros do not count, so that they equal holes. */
static void hash_file(void) {
    static const uint64_t zeros[512];
    for (off_t at = 0; (at = lseek(file, at, SEEK_DATA)) >= 0; at += sizeof zeros) {
        uint64_t page[512] = {0};
        if (pread(file, page, sizeof page, at) > 0 && memcmp(page, zeros, sizeof page) != 0) {
            hash(at);
            for (size_t i = 0; i < sizeof page / sizeof page[0]; i++)
                hash(page[i]);
        }
    }
    hash(lseek(file, 0, SEEK_END));
}

static void finish_file(void) {
    if (file >= 0) {
        hash_file();
        futimens(file, times);
        close(file);
    }
    file = -1;
}

static bool create(char **words) {
    const char *path = words[1];
    int64_t modified = boot + atoll(words[3]);
    mode_t mode = atol(words[4]);
    times[0] = times[1] = (struct timespec){modified / 1000000000, modified % 1000000000};
    bool created;
    if (S_ISREG(mode))
        created = (file = open(path, O_RDWR | O_CREAT | O_EXCL, 0600)) >= 0 && ftruncate(file, atoll(words[2])) == 0;
    else if (S_ISDIR(mode))
        created = strcmp(path, ".") == 0 || mkdir(path, 0700) == 0;
    else
        created = (S_ISLNK(mode) ? symlink(words[7], path) : mknod(path, mode, 0)) == 0;
    return created && lchown(path, atol(words[5]), atol(words[6])) == 0 && (S_ISLNK(mode) || chmod(path, mode & 07777) == 0);
}

static bool copy(off_t at, off_t source, off_t length) {
    lseek(file, at, SEEK_SET);
    for (off_t end = source + length; source < end;)
        if (sendfile(file, recorded, &source, end - source) <= 0)
            return false;
    return true;
}

static bool await_gate(void) {
    struct sockaddr_un address = {AF_UNIX, "\0faultline-images"};
    began = nanos_of(CLOCK_REALTIME);
    boot = began - nanos_of(CLOCK_MONOTONIC);
    return (recorded = open(RECORDED_BYTES, O_RDONLY)) >= 0 && (listener = socket(AF_UNIX, SOCK_SEQPACKET, 0)) >= 0
           && bind(listener, (struct sockaddr *)&address, sizeof address) == 0 && listen(listener, 1) == 0;
}

static bool ask_gate(char command) {
    char answer[8192] = "";
    if (gate < 0) {
        gate = accept(listener, NULL, NULL);
        close(listener);
    }
    if (send(gate, &command, 1, MSG_NOSIGNAL) != 1 || recv(gate, answer, sizeof answer - 1, 0) <= 0)
        return false;
    print_encoded(stdout, answer);
    putchar('\n');
    return true;
}

static bool perform(char **words, const char *data, const char *shared_memory) {
    const char *command = words[0];
    if (strcmp(command, "copy") == 0)
        return copy(atoll(words[1]), atoll(words[2]), atoll(words[3]));
    finish_file();
    for (const char *path = words[1]; *path != 0; path++)
        hash(*path);
    if (strcmp(command, "entry") == 0)
        return create(words);
    if (strcmp(command, "link") == 0)
        return link(words[2], words[1]) == 0;
    if (strcmp(command, "clear") == 0) {
        digest = 0;
        return chdir(data) == 0 && empty(".");
    }
    if (strcmp(command, "digest") == 0)
        return printf("%jx\n", (uintmax_t)digest) > 0;
    if (strcmp(command, "list") == 0)
        return nftw(".", print_file, 64, FTW_PHYS) == 0 || errno == ENOENT;
    if (strcmp(command, "now") == 0)
        return printf("%jd\n", (intmax_t)nanos_of(CLOCK_MONOTONIC)) > 0;
    if (strcmp(command, "listen") == 0)
        return await_gate();
    if (strcmp(command, "start") == 0)
        return empty(shared_memory) && ask_gate(command[0]);
    if (strcmp(command, "query") == 0 || strcmp(command, "kill") == 0)
        return ask_gate(command[0]);
    errno = EINVAL;
    return command[0] == 0 && puts(".") >= 0 && fflush(stdout) == 0;
}

int serve_images(const char *data, const char *shared_memory) {
    static char output[1 << 16];
    char *line = NULL;
    setvbuf(stdout, output, _IOFBF, sizeof output);
    for (size_t size = 0; getline(&line, &size, stdin) > 0;) {
        char *words[WORDS], *rest = line;
        for (int i = 0; i < WORDS; i++)
            words[i] = rest == NULL ? "" : decoded(strsep(&rest, " \n"));
        if (!perform(words, data, shared_memory)) {
            printf("! %s: %s\n", words[0], strerror(errno));
            return IMPOSSIBLE;
        }
    }
    return DONE;
}
