package org.orrery.pgwire.codec;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.OrreryException;

/**
 * The fields of an ErrorResponse or NoticeResponse.
 *
 * @param severity ERROR, FATAL, NOTICE, …
 * @param code SQLSTATE
 * @param message primary message
 * @param position code points into the query from 1; 0 for none
 * @param innerPosition the same into {@code innerQuery}
 * @param innerQuery a statement that a routine runs; null for none
 * @param routine the routine of PostgreSQL that clients know the error by
 */
public record ReportFields(
    String severity,
    String code,
    String message,
    @Nullable String detail,
    @Nullable String hint,
    int position,
    int innerPosition,
    @Nullable String innerQuery,
    @Nullable String context,
    @Nullable ErrorSubject subject,
    @Nullable String routine) {

  /** The fields of an error that ends a connection where no session runs. */
  public static ReportFields fatal(OrreryException error) {
    return new ReportFields(
        "FATAL", error.code(), error.message(), error.detail(), error.hint(), 0, null, null, null);
  }

  /** Fields about nothing that a routine runs. */
  public ReportFields(
      String severity,
      String code,
      String message,
      @Nullable String detail,
      @Nullable String hint,
      int position,
      @Nullable String context,
      @Nullable ErrorSubject subject,
      @Nullable String routine) {
    this(severity, code, message, detail, hint, position, 0, null, context, subject, routine);
  }
}
