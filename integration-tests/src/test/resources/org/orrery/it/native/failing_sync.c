/* Preloaded into a server: the next fsync or fdatasync after the file $FAILING_SYNC appears fails. */
#include <errno.h>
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
