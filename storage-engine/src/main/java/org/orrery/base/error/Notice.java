package org.orrery.base.error;

import org.jspecify.annotations.Nullable;

/**
 * A message to the client that is not an error: NOTICE, WARNING, INFO and so on.
 *
 * @param severity how loud it is; compared with {@code client_min_messages}
 * @param code its SQLSTATE, which a routine may make up; {@code 00000} for a plain notice
 * @param message primary message, in PostgreSQL's grammar
 * @param detail DETAIL sentence
 * @param hint HINT sentence
 * @param context where routines were that it comes from, from the innermost on; null for none
 * @param subject the object that it is about; null for none
 */
public record Notice(
    Severity severity,
    String code,
    String message,
    @Nullable String detail,
    @Nullable String hint,
    @Nullable String context,
    @Nullable ErrorSubject subject) {

  /** A notice that comes from no routine. */
  public Notice(
      Severity severity,
      SqlState state,
      String message,
      @Nullable String detail,
      @Nullable String hint) {
    this(severity, state.code(), message, detail, hint, null, null);
  }

  /** PostgreSQL's message levels below ERROR, from quiet to loud. */
  public enum Severity {
    DEBUG,
    LOG,
    INFO,
    NOTICE,
    WARNING
  }

  /** A plain NOTICE. */
  public static Notice notice(String message) {
    return notice(SqlState.SUCCESSFUL_COMPLETION, message);
  }

  /** A NOTICE with its code. */
  public static Notice notice(SqlState state, String message) {
    return new Notice(Severity.NOTICE, state, message, null, null);
  }

  /** A WARNING with its code. */
  public static Notice warning(SqlState state, String message) {
    return new Notice(Severity.WARNING, state, message, null, null);
  }

  /** A copy with a DETAIL sentence. */
  public Notice withDetail(String newDetail) {
    return new Notice(severity, code, message, newDetail, hint, context, subject);
  }

  /** A copy with a HINT sentence. */
  public Notice withHint(String newHint) {
    return new Notice(severity, code, message, detail, newHint, context, subject);
  }

  /** A copy with the place that it comes from. */
  public Notice withContext(String newContext) {
    return new Notice(severity, code, message, detail, hint, newContext, subject);
  }
}
