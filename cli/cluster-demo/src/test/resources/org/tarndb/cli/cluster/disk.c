// A library that is preloaded into a node. It records how to undo each unsynced change below $DISK_ROOT.
// Disk.java describes the files in $DISK_STATE. A change that cannot be recorded counts as synced.
#define _GNU_SOURCE
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int is_tracked(const char *path) {
    const char *root = getenv("DISK_ROOT");
    size_t length = strlen(root);
    return strncmp(path, root, length) == 0 && (path[length] == '/' || path[length] == 0);
}

static int is_tracked_descriptor(int fd, struct stat *status, char *path) {
    if (fstat(fd, status) != 0 || !(S_ISREG(status->st_mode) || S_ISDIR(status->st_mode))) return 0;
    char link[64];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, PATH_MAX - 1);
    path[length < 0 ? 0 : length] = 0;
    return is_tracked(path);
}

static char *state_file(char *path, const char *name, long number) {
    snprintf(path, PATH_MAX, "%s/%s%.0ld", getenv("DISK_STATE"), name, number);
    return path;
}

static void discard(const char *name, long number) {
    char path[PATH_MAX];
    syscall(SYS_unlinkat, AT_FDCWD, state_file(path, name, number), 0);
}

static void append(const char *name, long number, const void *bytes, size_t length) {
    char path[PATH_MAX];
    int fd = syscall(SYS_openat, AT_FDCWD, state_file(path, name, number), O_WRONLY | O_CREAT | O_APPEND, 0600);
    if (syscall(SYS_write, fd, bytes, length) != (long) length) discard(name, number);
    close(fd);
}

static void record_name(const char *operation, const char *path, const char *other, const char *backup) {
    char line[4 * PATH_MAX];
    append("names", 0, line, snprintf(line, sizeof line, "%s\t%s\t%s\t%s\n", operation, path, other, backup));
}

// Keeps a file that is about to lose its name.
static char *back_up(const char *path, char *backup) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (link(path, state_file(backup, "backup", now.tv_sec * 1000000000L + now.tv_nsec)) != 0) backup[0] = 0;
    return backup;
}

static void record_write(int fd, off_t offset, size_t length) {
    struct stat status;
    char path[PATH_MAX];
    if (!is_tracked_descriptor(fd, &status, path)) return;
    int64_t *record = calloc(1, 3 * sizeof(int64_t) + length);
    record[0] = offset < 0 ? lseek(fd, 0, SEEK_CUR) : offset;
    record[1] = length;
    record[2] = status.st_size;
    if (record[0] >= status.st_size || pread(fd, record + 3, length, record[0]) >= 0) {
        append("data", status.st_ino, record, 3 * sizeof(int64_t) + length);
    }
    free(record);
}

static int sync_with(long call, int fd) {
    struct stat status;
    char path[PATH_MAX], flag[PATH_MAX];
    if (!is_tracked_descriptor(fd, &status, path)) return syscall(call, fd);
    while (access(state_file(flag, "hang", 0), F_OK) == 0) usleep(20000);
    if (access(state_file(flag, "failing", 0), F_OK) == 0 && (random() + getpid()) % 3 == 0) {
        append("failed", 0, "", 0);
        while (1) sleep(1);
    }
    if (syscall(call, fd) != 0) return -1;
    if (S_ISDIR(status.st_mode)) record_name("sync", path, "", "");
    else discard("data", status.st_ino);
    return 0;
}

int fsync(int fd) { return sync_with(SYS_fsync, fd); }

int fdatasync(int fd) { return sync_with(SYS_fdatasync, fd); }

ssize_t write(int fd, const void *bytes, size_t length) {
    record_write(fd, -1, length);
    return syscall(SYS_write, fd, bytes, length);
}

ssize_t pwrite64(int fd, const void *bytes, size_t length, off64_t offset) {
    record_write(fd, offset, length);
    return syscall(SYS_pwrite64, fd, bytes, length, offset);
}

int open64(const char *path, int flags, ...) {
    va_list arguments;
    va_start(arguments, flags);
    int mode = flags & O_CREAT ? va_arg(arguments, int) : 0;
    va_end(arguments);
    int creates = (flags & O_CREAT) && is_tracked(path) && access(path, F_OK) != 0;
    int fd = syscall(SYS_openat, AT_FDCWD, path, flags, mode);
    struct stat status;
    if (fd >= 0 && creates && fstat(fd, &status) == 0) {
        discard("data", status.st_ino);
        record_name("create", path, "", "");
    }
    return fd;
}

int rename(const char *from, const char *to) {
    char backup[PATH_MAX];
    if (is_tracked(from)) record_name("rename", from, to, back_up(to, backup));
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}

int unlink(const char *path) {
    char backup[PATH_MAX];
    if (is_tracked(path)) record_name("delete", path, "", back_up(path, backup));
    return unlinkat(AT_FDCWD, path, 0);
}
