package org.orrery.base.error;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An error with PostgreSQL's fields. Immutable: the {@code with…} and {@code at} methods return a
 * copy that keeps the stack trace and cause.
 *
 * <p>Messages follow PostgreSQL's grammar (lower-case start, no full stop, names in double quotes);
 * detail and hint are sentences. What a client may see never holds file paths, peer addresses or
 * another user's data.
 */
public final class OrreryException extends RuntimeException implements Cloneable {

  /** Value of {@link #position()} when the error has no place in the statement's text. */
  public static final int NO_POSITION = -1;

  private final SqlState state;

  // Set only in a fresh copy.
  private @Nullable String code;
  private @Nullable String detail;
  private @Nullable String hint;
  private @Nullable String context;
  private @Nullable ErrorSubject subject;
  private @Nullable String routine;
  private int position = NO_POSITION;
  private @Nullable InnerPlace inner;
  private @Nullable Throwable cause;
  private boolean isOfUser;

  /**
   * A place in a statement that a routine runs.
   *
   * @param query its text
   * @param position UTF-16 offset from 0 into it
   */
  public record InnerPlace(String query, int position) {}

  private OrreryException(SqlState state, String message, boolean hasStackTrace) {
    super(message, null, true, hasStackTrace);
    this.state = state;
  }

  /** An error with a message formatted as by {@link String#format} in the root locale. */
  @FormatMethod
  public static OrreryException of(SqlState state, @FormatString String format, Object... args) {
    String message = args.length == 0 ? format : String.format(Locale.ROOT, format, args);
    // Routines catch violated constraints row by row, and the message says where they arise.
    return new OrreryException(state, message, !state.code().startsWith("23"));
  }

  /** An error without a stack trace, for what happens all the time and is mostly caught. */
  public static OrreryException expected(SqlState state, String message, Throwable cause) {
    var error = new OrreryException(state, message, false);
    error.cause = cause;
    return error;
  }

  /** {@code 0A000} for a feature that Orrery knows and does not have (yet). */
  @FormatMethod
  public static OrreryException notSupported(@FormatString String format, Object... args) {
    return of(SqlState.FEATURE_NOT_SUPPORTED, format, args);
  }

  /** {@code XX000} for a user's mistake that PostgreSQL has no other code for; not a fault. */
  @FormatMethod
  public static OrreryException uncoded(@FormatString String format, Object... args) {
    OrreryException error = of(SqlState.INTERNAL_ERROR, format, args);
    error.isOfUser = true;
    return error;
  }

  /** {@code 54001} for input that is nested too deeply. */
  public static OrreryException tooDeep() {
    return of(SqlState.STATEMENT_TOO_COMPLEX, "stack depth limit exceeded");
  }

  /** The same error under a code of the user's own, which no {@link SqlState} has. */
  public OrreryException withCode(String newCode) {
    OrreryException copy = copy();
    copy.code = newCode;
    return copy;
  }

  /** The same error with a DETAIL sentence; null for none. */
  public OrreryException withDetail(@Nullable String newDetail) {
    OrreryException copy = copy();
    copy.detail = newDetail;
    return copy;
  }

  /** The same error with a HINT sentence. */
  public OrreryException withHint(String newHint) {
    OrreryException copy = copy();
    copy.hint = newHint;
    return copy;
  }

  /** The same error with a CONTEXT (the {@code W} field), such as the line of a COPY. */
  public OrreryException withContext(String newContext) {
    OrreryException copy = copy();
    copy.context = newContext;
    return copy;
  }

  /** The same error naming the object it is about. */
  public OrreryException about(ErrorSubject newSubject) {
    OrreryException copy = copy();
    copy.subject = newSubject;
    return copy;
  }

  /**
   * This error with the name of PostgreSQL's routine, by which clients tell it from other errors of
   * its state.
   */
  public OrreryException from(String newRoutine) {
    OrreryException copy = copy();
    copy.routine = newRoutine;
    return copy;
  }

  /** The same error with the exception that led to it. */
  public OrreryException causedBy(Throwable newCause) {
    OrreryException copy = copy();
    copy.cause = newCause;
    return copy;
  }

  /**
   * The same error pointing at a place in the statement's text.
   *
   * @param offset UTF-16 offset from 0 into the whole query string; {@link #NO_POSITION} for none
   */
  public OrreryException at(int offset) {
    OrreryException copy = copy();
    copy.position = offset;
    return copy;
  }

  /**
   * Runs a step whose errors point at no place: its text is not the client's, or PostgreSQL gives
   * no place for such an error.
   */
  public static <T> T withoutPosition(Supplier<T> step) {
    try {
      return step.get();
    } catch (OrreryException e) {
      throw e.at(NO_POSITION);
    }
  }

  /** The same error pointing at a place in a statement that a routine runs. */
  public OrreryException within(String query, int offset) {
    OrreryException copy = copy();
    copy.inner = new InnerPlace(query, offset);
    return copy;
  }

  /** A clone shares the JVM's raw stack trace. Making its elements would take 30 microseconds. */
  private OrreryException copy() {
    try {
      return (OrreryException) clone();
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  @SuppressWarnings("UnsynchronizedOverridesSynchronized") // it never changes
  public @Nullable Throwable getCause() {
    return cause;
  }

  /** The SQLSTATE; of a code that is the user's own, the condition it was raised as. */
  public SqlState state() {
    return state;
  }

  /** Whether this is {@code XX000} by a fault of ours, which belongs in the log. */
  public boolean isFault() {
    return state == SqlState.INTERNAL_ERROR && !isOfUser;
  }

  /** The five characters that the client gets. */
  public String code() {
    return code == null ? state.code() : code;
  }

  /** The primary message; never null. */
  public String message() {
    String message = getMessage();
    return message == null ? "" : message;
  }

  /** The DETAIL field. */
  public @Nullable String detail() {
    return detail;
  }

  /** The HINT field. */
  public @Nullable String hint() {
    return hint;
  }

  /** The CONTEXT field. */
  public @Nullable String context() {
    return context;
  }

  /** The object the error is about. */
  public @Nullable ErrorSubject subject() {
    return subject;
  }

  /** The R field. */
  public @Nullable String routine() {
    return routine;
  }

  /**
   * UTF-16 offset from 0 into the query string, or {@link #NO_POSITION}. The wire's position counts
   * code points from 1 and is computed where the error is sent.
   */
  public int position() {
    return position;
  }

  /** The place in a statement that a routine runs; null when there is none. */
  public @Nullable InnerPlace inner() {
    return inner;
  }
}
