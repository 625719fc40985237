package org.orrery.sql.function.text;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.SettingValue;
import org.orrery.sql.function.EvaluationContext;

/** From which likeness on operators of {@code pg_trgm} hold. */
public enum SimilarityLimit {
  /** The threshold of {@code %}. */
  WHOLE("pg_trgm.similarity_threshold", 0.3),
  /** The threshold of {@code <%} and {@code %>}. */
  WORD("pg_trgm.word_similarity_threshold", 0.6),
  /** The threshold of {@code <<%} and {@code %>>}. */
  STRICT_WORD("pg_trgm.strict_word_similarity_threshold", 0.5);

  private final String setting;
  private final double initial;

  SimilarityLimit(String setting, double initial) {
    this.setting = setting;
    this.initial = initial;
  }

  /** The limit of an operator. */
  public static SimilarityLimit of(String operator) {
    return switch (operator) {
      case "<<%", "%>>" -> STRICT_WORD;
      case "<%", "%>" -> WORD;
      default -> WHOLE;
    };
  }

  public String setting() {
    return setting;
  }

  /** The limit in a session. */
  public double in(EvaluationContext context) {
    SettingValue value = context.session(SessionSettings.class).find(setting);
    if (value == null || value.text().isEmpty()) {
      return initial;
    }
    try {
      return Double.parseDouble(value.text());
    } catch (NumberFormatException e) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid value for parameter \"%s\": \"%s\"",
              setting,
              value.text())
          .causedBy(e);
    }
  }
}
