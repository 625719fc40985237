package org.orrery.sql.function.text;

import org.orrery.base.setting.SessionSettings;
import org.orrery.sql.function.EvaluationContext;

/** From which likeness on operators of {@code pg_trgm} hold. */
public enum SimilarityLimit {
  /** The threshold of {@code %}. */
  WHOLE,
  /** The threshold of {@code <%} and {@code %>}. */
  WORD,
  /** The threshold of {@code <<%} and {@code %>>}. */
  STRICT_WORD;

  /** The limit of an operator. */
  public static SimilarityLimit of(String operator) {
    return switch (operator) {
      case "<<%", "%>>" -> STRICT_WORD;
      case "<%", "%>" -> WORD;
      default -> WHOLE;
    };
  }

  /** The limit in a session. */
  public double in(EvaluationContext context) {
    SessionSettings settings = context.session(SessionSettings.class);
    return switch (this) {
      case WHOLE -> settings.real("pg_trgm.similarity_threshold");
      case WORD -> settings.real("pg_trgm.word_similarity_threshold");
      case STRICT_WORD -> settings.real("pg_trgm.strict_word_similarity_threshold");
    };
  }
}
