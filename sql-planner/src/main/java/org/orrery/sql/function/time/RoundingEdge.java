package org.orrery.sql.function.time;

import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.List;
import java.util.Locale;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Timestamps;

/**
 * The first or last timestamp that may belong to a span of local time. Where clocks go back across
 * midnight, a day begins before the instant that its midnight means. Infinities belong to their own
 * spans. The planner calls these functions; users cannot.
 */
public enum RoundingEdge implements ScalarKernel.ByRow {
  /** Of the span's start. */
  EARLIEST,

  /** Of the next span's start. */
  LATEST;

  /** The function of a timestamp and perhaps a zone's name; without one, the session's counts. */
  public FunctionDef of(List<SqlType> types) {
    return FunctionDef.internal(
        0, name().toLowerCase(Locale.ROOT), types, types.getFirst(), true, Volatility.STABLE, this);
  }

  @Override
  public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
    ZoneOffsets zone =
        arguments.length == 1
            ? context.format().timeZone()
            : TimeZones.find(textAt(arguments, 1, row), context.format().zoneAbbreviations());
    long time = longAt(arguments, 0, row);
    // The rounding itself refuses an unknown zone, if a row gets that far.
    long edge = zone == null ? beyondAll() : Timestamps.isFinite(time) ? edge(time, zone) : time;
    ((LongVector) result).setLong(row, edge);
  }

  private long edge(long time, ZoneOffsets zone) {
    ZoneOffsets place = zone.place();
    long change =
        (place.extremeOffsetSeconds(time, true) - place.extremeOffsetSeconds(time, false))
            * Timestamps.SECOND;
    if (time <= Timestamps.MIN + change || time >= Timestamps.INFINITY - change) {
      return beyondAll();
    }
    return this == EARLIEST ? time - change : time + change - 1;
  }

  private long beyondAll() {
    return this == EARLIEST ? Timestamps.NEGATIVE_INFINITY : Timestamps.INFINITY;
  }
}
