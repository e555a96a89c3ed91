// Makes each commit of Garage's SQLite durable before Garage confirms it.
//
// Even with metadata_fsync, Garage lets SQLite sync its log only at a checkpoint, and no setting changes that.
// This library is preloaded, and syncs where `synchronous=FULL` would: after the last frame of a transaction.
// The format of the log is in https://sqlite.org/fileformat2.html#walformat.
#define _GNU_SOURCE
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

constexpr size_t header_bytes = 24;

// The last header of a commit that this thread has written. Its page follows with the next write.
static thread_local struct {
  int file;
  off64_t at;
  bool awaits_page;
} commit;

static bool is_log(int file) {
  char link[32], path[PATH_MAX];
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  ssize_t length = readlink(link, path, sizeof path);
  return length >= 4 && memcmp(path + length - 4, "-wal", 4) == 0;
}

// The second word of a frame's header is zero, unless the frame ends a transaction.
static bool ends_transaction(int file, const char *bytes, size_t count) {
  return count == header_bytes && memcmp(bytes + 4, "\0\0\0\0", 4) != 0 && is_log(file);
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t at) {
  ssize_t written = syscall(SYS_pwrite64, file, bytes, count, at);
  if (written != (ssize_t)count) return written;
  bool is_whole = commit.awaits_page && file == commit.file;
  commit.awaits_page = ends_transaction(file, bytes, count);
  if (commit.awaits_page) {
    // After a large transaction, SQLite writes the headers again with new checksums, and no page follows.
    is_whole = file == commit.file && at == commit.at;
    commit.file = file;
    commit.at = at;
  }
  return is_whole && fdatasync(file) != 0 ? -1 : written;
}

ssize_t pwrite(int file, const void *bytes, size_t count, off_t at) {
  return pwrite64(file, bytes, count, at);
}
