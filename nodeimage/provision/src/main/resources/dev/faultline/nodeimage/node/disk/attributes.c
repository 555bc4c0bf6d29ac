/* Calls on a file's status and on its extended attributes. */
#include "calls.h"

#include <linux/limits.h>
#include <sys/xattr.h>

struct attribute {
    struct attribute *next;
    char *name;
    size_t size;
    char value[];
};

/* Releases the lock. */
static void reply_status(fuse_req_t request, const struct node *node, int failed) {
    struct stat st;
    if (!failed)
        failed = node_stat(node, &st);
    if (node != node_of(FUSE_ROOT_ID))
        st.st_ino = node->number;
    pthread_mutex_unlock(&lock);
    if (failed)
        fuse_reply_err(request, -failed);
    else
        fuse_reply_attr(request, &st, 0);
}

static void op_getattr(fuse_req_t request, fuse_ino_t id, struct fuse_file_info *fi) {
    (void)fi;
    pthread_mutex_lock(&lock);
    reply_status(request, node_of(id), 0);
}

static struct timespec time_to_set(struct timespec time, bool set, bool now) {
    return set && !now ? time : (struct timespec){.tv_nsec = now ? UTIME_NOW : UTIME_OMIT};
}

static void op_setattr(fuse_req_t request, fuse_ino_t id, struct stat *wanted, int which, struct fuse_file_info *fi) {
    struct node *node = node_of(id);
    struct stat st;
    struct timespec times[] = {time_to_set(wanted->st_atim, which & FUSE_SET_ATTR_ATIME, which & FUSE_SET_ATTR_ATIME_NOW),
                               time_to_set(wanted->st_mtim, which & FUSE_SET_ATTR_MTIME, which & FUSE_SET_ATTR_MTIME_NOW)};
    pthread_mutex_lock(&lock);
    int failed = which & FUSE_SET_ATTR_SIZE ? resize(node, wanted->st_size, fi) : 0;
    if (!failed && (which & (FUSE_SET_ATTR_UID | FUSE_SET_ATTR_GID)))
        failed = answer(fchownat(volatile_dir, node_place(node), which & FUSE_SET_ATTR_UID ? wanted->st_uid : (uid_t)-1,
                                 which & FUSE_SET_ATTR_GID ? wanted->st_gid : (gid_t)-1, node_flags(node)));
    if (!failed && (which & FUSE_SET_ATTR_MODE))
        failed = S_ISLNK(node->type) ? -EOPNOTSUPP : answer(fchmodat(volatile_dir, node_place(node), wanted->st_mode & 07777, 0));
    if (!failed && (which & (FUSE_SET_ATTR_ATIME | FUSE_SET_ATTR_MTIME)))
        failed = answer(utimensat(volatile_dir, node_place(node), times, node_flags(node)));
    if (node_stat(node, &st) == 0) {
        struct inode *inode = inode_hold(&st);
        inode->mode = st.st_mode;
        inode->uid = st.st_uid;
        inode->gid = st.st_gid;
        record_status(inode, node->path);
        status_changed(inode);
        inode_release(inode);
    }
    reply_status(request, node, failed);
}

/* The kernel would not enforce access control lists or security labels on this mount, so the disk refuses them. */
static bool supported(const char *name) {
    return strncmp(name, "user.", strlen("user.")) == 0 || strncmp(name, "trusted.", strlen("trusted.")) == 0;
}

/* Returns the length of the list of supported names. */
static size_t list_names(int fd, char names[XATTR_LIST_MAX]) {
    ssize_t all = flistxattr(fd, names, XATTR_LIST_MAX), kept = 0;
    for (ssize_t at = 0, length; at < all; at += length) {
        length = strlen(names + at) + 1;
        if (supported(names + at)) {
            memmove(names + kept, names + at, length);
            kept += length;
        }
    }
    return kept;
}

void forget_attributes(struct inode *inode) {
    for (struct attribute *first; (first = inode->attributes) != NULL; free(first)) {
        inode->attributes = first->next;
        free(first->name);
    }
}

void sync_attributes(struct inode *inode, int fd) {
    static char names[XATTR_LIST_MAX], value[XATTR_SIZE_MAX];
    if (inode->attributes_synced)
        return;
    forget_attributes(inode);
    for (char *name = names, *end = names + list_names(fd, names); name < end; name += strlen(name) + 1) {
        ssize_t size = fgetxattr(fd, name, value, sizeof value);
        if (size < 0)
            continue;
        struct attribute *attribute = allocated(malloc(sizeof *attribute + size));
        *attribute = (struct attribute){inode->attributes, allocated(strdup(name)), size};
        memcpy(attribute->value, value, size);
        inode->attributes = attribute;
    }
    inode->attributes_synced = true;
}

int restore_attributes(const struct inode *inode, int fd) {
    static char names[XATTR_LIST_MAX];
    /* A loss does not rebuild the root, which may therefore have unsynced attributes. */
    for (char *name = names, *end = names + list_names(fd, names); name < end; name += strlen(name) + 1)
        fremovexattr(fd, name);
    for (struct attribute *each = inode->attributes; each != NULL; each = each->next)
        if (fsetxattr(fd, each->name, each->value, each->size, 0) != 0)
            return -errno;
    return 0;
}

/* With the lock held. Returns a descriptor or a negative error. */
static int open_for_attributes(const struct node *node) {
    if (!S_ISREG(node->type) && !S_ISDIR(node->type))
        return -EOPNOTSUPP;
    int fd = openat(volatile_dir, node_place(node), O_RDONLY | O_CLOEXEC);
    return fd < 0 ? -errno : fd;
}

/* Without a name, it lists the names. */
static void op_getxattr(fuse_req_t request, fuse_ino_t id, const char *name, size_t room) {
    char bytes[XATTR_SIZE_MAX];
    int fd = -EOPNOTSUPP;
    if (name == NULL || supported(name)) {
        pthread_mutex_lock(&lock);
        fd = open_for_attributes(node_of(id));
        pthread_mutex_unlock(&lock);
    }
    ssize_t size = fd < 0 ? 0 : name == NULL ? (ssize_t)list_names(fd, bytes) : fgetxattr(fd, name, bytes, sizeof bytes);
    int failed = fd >= 0 ? answer(size) : name == NULL && fd == -EOPNOTSUPP ? 0 : fd;
    if (fd >= 0)
        close(fd);
    if (failed || (room > 0 && (size_t)size > room))
        fuse_reply_err(request, failed ? -failed : ERANGE);
    else if (room == 0)
        fuse_reply_xattr(request, size);
    else
        fuse_reply_buf(request, bytes, size);
}

static void op_listxattr(fuse_req_t request, fuse_ino_t id, size_t room) {
    op_getxattr(request, id, NULL, room);
}

/* Without a value, it removes the attribute. */
static void op_setxattr(fuse_req_t request, fuse_ino_t id, const char *name, const char *value, size_t size, int flags) {
    struct stat st;
    pthread_mutex_lock(&lock);
    int fd = supported(name) ? open_for_attributes(node_of(id)) : -EOPNOTSUPP;
    int failed = fd < 0 ? fd : answer(value == NULL ? fremovexattr(fd, name) : fsetxattr(fd, name, value, size, flags));
    if (!failed && fstat(fd, &st) == 0) {
        struct inode *inode = inode_hold(&st);
        record("attribute");
        inode->attributes_synced = false;
        status_changed(inode);
        journal_dirty = true;
        inode_release(inode);
    }
    if (fd >= 0)
        close(fd);
    pthread_mutex_unlock(&lock);
    fuse_reply_err(request, -failed);
}

static void op_removexattr(fuse_req_t request, fuse_ino_t id, const char *name) {
    op_setxattr(request, id, name, NULL, 0, 0);
}

void add_attribute_operations(struct fuse_lowlevel_ops *operations) {
    operations->getattr = op_getattr;
    operations->setattr = op_setattr;
    operations->getxattr = op_getxattr;
    operations->listxattr = op_listxattr;
    operations->setxattr = op_setxattr;
    operations->removexattr = op_removexattr;
}
