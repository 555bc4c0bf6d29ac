/* A small HTTP store of numbers: POST /items/N, GET /items, GET /ready. It syncs each write.
 * DATA=DIR      where it keeps its file
 * NEXT=HOST     it stores nothing, and passes each request on to that host
 * LOCAL=1       it listens on 127.0.0.1 only */
#include <arpa/inet.h>
#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

static struct item { long value; } items[100000];
static int count, file;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void reply(int to, int status, const char *body) {
    dprintf(to, "HTTP/1.1 %d X\r\nContent-Type: application/json\r\nContent-Length: %zu\r\nConnection: close\r\n\r\n%s", status, strlen(body), body);
}

static void pass_on(int client, const char *request) {
    struct addrinfo hints = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM}, *found;
    struct timeval timeout = {3, 0};
    char buffer[8192];
    long total = 0, n;
    int next = socket(AF_INET, SOCK_STREAM, 0);
    setsockopt(next, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    setsockopt(next, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    if (!getaddrinfo(getenv("NEXT"), "8080", &hints, &found)) {
        if (!connect(next, found->ai_addr, found->ai_addrlen) && write(next, request, strlen(request)) > 0)
            while ((n = read(next, buffer, sizeof buffer)) > 0) total += write(client, buffer, n);
        freeaddrinfo(found);
    }
    if (total <= 0) reply(client, 503, "{}");
    close(next);
}

static void serve(int client, const char *request) {
    struct item added = {0};
    if (sscanf(request, "POST /items/%ld", &added.value) == 1) {
        int stored = write(file, &added, sizeof added) == sizeof added && !fsync(file);
        if (stored) items[count++] = added;
        reply(client, stored ? 201 : 500, "{}");
    } else if (!strncmp(request, "GET /items ", 11)) {
        char *body = malloc(24 * count + 3), *end = body + sprintf(body, "[");
        for (int i = 0; i < count; i++) end += sprintf(end, "%s%ld", i ? "," : "", items[i].value);
        strcpy(end, "]");
        reply(client, 200, body);
        free(body);
    } else {
        reply(client, strncmp(request, "GET /ready ", 11) ? 404 : 200, "{}");
    }
}

static void *handle(void *argument) {
    int client = (int) (long) argument;
    char request[4096] = "";
    long size = 0, n = 1;
    while (!strstr(request, "\r\n\r\n") && (n = read(client, request + size, sizeof request - 1 - size)) > 0) size += n;
    if (n > 0 && getenv("NEXT")) {
        pass_on(client, request);
    } else if (n > 0) {
        pthread_mutex_lock(&lock);
        serve(client, request);
        pthread_mutex_unlock(&lock);
    }
    close(client);
    return NULL;
}

int main(void) {
    setvbuf(stdout, NULL, _IOLBF, 0);
    signal(SIGPIPE, SIG_IGN);
    if (!getenv("NEXT")) {
        if (chdir(getenv("DATA")) || (file = open("items", O_RDWR | O_CREAT | O_APPEND, 0600)) < 0) return perror("DATA"), 1;
        count = read(file, items, sizeof items) / sizeof *items;
        if (ftruncate(file, count * sizeof *items) || fsync(open(".", O_RDONLY))) return perror("DATA"), 1;
    }
    struct sockaddr_in address = {AF_INET, htons(8080), {htonl(getenv("LOCAL") ? INADDR_LOOPBACK : INADDR_ANY)}};
    int server = socket(AF_INET, SOCK_STREAM, 0), on = 1;
    setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(server, (struct sockaddr *) &address, sizeof address) || listen(server, 128)) return perror("8080"), 1;
    printf("listening as user %d, with %d items\n", getuid(), count);
    for (;;) {
        pthread_t thread;
        long client = accept(server, NULL, NULL);
        if (client >= 0 && !pthread_create(&thread, NULL, handle, (void *) client)) pthread_detach(thread);
    }
}
