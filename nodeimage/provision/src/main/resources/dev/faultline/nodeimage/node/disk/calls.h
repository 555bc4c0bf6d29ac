/* What the handlers of the kernel's requests share. They use libfuse's low-level API, because its API of paths can neither reach an
 * open file that has lost its name, nor tell the kernel that two hard links are one file. */
#ifndef FAULTLINE_CALLS_H
#define FAULTLINE_CALLS_H

#include "disk.h"

#include <fuse_lowlevel.h>

#define LONG_PATH 8192 /* more than Linux accepts, so a path that was cut off here is refused */

/* A file that the kernel has looked up. It costs a descriptor only after it has lost the name by which it was last found. */
struct node {
    ino_t ino; /* 0 if a power failure has removed the file */
    ino_t number; /* what programs see instead */
    mode_t type;
    uint64_t lookups;
    char *path; /* empty for the root, and otherwise with a leading slash */
    int pin; /* -1 while the path leads to the file */
    char pin_path[32];
    struct node *chain;
};

/* nodes.c: callers hold the lock. */
struct node *node_of(fuse_ino_t id);
const char *node_place(const struct node *node); /* for calls relative to volatile_dir */
int node_flags(const struct node *node); /* for the same calls */
int node_stat(const struct node *node, struct stat *st);
char *child_path(char path[LONG_PATH], fuse_ino_t parent, const char *name);
void node_found(const char *path, int pin, struct fuse_entry_param *entry); /* takes over the pin, and renumbers entry->attr */
void node_forget(fuse_ino_t id, uint64_t lookups);
int node_pin(const char *path, const struct stat *st); /* before the name goes */
void nodes_renamed(const char *from, const char *to, bool exchanged);
bool path_renamed(char result[LONG_PATH], const char *path, const char *from, const char *to, bool exchanged);

/* Callers of these hold the lock too. */
int given_to_writer(fuse_req_t request, const char *path, int fd, mode_t mode);
bool no_room(off_t more);
int resize(struct node *node, off_t size, struct fuse_file_info *fi);
void handles_renamed(const char *from, const char *to, bool exchanged);

void add_name_operations(struct fuse_lowlevel_ops *operations);
void add_file_operations(struct fuse_lowlevel_ops *operations);
void add_attribute_operations(struct fuse_lowlevel_ops *operations);

static inline int answer(ssize_t result) {
    return result < 0 ? -errno : 0;
}

#endif
