/* Preloaded into a server: the next sync or O_DSYNC write after the file $FAILING_SYNC appears fails. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int fails(void) {
  const char *file = getenv("FAILING_SYNC");
  return file != NULL && unlink(file) == 0;
}

static int sync_by(long call, int fd) {
  if (fails()) {
    errno = EIO;
    return -1;
  }
  return (int) syscall(call, fd);
}

int fsync(int fd) { return sync_by(SYS_fsync, fd); }

int fdatasync(int fd) { return sync_by(SYS_fdatasync, fd); }

ssize_t pwrite64(int fd, const void *bytes, size_t count, off_t offset) {
  int flags = fcntl(fd, F_GETFL);
  if (flags >= 0 && (flags & O_DSYNC) != 0 && fails()) {
    errno = EIO;
    return -1;
  }
  return syscall(SYS_pwrite64, fd, bytes, count, offset);
}
