package org.orrery.base.setting;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** How settings and storage parameters spell a boolean. */
public final class BooleanWords {

  private BooleanWords() {}

  /** Reads on, off, 1, 0 and unambiguous beginnings of true, false, yes, no, off; else null. */
  public static @Nullable Boolean parse(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "t", "tr", "tru", "true", "y", "ye", "yes", "on", "1" -> true;
      case "f", "fa", "fal", "fals", "false", "n", "no", "of", "off", "0" -> false;
      default -> null;
    };
  }

  /** Whether a text says yes. */
  public static boolean isOn(String text) {
    return Boolean.TRUE.equals(parse(text));
  }
}
