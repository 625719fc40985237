package org.orrery.sql.job;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneAbbreviations;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Interval;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;

/** A background job: a row of {@code bgw_job}. Immutable. */
public record Job(Fields<Column> fields) {

  /** What a job's body takes: the job's number and its configuration. */
  static final List<SqlType> BODY_ARGUMENTS = List.of(BuiltinTypes.INT4, BuiltinTypes.JSONB);

  /** What the check of a configuration takes. */
  static final List<SqlType> CHECK_ARGUMENTS = List.of(BuiltinTypes.JSONB);

  /** The columns of {@code bgw_job}, in order. */
  public enum Column {
    ID,
    APPLICATION_NAME,
    SCHEDULE_INTERVAL,
    /** How long a run may take; zero for any time. */
    MAX_RUNTIME,
    /** Failures in a row before it is not run any more; -1 for no limit. */
    MAX_RETRIES,
    RETRY_PERIOD,
    PROC_SCHEMA,
    PROC_NAME,
    OWNER,
    /** Whether it is run at all. */
    SCHEDULED,
    /** Whether runs start at whole intervals from {@link #INITIAL_START}, not from the last end. */
    FIXED_SCHEDULE,
    INITIAL_START,
    /** The hypertable that it goes with. */
    HYPERTABLE_ID,
    CONFIG,
    CHECK_SCHEMA,
    CHECK_NAME,
    TIMEZONE
  }

  private static final Interval NO_TIME = new Interval(0, 0, 0);

  /**
   * A job without number and name that runs drifting, as long as it needs to, and is retried for
   * ever.
   *
   * @param procedure name of a procedure of the server's own
   */
  public static Job of(String procedure, int ownerOid, Interval interval) {
    return new Job(Fields.empty(Column.class))
        .with(Column.SCHEDULE_INTERVAL, interval)
        .with(Column.MAX_RUNTIME, NO_TIME)
        .with(Column.MAX_RETRIES, -1)
        .with(Column.RETRY_PERIOD, interval)
        .with(Column.PROC_SCHEMA, "_timescaledb_functions")
        .with(Column.PROC_NAME, procedure)
        .with(Column.OWNER, Integer.toUnsignedLong(ownerOid))
        .with(Column.SCHEDULED, true)
        .with(Column.FIXED_SCHEDULE, false);
  }

  /** The job under a number, which ends its application's name. */
  Job named(int id, String title) {
    return with(Column.ID, id)
        .with(Column.APPLICATION_NAME, ChunkNames.cut(title + " [" + id + "]"));
  }

  /** The job with another value; see {@link Fields#with}. */
  public Job with(Column column, @Nullable Object value) {
    return new Job(fields.with(column, value));
  }

  /** A column's value, as given by {@link org.orrery.data.Vector#get}. */
  public @Nullable Object get(Column column) {
    return fields.get(column);
  }

  public int id() {
    return (int) fields.number(Column.ID);
  }

  /** What {@code application_name} is while it runs. */
  public String name() {
    return fields.requiredText(Column.APPLICATION_NAME);
  }

  public int ownerOid() {
    return (int) fields.number(Column.OWNER);
  }

  public boolean isScheduled() {
    return fields.isOn(Column.SCHEDULED);
  }

  boolean isFixed() {
    return fields.isOn(Column.FIXED_SCHEDULE);
  }

  /** When it shall run first, µs; null for at once. */
  public @Nullable Long initialStart() {
    return get(Column.INITIAL_START) instanceof Long micros ? micros : null;
  }

  public int maxRetries() {
    return (int) fields.number(Column.MAX_RETRIES);
  }

  public Interval interval(Column column) {
    return fields.interval(column);
  }

  /** A text, or null. */
  @Nullable String text(Column column) {
    return fields.text(column);
  }

  /** A text that is there. */
  String requiredText(Column column) {
    return fields.requiredText(column);
  }

  /** The id of the hypertable that it goes with; 0 for none. */
  public int hypertableId() {
    return get(Column.HYPERTABLE_ID) instanceof Long id ? id.intValue() : 0;
  }

  /** Whether a routine is its body. One of other arguments may be anybody's. */
  boolean runs(SchemaEntry schema, RoutineEntry routine) {
    return schema.name().equals(text(Column.PROC_SCHEMA))
        && routine.name().equals(text(Column.PROC_NAME))
        && routine.argumentTypes().equals(BODY_ARGUMENTS);
  }

  /** Whether a routine checks its configuration. */
  boolean isCheckedBy(SchemaEntry schema, RoutineEntry routine) {
    return schema.name().equals(text(Column.CHECK_SCHEMA))
        && routine.name().equals(text(Column.CHECK_NAME))
        && routine.argumentTypes().equals(CHECK_ARGUMENTS);
  }

  /** What its procedure is told. */
  @Nullable JsonValue config() {
    String text = text(Column.CONFIG);
    return text == null ? null : JsonParser.parse(text);
  }

  /** Where days and months of its schedule are counted. */
  ZoneOffsets zone() {
    String name = text(Column.TIMEZONE);
    // An unknown name was a valid zone when the job was made: zones have changed since.
    return name == null ? ZoneOffsets.UTC : Objects.requireNonNullElse(zone(name), ZoneOffsets.UTC);
  }

  /**
   * The zone that a text means for a schedule; null when it means none. Schedules follow the clocks
   * of a place, so that {@code CET} has summers here.
   */
  static @Nullable ZoneOffsets zone(String name) {
    ZoneOffsets zone = TimeZones.named(name);
    return zone != null ? zone : ZoneAbbreviations.DEFAULT.find(name);
  }

  /** Whether the job runs a procedure of the server's own, as policies do. */
  public boolean isBuiltIn() {
    return requiredText(Column.PROC_SCHEMA).equals(JobFunctions.INTERNAL);
  }
}
