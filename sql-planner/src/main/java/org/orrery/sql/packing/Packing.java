package org.orrery.sql.packing;

import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneAbbreviations;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/**
 * What the packing of INSERT and of COPY share.
 *
 * <pre>
 * settings text zone, text abbreviations, text date order, text interval style, u8 array nulls, i64 now
 * text     i32 length, UTF-8
 * </pre>
 */
public final class Packing {

  /**
   * The largest batch, as text and packed. Longer rows are left to the session, which has their
   * limits.
   */
  public static final int BATCH_BYTES_MAX = 4 << 20;

  /** Their values, and arrays of them, are read without the catalog. */
  private static final Set<SqlType> TYPES =
      Set.of(
          BuiltinTypes.BOOL,
          BuiltinTypes.INT2,
          BuiltinTypes.INT4,
          BuiltinTypes.INT8,
          BuiltinTypes.FLOAT4,
          BuiltinTypes.FLOAT8,
          BuiltinTypes.NUMERIC,
          BuiltinTypes.TEXT,
          BuiltinTypes.VARCHAR,
          BuiltinTypes.BPCHAR,
          BuiltinTypes.BYTEA,
          BuiltinTypes.UUID,
          BuiltinTypes.DATE,
          BuiltinTypes.TIME,
          BuiltinTypes.TIMETZ,
          BuiltinTypes.TIMESTAMP,
          BuiltinTypes.TIMESTAMPTZ,
          BuiltinTypes.INTERVAL,
          BuiltinTypes.JSON,
          BuiltinTypes.JSONB,
          BuiltinTypes.INET,
          BuiltinTypes.CIDR,
          BuiltinTypes.MACADDR);

  private Packing() {}

  /** Whether a node without the catalog can read values of a type. */
  public static boolean isPlain(SqlType type) {
    return TYPES.contains(type)
        || TYPES.stream().anyMatch(each -> type.equals(BuiltinTypes.arrayOf(each)));
  }

  /** Writes the settings that input depends on. */
  public static void write(FormatSettings settings, ByteSink sink) {
    Wire.writeText(settings.timeZone().name(), sink);
    Wire.writeText(settings.zoneAbbreviations().name(), sink);
    Wire.writeText(settings.dateOrder().name(), sink);
    Wire.writeText(settings.intervalStyle().name(), sink);
    Wire.writeFlag(settings.arrayNulls(), sink);
    sink.writeLong(settings.currentMicros());
  }

  /** Reads settings; null if this node lacks their zone. The settings of output are defaults. */
  public static @Nullable FormatSettings settings(ByteBuffer source) {
    ZoneOffsets zone = TimeZones.named(Wire.readText(source));
    ZoneAbbreviations abbreviations = ZoneAbbreviations.named(Wire.readText(source));
    FormatSettings others = FormatSettings.DEFAULT;
    return zone == null || abbreviations == null
        ? null
        : new FormatSettings(
            zone,
            abbreviations,
            others.dateStyle(),
            FormatSettings.DateOrder.valueOf(Wire.readText(source)),
            FormatSettings.IntervalStyle.valueOf(Wire.readText(source)),
            others.extraFloatDigits(),
            others.byteaHex(),
            source.get() != 0,
            source.getLong(),
            others.names());
  }
}
