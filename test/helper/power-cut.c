/*
 * An LD_PRELOAD library that records what a power cut would leave of the files under POWER_CUT_FROM. Each fsync copies
 * the file to POWER_CUT_TO, under its base name, so unflushed writes are missing there. Deletions apply immediately,
 * because a journaling file system persists them with the next flush of any file.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static pthread_mutex_t one_at_a_time = PTHREAD_MUTEX_INITIALIZER;

/* Writes the path of the file's copy to `kept`. Returns 0 if the file is not under POWER_CUT_FROM. */
static int kept_name(const char *path, char *kept, size_t size) {
  const char *from = getenv("POWER_CUT_FROM"), *to = getenv("POWER_CUT_TO");
  if (!from || !to) return 0;
  size_t prefix = strlen(from);
  if (strncmp(path, from, prefix) != 0 || path[prefix] != '/') return 0;
  snprintf(kept, size, "%s/%s", to, strrchr(path, '/') + 1);
  return 1;
}

static void keep(int fd) {
  char link[64], path[PATH_MAX], draft[2 * PATH_MAX], kept[PATH_MAX];
  static char bytes[1 << 16];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, sizeof path - 1);
  if (length < 0) return;
  path[length] = 0;
  if (!kept_name(path, kept, sizeof kept)) return;
  snprintf(draft, sizeof draft, "%s.draft", kept);
  int out = open(draft, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (out < 0) return;
  /* Read through the program's own descriptor: closing a second one would release its locks on the file. */
  ssize_t n;
  for (off_t at = 0; (n = pread(fd, bytes, sizeof bytes, at)) > 0; at += n)
    if (write(out, bytes, n) != n) abort();
  close(out);
  /* Rename for atomicity, because the program may be killed during the copy. */
  if (n == 0) rename(draft, kept);
}

static int flush(const char *name, int fd) {
  int (*real)(int) = (int (*)(int))dlsym(RTLD_NEXT, name);
  int result = real(fd);
  if (result == 0) {
    pthread_mutex_lock(&one_at_a_time);
    keep(fd);
    pthread_mutex_unlock(&one_at_a_time);
  }
  return result;
}

int fsync(int fd) { return flush("fsync", fd); }
int fdatasync(int fd) { return flush("fdatasync", fd); }

int unlink(const char *path) {
  int (*real)(const char *) = (int (*)(const char *))dlsym(RTLD_NEXT, "unlink");
  char kept[PATH_MAX];
  int result = real(path);
  if (result == 0 && kept_name(path, kept, sizeof kept)) real(kept);
  return result;
}
