/* The command line, and the mount. */
#include "calls.h"

#include <linux/fuse.h>
#include <sys/mount.h>
#include <sys/resource.h>

#define SOCKET "/run/faultline/disk.sock"
#define WORKERS 16
#define OPCODE_TMPFILE 51 /* Linux 6.1 */

static int listener;

static void *serve(void *none) {
    (void)none;
    control_serve(listener);
    return NULL;
}

/* libfuse before 3.17 refuses the request for O_TMPFILE. It has the format of a create, and its flags tell the two apart.
 * Returns NULL once the disk is unmounted, and the session after an error. */
static void *serve_kernel(void *session) {
    struct fuse_buf request = {0};
    int got;
    while ((got = fuse_session_receive_buf(session, &request)) > 0 || got == -EINTR) {
        struct fuse_in_header *header = request.mem;
        if (got < 0)
            continue;
        if (header->opcode == OPCODE_TMPFILE)
            header->opcode = FUSE_CREATE;
        fuse_session_process_buf(session, &request);
    }
    return got == 0 ? NULL : session;
}

static int tree(const char *store, const char *name) {
    char path[4096];
    snprintf(path, sizeof path, "%s/%s", store, name);
    if (mkdir(path, 0755) != 0 && errno != EEXIST)
        return -1;
    return open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

static int refuse(const char *what, const char *which) {
    fprintf(stderr, "faultline-disk: %s %s: %s\n", what, which, strerror(errno));
    return IMPOSSIBLE;
}

/* This process holds a descriptor for each open file of every process on the disk, and Docker 29 starts it with room for 1024. */
static void allow_many_open_files(void) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        setrlimit(RLIMIT_NOFILE, &limit);
    }
}

static int prepare(const char *store, const char *mount_point) {
    if (access("/dev/fuse", R_OK | W_OK) != 0)
        return refuse("run the container with --device /dev/fuse --cap-add SYS_ADMIN:", "/dev/fuse");
    if ((mkdir(store, 0755) != 0 && errno != EEXIST) || (volatile_dir = tree(store, "volatile")) < 0
        || (durable_dir = tree(store, "durable")) < 0)
        return refuse("no store", store);
    if (mkdir(mount_point, 0755) != 0 && errno != EEXIST)
        return refuse("no mount point", mount_point);
    if ((listener = control_listen(SOCKET)) < 0)
        return refuse("cannot listen on", SOCKET);
    root_inode()->names = 1;
    return sync_everything() == 0 ? DONE : refuse("cannot read", store);
}

/* Returns in the parent once the file system is there; the child serves it until it is unmounted. */
static int mount_at(char *store, char *mount_point) {
    allow_many_open_files();
    int failed = prepare(store, mount_point);
    if (failed)
        return failed;
    char *words[] = {"faultline-disk", "-o", "allow_other,default_permissions,fsname=faultline-disk", NULL};
    struct fuse_args arguments = FUSE_ARGS_INIT(3, words);
    struct fuse_lowlevel_ops operations = {0};
    add_name_operations(&operations);
    add_file_operations(&operations);
    add_attribute_operations(&operations);
    struct fuse_session *session = fuse_session_new(&arguments, &operations, sizeof operations, NULL);
    if (session == NULL || fuse_session_mount(session, mount_point) != 0)
        return refuse("cannot mount", mount_point);
    umask(0);
    pthread_t thread;
    if (fuse_daemonize(0) != 0 || pthread_create(&thread, NULL, serve, NULL) != 0)
        return refuse("cannot serve", mount_point);
    for (int i = 1; i < WORKERS; i++)
        if (pthread_create(&thread, NULL, serve_kernel, session) != 0)
            return refuse("cannot serve", mount_point);
    bool unmounted = serve_kernel(session) == NULL;
    fuse_session_unmount(session);
    unlink(SOCKET);
    return unmounted ? DONE : IMPOSSIBLE;
}

int main(int count, char **words) {
    if (count < 2) {
        fprintf(stderr, "usage: faultline-disk mount STORE MOUNT_POINT, or a command for what is mounted\n");
        return USAGE;
    }
    if (strcmp(words[1], "mount") == 0) {
        if (count != 4 || words[2][0] != '/' || words[3][0] != '/') {
            fprintf(stderr, "usage: faultline-disk mount STORE MOUNT_POINT (absolute paths)\n");
            return USAGE;
        }
        return mount_at(words[2], words[3]);
    }
    if (count == 4 && strcmp(words[1], "images") == 0)
        return serve_images(words[2], words[3]);
    return (strcmp(words[1], "watch") == 0 ? control_watch : control_ask)(SOCKET, count - 1, words + 1);
}
