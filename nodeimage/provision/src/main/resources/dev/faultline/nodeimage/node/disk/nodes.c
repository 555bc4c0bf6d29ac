/* The files that the kernel knows, and where they are in the volatile tree. The address of a node is its ID for the kernel. */
#include "calls.h"

#define BUCKETS 4096

static struct node root = {.type = S_IFDIR, .path = "", .pin = -1};
static struct node *buckets[BUCKETS];

struct node *node_of(fuse_ino_t id) {
    return id == FUSE_ROOT_ID ? &root : (struct node *)(uintptr_t)id;
}

const char *node_place(const struct node *node) {
    return node->pin >= 0 ? node->pin_path : below(node->path);
}

int node_flags(const struct node *node) {
    return node->pin >= 0 ? 0 : AT_SYMLINK_NOFOLLOW;
}

int node_stat(const struct node *node, struct stat *st) {
    return answer(fstatat(volatile_dir, node_place(node), st, node_flags(node)));
}

char *child_path(char path[LONG_PATH], fuse_ino_t parent, const char *name) {
    snprintf(path, LONG_PATH, "%s/%s", node_of(parent)->path, name);
    return path;
}

static struct node *known(const struct stat *st) {
    struct node *node = buckets[st->st_ino % BUCKETS];
    while (node != NULL && (node->ino != st->st_ino || node->type != (st->st_mode & S_IFMT)))
        node = node->chain;
    return node;
}

static void chain(struct node *node, ino_t ino) {
    node->ino = ino;
    node->chain = buckets[ino % BUCKETS];
    buckets[ino % BUCKETS] = node;
}

static void set_path(struct node *node, const char *path) {
    free(node->path);
    node->path = allocated(strdup(path));
}

static void set_pin(struct node *node, int pin) {
    if (node->pin >= 0)
        close(node->pin);
    node->pin = pin;
    snprintf(node->pin_path, sizeof node->pin_path, "/proc/self/fd/%d", pin);
}

void node_found(const char *path, int pin, struct fuse_entry_param *entry) {
    struct node *node = known(&entry->attr);
    if (node == NULL) {
        node = allocated(malloc(sizeof *node));
        *node = (struct node){.type = entry->attr.st_mode & S_IFMT, .pin = -1};
        chain(node, entry->attr.st_ino);
    }
    set_path(node, path);
    set_pin(node, pin);
    node->lookups++;
    node->number = entry->attr.st_ino = inode_of(&entry->attr)->number;
    entry->ino = (uintptr_t)node;
}

void node_forget(fuse_ino_t id, uint64_t lookups) {
    struct node *node = node_of(id);
    if (node == &root || (node->lookups -= lookups) > 0)
        return;
    struct node **link = &buckets[node->ino % BUCKETS];
    while (*link != node)
        link = &(*link)->chain;
    *link = node->chain;
    set_pin(node, -1);
    free(node->path);
    free(node);
}

int node_pin(const char *path, const struct stat *st) {
    struct node *node = known(st);
    if (node == NULL)
        return 0;
    int pin = openat(volatile_dir, below(path), O_PATH | O_NOFOLLOW | O_CLOEXEC);
    if (pin >= 0)
        set_pin(node, pin);
    return answer(pin);
}

/* Whether a rename changes the path, and to what. */
bool path_renamed(char result[LONG_PATH], const char *path, const char *from, const char *to, bool exchanged) {
    size_t length = strlen(from);
    if (strncmp(path, from, length) != 0 || (path[length] != 0 && path[length] != '/'))
        return exchanged && path_renamed(result, path, to, from, false);
    snprintf(result, LONG_PATH, "%s%s", to, path + length);
    return true;
}

void nodes_renamed(const char *from, const char *to, bool exchanged) {
    struct stat st;
    char path[LONG_PATH];
    bool one_file = !exchanged && fstatat(volatile_dir, below(to), &st, AT_SYMLINK_NOFOLLOW) == 0 && !S_ISDIR(st.st_mode);
    int first = one_file ? st.st_ino % BUCKETS : 0, last = one_file ? first : BUCKETS - 1;
    for (int i = first; i <= last; i++)
        for (struct node *node = buckets[i]; node != NULL; node = node->chain)
            if (path_renamed(path, node->path, from, to, exchanged))
                set_path(node, path);
}

/* The rebuilt tree has new inode numbers. Nodes follow their paths, so that working directories and mounts in the tree stay valid. */
void nodes_renumber(void) {
    struct node *before[BUCKETS];
    memcpy(before, buckets, sizeof buckets);
    memset(buckets, 0, sizeof buckets);
    for (int i = 0; i < BUCKETS; i++)
        for (struct node *node; (node = before[i]) != NULL;) {
            struct stat st;
            before[i] = node->chain;
            bool there = node->ino != 0 && node_stat(node, &st) == 0 && (st.st_mode & S_IFMT) == node->type && known(&st) == NULL;
            if (there && st.st_nlink > 0)
                node->number = inode_number(st.st_ino);
            chain(node, there ? st.st_ino : 0);
        }
}
