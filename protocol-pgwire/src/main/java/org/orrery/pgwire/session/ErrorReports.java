package org.orrery.pgwire.session;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.pgwire.codec.ReportFields;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exceptions and notices as the fields that a client sees. Stateless. */
final class ErrorReports {

  private static final Logger LOG = LoggerFactory.getLogger(ErrorReports.class);

  private ErrorReports() {}

  /**
   * What a client may know of {@code failure}: an {@link OrreryException} as it is, a deep stack as
   * {@code 54001}, a full heap as {@code 53200}, and anything else, which is a fault of ours and
   * logged with its stack, as {@code XX000}. A file operation that fails because another node leads
   * is no fault of the disk, and ends the session with {@code 57P01}.
   */
  static OrreryException known(Throwable failure, int processId) {
    return switch (failure) {
      // Not earlier: the engine tells by 58030 that the outcome of a commit is unknown.
      case OrreryException e when e.state() == SqlState.IO_ERROR && DiskErrors.isTakenOver(e) ->
          DiskErrors.takenOver().causedBy(e);
      case OrreryException e -> {
        if (e.isFault()) {
          LOG.error("session.internal_error pid={}", processId, e);
        }
        yield e;
      }
      case StackOverflowError e -> OrreryException.tooDeep().causedBy(e);
      case OutOfMemoryError e -> {
        LOG.error("session.out_of_memory pid={}", processId, e);
        yield OrreryException.of(SqlState.OUT_OF_MEMORY, "out of memory").causedBy(e);
      }
      default -> {
        LOG.error("session.internal_error pid={}", processId, failure);
        yield OrreryException.of(SqlState.INTERNAL_ERROR, "internal error").causedBy(failure);
      }
    };
  }

  /**
   * The fields of an error.
   *
   * @param statement the text its position points into, when known
   */
  static ReportFields of(OrreryException error, String severity, @Nullable String statement) {
    OrreryException.InnerPlace inner = error.inner();
    return new ReportFields(
        severity,
        error.code(),
        error.message(),
        error.detail(),
        error.hint(),
        position(error.position(), statement),
        inner == null ? 0 : position(inner.position(), inner.query()),
        inner == null ? null : inner.query(),
        error.context(),
        error.subject(),
        error.routine());
  }

  /** The fields of a notice. */
  static ReportFields of(Notice notice) {
    return new ReportFields(
        notice.severity().name(),
        notice.code(),
        notice.message(),
        notice.detail(),
        notice.hint(),
        0,
        notice.context(),
        notice.subject(),
        null);
  }

  /** Code points from 1; without the text, UTF-16 units are the best guess at code points. */
  private static int position(int offset, @Nullable String statement) {
    if (offset == OrreryException.NO_POSITION) {
      return 0;
    }
    if (statement == null) {
      return offset + 1;
    }
    return statement.codePointCount(0, Math.min(offset, statement.length())) + 1;
  }
}
