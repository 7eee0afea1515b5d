/*
 * A FUSE file that behaves like a cloud volume. All requests share two caps, in order of arrival, and each then waits
 * for a fixed latency. The bytes live in the file $BACKING. The file $CAPS holds "MBPS IOPS LATENCY_US", and may change.
 */
#define _GNU_SOURCE
#define FUSE_USE_VERSION 31
#include <errno.h>
#include <fcntl.h>
#include <fuse.h>
#include <math.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define REQUEST_BYTES 262144.0 /* a larger request counts more than once, as on EBS */
#define ALLOWANCE_SECONDS 0.1  /* unused allowance expires after this time */
#define REREAD_SECONDS 0.1

static int backing;
static double mbps, iops, latency_us, caps_read_at, bytes_due, requests_due;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static __thread void *aligned;

static int read_caps(void) {
  FILE *caps = fopen(getenv("CAPS"), "r");
  if (!caps) return 0;
  int count = fscanf(caps, "%lf %lf %lf", &mbps, &iops, &latency_us);
  fclose(caps);
  return count == 3;
}

/* Returns the time at which a request that arrives now completes. */
static double admit(size_t size) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  double now = time.tv_sec + time.tv_nsec / 1e9;
  if (!aligned) aligned = aligned_alloc(4096, 2 << 20);
  pthread_mutex_lock(&lock);
  if (now - caps_read_at > REREAD_SECONDS && read_caps()) caps_read_at = now;
  bytes_due = fmax(bytes_due, now - ALLOWANCE_SECONDS) + size / (mbps * 1e6);
  requests_due = fmax(requests_due, now - ALLOWANCE_SECONDS) + ceil(size / REQUEST_BYTES) / iops;
  double due = fmax(now, fmax(bytes_due, requests_due)) + latency_us / 1e6;
  pthread_mutex_unlock(&lock);
  return due;
}

static int finish(double due, ssize_t result) {
  struct timespec time = {due, fmod(due, 1) * 1e9};
  clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &time, NULL);
  return result < 0 ? -EIO : result;
}

static int on_read(const char *path, char *to, size_t size, off_t at, struct fuse_file_info *file) {
  double due = admit(size);
  ssize_t result = pread(backing, aligned, size, at);
  memcpy(to, aligned, size);
  return finish(due, result);
}

static int on_write(const char *path, const char *from, size_t size, off_t at, struct fuse_file_info *file) {
  double due = admit(size);
  memcpy(aligned, from, size);
  return finish(due, pwrite(backing, aligned, size, at));
}

static int on_getattr(const char *path, struct stat *status, struct fuse_file_info *file) {
  return fstat(backing, status);
}

static void *on_init(struct fuse_conn_info *connection, struct fuse_config *config) {
  connection->max_background = connection->congestion_threshold = 64;
  return NULL;
}

int main(int argc, char **argv) {
  backing = open(getenv("BACKING"), O_RDWR | O_DIRECT);
  if (backing < 0 || !read_caps()) {
    perror("volume: can't open the backing file for direct I/O, or read the caps");
    return 1;
  }
  struct fuse_operations operations = {.init = on_init, .getattr = on_getattr, .read = on_read, .write = on_write};
  return fuse_main(argc, argv, &operations, NULL);
}
