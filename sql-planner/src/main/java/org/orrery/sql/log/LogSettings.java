package org.orrery.sql.log;

import org.orrery.base.setting.SessionSettings;

/**
 * What a session's settings ask of the log.
 *
 * @param group {@code log_statement}
 * @param hasDuration {@code log_duration}
 * @param slowNanosMin {@code log_min_duration_statement}; the greatest number for never
 * @param sampledNanosMin {@code log_min_duration_sample}, likewise
 * @param statementRate {@code log_statement_sample_rate}
 * @param transactionRate {@code log_transaction_sample_rate}
 * @param parameterBytesMax {@code log_parameter_max_length}; -1 for all
 * @param messageLevel {@code log_min_messages}
 * @param statementLevel {@code log_min_error_statement}
 */
record LogSettings(
    StatementGroup group,
    boolean hasDuration,
    long slowNanosMin,
    long sampledNanosMin,
    double statementRate,
    double transactionRate,
    long parameterBytesMax,
    int messageLevel,
    int statementLevel) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  static LogSettings of(SessionSettings settings) {
    return new LogSettings(
        StatementGroup.ofSetting(settings.text("log_statement")),
        settings.isOn("log_duration"),
        nanos(settings.number("log_min_duration_statement")),
        nanos(settings.number("log_min_duration_sample")),
        settings.real("log_statement_sample_rate"),
        settings.real("log_transaction_sample_rate"),
        settings.number("log_parameter_max_length"),
        level(settings, settings.text("log_min_messages")),
        level(settings, settings.text("log_min_error_statement")));
  }

  private static long nanos(long millis) {
    return millis < 0 ? Long.MAX_VALUE : millis * NANOS_PER_MILLI;
  }

  /** How loud a message is, by the order in which the setting lists its values. */
  static int level(SessionSettings settings, String name) {
    return settings.setting("log_min_messages").enumValues().indexOf(name);
  }

  /** Whether it matters how long statements take. */
  boolean isTimed() {
    return hasDuration
        || Math.min(slowNanosMin, sampledNanosMin) != Long.MAX_VALUE
        || transactionRate > 0;
  }
}
