package org.orrery.sql.function;

import java.util.Objects;
import org.orrery.base.error.Notice;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;
import org.orrery.base.zone.TimeZones;
import org.orrery.data.form.FormatSettings;

/** A statement at 2024-02-29 12:34:56.789012 UTC in a session with a time zone. */
public final class FakeContext implements EvaluationContext {

  static final long NOW = 1_709_210_096_789_012L;

  private final FormatSettings format;

  public FakeContext(String zone) {
    FormatSettings defaults = FormatSettings.DEFAULT;
    format =
        new FormatSettings(
            Objects.requireNonNull(TimeZones.named(zone)),
            defaults.zoneAbbreviations(),
            defaults.dateStyle(),
            defaults.dateOrder(),
            defaults.intervalStyle(),
            defaults.extraFloatDigits(),
            defaults.byteaHex(),
            defaults.arrayNulls(),
            NOW,
            defaults.names());
  }

  @Override
  public FormatSettings format() {
    return format;
  }

  @Override
  public long transactionMicros() {
    return NOW;
  }

  @Override
  public long statementMicros() {
    return NOW;
  }

  @Override
  public Clock clock() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Rng rng() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void notice(Notice notice) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkCancelled() {}

  @Override
  public <T> T session(Class<T> type) {
    throw new IllegalStateException("no " + type);
  }
}
