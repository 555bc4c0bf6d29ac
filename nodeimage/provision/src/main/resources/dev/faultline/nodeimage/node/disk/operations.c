/* Calls on open files and directories. Each acts on the volatile tree, and notes what is not yet durable. */
#include "calls.h"

#include <linux/falloc.h>
#include <sys/statvfs.h>
#include <time.h>

struct handle {
    int fd;
    struct inode *inode; /* NULL for a directory */
    bool writable, rewrites, sync_failed;
    char path[PATH_SIZE]; /* for crash points: of several hard links, the one that was opened */
    struct handle *next;
};

static struct handle *handles;

static struct handle *handle(struct fuse_file_info *fi) {
    return (struct handle *)(uintptr_t)fi->fh;
}

/* With the lock held. */
static void handle_opened(int fd, struct inode *inode, const char *path, struct fuse_file_info *fi) {
    struct handle *handle = allocated(malloc(sizeof *handle));
    *handle = (struct handle){.fd = fd, .inode = inode, .writable = (fi->flags & O_ACCMODE) != O_RDONLY, .next = handles};
    snprintf(handle->path, PATH_SIZE, "%s", path);
    handles = handle;
    fi->fh = (uintptr_t)handle;
}

void handles_renamed(const char *from, const char *to, bool exchanged) {
    char path[LONG_PATH];
    for (struct handle *each = handles; each != NULL; each = each->next)
        if (path_renamed(path, each->path, from, to, exchanged))
            snprintf(each->path, PATH_SIZE, "%s", path);
}

/* Releases the lock while it waits. */
static void hold_up(long ms) {
    if (ms <= 0)
        return;
    pthread_mutex_unlock(&lock);
    struct timespec wait = {ms / 1000, ms % 1000 * 1000000};
    while (nanosleep(&wait, &wait) != 0 && errno == EINTR)
        ;
    pthread_mutex_lock(&lock);
    counters.delays++;
}

/* With the lock held. */
static bool eio(bool concerned) {
    if (!concerned || (int)(draw(&faults.seed) % 1000) >= faults.eio_permille)
        return false;
    counters.eio++;
    return true;
}

/* With the lock held: whether a call that needs new blocks for so many bytes must fail. */
bool no_room(off_t more) {
    if (!faults.full || (faults.quota > 0 && bytes_used() + more <= faults.quota))
        return false;
    counters.enospc++;
    return true;
}

/* With the lock held. */
static int cut(int fd, off_t size) {
    struct stat st;
    if (fstat(fd, &st) != 0)
        return -errno;
    if (ftruncate(fd, size) != 0)
        return -errno;
    struct inode *inode = inode_hold(&st);
    resized(inode, st.st_size, size);
    inode->emptied |= size == 0;
    inode_release(inode);
    return 0;
}

int resize(struct node *node, off_t size, struct fuse_file_info *fi) {
    int failed = point("resize", fi != NULL ? handle(fi)->path : node->path);
    if (failed)
        return failed;
    int fd = fi != NULL ? handle(fi)->fd : openat(volatile_dir, node_place(node), O_WRONLY | O_CLOEXEC);
    failed = fd < 0 ? -errno : cut(fd, size);
    if (fi == NULL && fd >= 0)
        close(fd);
    return failed;
}

/* A file is always opened for reading too, because a sync copies from it. The kernel chooses the offset of an append. */
static void op_open(fuse_req_t request, fuse_ino_t id, struct fuse_file_info *fi) {
    struct node *node = node_of(id);
    struct stat st;
    pthread_mutex_lock(&lock);
    int failed = fi->flags & O_TRUNC ? resize(node, 0, NULL) : 0;
    int access = (fi->flags & O_ACCMODE) == O_RDONLY ? O_RDONLY : O_RDWR;
    int fd = failed ? -1 : openat(volatile_dir, node_place(node), access | (fi->flags & O_NOATIME) | O_CLOEXEC);
    if (!failed)
        failed = answer(fd < 0 ? fd : fstat(fd, &st));
    if (!failed)
        handle_opened(fd, S_ISDIR(st.st_mode) ? NULL : inode_hold(&st), node->path, fi);
    else if (fd >= 0)
        close(fd);
    pthread_mutex_unlock(&lock);
    if (failed)
        fuse_reply_err(request, -failed);
    else
        fuse_reply_open(request, fi);
}

static void op_create(fuse_req_t request, fuse_ino_t parent, const char *name, mode_t mode, struct fuse_file_info *fi) {
    char path[LONG_PATH];
    struct fuse_entry_param entry = {0};
    bool unnamed = (fi->flags & O_TMPFILE) == O_TMPFILE;
    int flags = (unnamed ? O_TMPFILE : O_CREAT) | (fi->flags & O_EXCL) | O_RDWR | O_CLOEXEC, fd = -1, pin = -1;
    name = unnamed ? "O_TMPFILE" : name;
    pthread_mutex_lock(&lock);
    int failed = point("create", child_path(path, parent, name));
    child_path(path, parent, name);
    if (!failed)
        failed = answer(fd = openat(volatile_dir, unnamed ? node_place(node_of(parent)) : below(path), flags, mode));
    if (!failed)
        failed = given_to_writer(request, path, fd, mode);
    if (!failed)
        failed = answer(fstat(fd, &entry.attr));
    if (!failed && !unnamed)
        record_name(path, NULL);
    if (!failed && unnamed)
        failed = answer(pin = dup(fd));
    if (!failed) {
        handle_opened(fd, inode_hold(&entry.attr), path, fi);
        node_found(path, pin, &entry);
    } else if (fd >= 0) {
        close(fd);
    }
    pthread_mutex_unlock(&lock);
    if (failed)
        fuse_reply_err(request, -failed);
    else
        fuse_reply_create(request, &entry, fi);
}

/* ext4 writes out a file that was emptied and rewritten when it is closed (auto_da_alloc). The release would be too late to note that,
 * because close does not wait for it. */
static void op_flush(fuse_req_t request, fuse_ino_t id, struct fuse_file_info *fi) {
    (void)id;
    struct handle *file = handle(fi);
    struct stat st;
    pthread_mutex_lock(&lock);
    if (file->writable && (file->rewrites || file->inode->emptied) && fstat(file->fd, &st) == 0) {
        file->rewrites = true; /* A duplicate of the descriptor may write more. */
        file->inode->emptied = false;
        record("ordered %lu", file->inode->id);
        file->inode->pending.written_out = st.st_size;
        journal_dirty = true;
    }
    pthread_mutex_unlock(&lock);
    fuse_reply_err(request, 0);
}

static void op_release(fuse_req_t request, fuse_ino_t id, struct fuse_file_info *fi) {
    (void)id;
    pthread_mutex_lock(&lock);
    close(handle(fi)->fd);
    if (handle(fi)->inode != NULL)
        inode_release(handle(fi)->inode);
    struct handle **link = &handles;
    while (*link != handle(fi))
        link = &(*link)->next;
    *link = handle(fi)->next;
    pthread_mutex_unlock(&lock);
    free(handle(fi));
    fuse_reply_err(request, 0);
}

static void op_read(fuse_req_t request, fuse_ino_t id, size_t size, off_t at, struct fuse_file_info *fi) {
    (void)id;
    pthread_mutex_lock(&lock);
    counters.reads++;
    bool refused = eio(faults.eio_reads);
    hold_up(faults.read_ms);
    pthread_mutex_unlock(&lock);
    char *buffer = allocated(malloc(size));
    ssize_t got = refused ? -1 : pread(handle(fi)->fd, buffer, size, at);
    if (got < 0)
        fuse_reply_err(request, refused ? EIO : errno);
    else
        fuse_reply_buf(request, buffer, got);
    free(buffer);
}

/* With the lock held. */
static int write_now(const char *bytes, size_t size, off_t at, struct fuse_file_info *fi) {
    if (eio(faults.eio_writes))
        return -EIO;
    /* ext4 refuses a store to mapped memory with SIGBUS. This disk sees only the writeback, and refusing that would lose data silently. */
    size_t room = ranges_gap(handle(fi)->inode->blocks, at) - at;
    if (room < size && !fi->writepage && no_room(size - room)) {
        if (room == 0)
            return -ENOSPC;
        size = room;
    }
    ssize_t put = pwrite(handle(fi)->fd, bytes, size, at);
    if (put < 0)
        return -errno;
    record_write(handle(fi)->inode, handle(fi)->fd, at, at + put, fi->writepage);
    counters.writes++;
    counters.bytes_written += put;
    wrote(handle(fi)->inode, at, at + put);
    return put;
}

/* A sync waits only if there is something to lose or to tear. Otherwise its caller would never get to its next write. */
static bool stalled(bool has_loss) {
    return (faults.stall && has_loss) || (faults.stall_torn && tearable());
}

/* With the lock held. Waits while syncs are stalled. Returns 0 if the sync is to be done, 1 if it is to be ignored, or an error. */
static int sync_begins(void) {
    hold_up(faults.sync_ms);
    bool has_loss = faults.stall && losable();
    while (stalled(has_loss) && !faults.crash) {
        pthread_mutex_unlock(&lock);
        nanosleep(&(struct timespec){0, 2000000}, NULL);
        pthread_mutex_lock(&lock);
    }
    if (faults.crash || eio(faults.eio_syncs))
        return -EIO;
    if (faults.lie) {
        counters.syncs_lied++;
        return 1;
    }
    return 0;
}

static void op_write(fuse_req_t request, fuse_ino_t id, const char *bytes, size_t size, off_t at, struct fuse_file_info *fi) {
    (void)id;
    struct stat st;
    bool first = fstat(handle(fi)->fd, &st) == 0 && st.st_size == 0;
    pthread_mutex_lock(&lock);
    /* The kernel writes back a mapped file even after a kill, so no trap may refuse that. */
    int result = fi->writepage ? 0 : point_of_write(first ? "first-write" : "write", handle(fi)->path, size, at);
    if (result == 0) {
        hold_up(faults.write_ms);
        result = write_now(bytes, size, at, fi);
    }
    if (result > 0 && (fi->flags & (O_SYNC | O_DSYNC))) {
        record_sync(handle(fi)->path);
        int failed = sync_begins();
        if (failed == 0)
            failed = sync_range(handle(fi)->inode, handle(fi)->fd, at, at + result);
        if (failed == 0)
            failed = commit_for(handle(fi)->inode, (fi->flags & O_SYNC) != O_SYNC);
        result = failed < 0 ? failed : result;
    }
    pthread_mutex_unlock(&lock);
    if (result < 0)
        fuse_reply_err(request, -result);
    else
        fuse_reply_write(request, result);
}

/* With the lock held. Linux marks pages clean although their sync has failed, so a retry succeeds without writing them. They may have
 * reached the disk all the same, and this disk assumes that they did for a program that opens the file again. */
static int sync_now(struct handle *file) {
    struct stat st;
    if (file->inode != NULL) {
        counters.syncs++;
        for (struct range *range = file->inode->failed; range != NULL && file->sync_failed; range = range->next)
            ranges_move(&file->inode->dirty, &file->inode->dropped, range->from, range->to);
        file->sync_failed = false;
        return sync_file(file->inode, file->fd);
    }
    counters.dir_syncs++;
    return fstat(file->fd, &st) != 0 ? -errno : st.st_nlink == 0 ? 0 : sync_directory(inode_of(&st), file->fd);
}

static void op_fsync(fuse_req_t request, fuse_ino_t id, int data_only, struct fuse_file_info *fi) {
    (void)id;
    struct inode *inode = handle(fi)->inode;
    pthread_mutex_lock(&lock);
    int failed = point("sync", handle(fi)->path);
    record_sync(handle(fi)->path);
    if (failed == 0)
        failed = sync_begins();
    if (failed == 0)
        failed = sync_now(handle(fi));
    if (failed == 0)
        failed = inode != NULL ? commit_for(inode, data_only) : commit_journal();
    if (failed < 0 && inode != NULL) {
        handle(fi)->sync_failed = true;
        ranges_assign(&inode->failed, inode->dirty);
    }
    pthread_mutex_unlock(&lock);
    fuse_reply_err(request, failed == 1 ? 0 : -failed);
}

/* With the lock held. SIZE is that before the call. */
static void fallocated(struct inode *inode, int mode, off_t from, off_t to, off_t size) {
    bool punched = mode & FALLOC_FL_PUNCH_HOLE;
    if (punched && from >= size)
        return;
    layout_changed(inode);
    journal_dirty = true;
    if (punched || (mode & FALLOC_FL_ZERO_RANGE)) {
        wrote(inode, from, smaller(to, size));
        ranges_add(&inode->zeroed, from, smaller(to, size));
    }
    if (punched) {
        free_blocks(inode, block_end(from), smaller(block_start(to), block_end(size)));
    } else {
        ranges_add(&inode->blocks, block_start(from), block_end(to));
        ranges_add(&inode->reserved, block_start(from), block_end(to));
    }
    if (!(mode & FALLOC_FL_KEEP_SIZE) && to > size)
        resized(inode, size, to);
}

static void op_fallocate(fuse_req_t request, fuse_ino_t id, int mode, off_t at, off_t length, struct fuse_file_info *fi) {
    (void)id;
    struct stat st;
    pthread_mutex_lock(&lock);
    int failed = point("resize", handle(fi)->path);
    if (!failed)
        failed = answer(fstat(handle(fi)->fd, &st));
    if (!failed && !(mode & FALLOC_FL_PUNCH_HOLE) && ranges_gap(handle(fi)->inode->blocks, at) < at + length && no_room(length))
        failed = -ENOSPC;
    if (!failed && (mode & ~(FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE)))
        failed = -EOPNOTSUPP;
    if (!failed)
        failed = answer(fallocate(handle(fi)->fd, mode, at, length));
    if (!failed && (mode & (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE)))
        record_write(handle(fi)->inode, handle(fi)->fd, at, smaller(at + length, st.st_size), false);
    if (!failed)
        fallocated(handle(fi)->inode, mode, at, at + length, st.st_size);
    pthread_mutex_unlock(&lock);
    fuse_reply_err(request, -failed);
}

static void op_statfs(fuse_req_t request, fuse_ino_t id) {
    (void)id;
    struct statvfs st;
    if (fstatvfs(volatile_dir, &st) != 0) {
        fuse_reply_err(request, errno);
        return;
    }
    pthread_mutex_lock(&lock);
    if (faults.full) {
        off_t left = faults.quota - bytes_used();
        st.f_bavail = st.f_bfree = left > 0 ? left / st.f_frsize : 0;
    }
    pthread_mutex_unlock(&lock);
    fuse_reply_statfs(request, &st);
}

/* The kernel asks for at least a page, and an entry grows by at most a third in the reply, so all that was read fits. */
static void op_readdir(fuse_req_t request, fuse_ino_t id, size_t size, off_t at, struct fuse_file_info *fi) {
    (void)id;
    (void)size;
    _Alignas(struct dirent64) char entries[3072], reply[4096];
    size_t used = 0;
    ssize_t got = lseek(handle(fi)->fd, at, SEEK_SET) < 0 ? -1 : getdents64(handle(fi)->fd, entries, sizeof entries);
    pthread_mutex_lock(&lock);
    for (ssize_t next = 0; next < got;) {
        struct dirent64 *entry = (struct dirent64 *)(entries + next);
        struct stat st = {.st_ino = inode_number(entry->d_ino), .st_mode = DTTOIF(entry->d_type)};
        used += fuse_add_direntry(request, reply + used, sizeof reply - used, entry->d_name, &st, entry->d_off);
        next += entry->d_reclen;
    }
    pthread_mutex_unlock(&lock);
    if (got < 0)
        fuse_reply_err(request, errno);
    else
        fuse_reply_buf(request, reply, used);
}

void add_file_operations(struct fuse_lowlevel_ops *operations) {
    operations->open = operations->opendir = op_open;
    operations->release = operations->releasedir = op_release;
    operations->fsync = operations->fsyncdir = op_fsync;
    operations->create = op_create;
    operations->flush = op_flush;
    operations->read = op_read;
    operations->write = op_write;
    operations->fallocate = op_fallocate;
    operations->statfs = op_statfs;
    operations->readdir = op_readdir;
}
