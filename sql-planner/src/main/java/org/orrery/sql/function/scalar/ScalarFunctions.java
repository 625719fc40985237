package org.orrery.sql.function.scalar;

import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.array.ArrayFunctions;
import org.orrery.sql.function.math.DegreeFunctions;
import org.orrery.sql.function.math.FloatArithmetic;
import org.orrery.sql.function.math.IntegerArithmetic;
import org.orrery.sql.function.math.MathFunctions;
import org.orrery.sql.function.math.MoneyFunctions;
import org.orrery.sql.function.math.NumericArithmetic;
import org.orrery.sql.function.text.BitFunctions;
import org.orrery.sql.function.text.ByteFunctions;
import org.orrery.sql.function.text.PatternFunctions;
import org.orrery.sql.function.text.RegexFunctions;
import org.orrery.sql.function.text.SimilarPatterns;
import org.orrery.sql.function.text.TextFunctions;
import org.orrery.sql.function.text.UnicodeFunctions;
import org.orrery.sql.function.time.Overlaps;
import org.orrery.sql.function.time.TimeArithmetic;
import org.orrery.sql.function.time.TimeExtraction;
import org.orrery.sql.function.time.TimeFunctions;
import org.orrery.sql.function.time.TimeTruncation;
import org.orrery.sql.function.time.TimetzFunctions;
import org.orrery.sql.function.time.Waiting;

/** Binds every scalar function of this package. */
public final class ScalarFunctions {

  private ScalarFunctions() {}

  /** Binds all families. */
  public static void bindAll(Bindings to) {
    Comparisons.bind(to);
    EnumFunctions.bind(to);
    RangeFunctions.bind(to);
    RecordFunctions.bind(to);
    TypeForms.bind(to);
    NetworkFunctions.bind(to);
    IntegerArithmetic.bind(to);
    FloatArithmetic.bind(to);
    NumericArithmetic.bind(to);
    TimeArithmetic.bind(to);
    Casts.bind(to);
    TextFunctions.bind(to);
    PatternFunctions.bind(to);
    RegexFunctions.bind(to);
    SimilarPatterns.bind(to);
    ByteFunctions.bind(to);
    MathFunctions.bind(to);
    DegreeFunctions.bind(to);
    UnicodeFunctions.bind(to);
    SystemNumbers.bind(to);
    HashFunctions.bind(to);
    BitFunctions.bind(to);
    MoneyFunctions.bind(to);

    ArrayFunctions.bind(to);
    AnyFunctions.bind(to);
    TimeFunctions.bind(to);
    TimeExtraction.bind(to);
    TimeTruncation.bind(to);
    TimetzFunctions.bind(to);
    Overlaps.bind(to);
    InRange.bind(to);
    Waiting.bind(to);
  }
}
