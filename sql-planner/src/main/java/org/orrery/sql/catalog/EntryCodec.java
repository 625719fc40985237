package org.orrery.sql.catalog;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.storage.api.CatalogObject;

/**
 * The body of a catalog object: one byte format version (15; older ones are read as well: 4 has no
 * dimensions beside time, 3 plain B-tree indexes only and no generated columns, 2 no materialized
 * views either, 1 no columnstore settings), one byte for the sort of entry (the {@code …_TAG}
 * constants), then the record's components in order. Numbers are big-endian; a string is one byte
 * 1, int32 length and UTF-8, or one byte 0 for null; a list is int32 count and its elements; a type
 * is its OID. Name, schema and OID are the object's own and not repeated.
 */
final class EntryCodec {

  private static final int FORMAT = 16;
  static final int FORMAT_WITHOUT_DIMENSIONS = 4;
  static final int FORMAT_OLDEST = 1;

  /** The first with access methods, conditions and stored keys of indexes, generated columns. */
  private static final int FORMAT_OF_KEYS = 4;

  /** The first with types that users define, and attributes of roles. */
  private static final int FORMAT_OF_TYPES = 6;

  /**
   * The first with when and as what an extension was created, intervals of columnstores, functions
   * of dimensions, CHECK OPTION of views, collations of indexes and constraints over several rows.
   */
  static final int FORMAT_OF_INSTALLATIONS = 7;

  /** The first with frozen chunks. */
  static final int FORMAT_OF_FROZEN = 8;

  /** The first with aggregates that users define. */
  private static final int FORMAT_OF_AGGREGATES = 9;

  /** The first with all options of views. */
  private static final int FORMAT_OF_VIEW_OPTIONS = 10;

  /** The first with CHECK constraints that rows from before them need not meet. */
  private static final int FORMAT_OF_VALIDATION = 11;

  /** The first with CHECK constraints that are not inherited. */
  private static final int FORMAT_OF_INHERITABILITY = 12;

  /** The first with parameters of indexes. */
  private static final int FORMAT_OF_PARAMETERS = 13;

  /** First format that says of tables whether their rows say who has written them. */
  private static final int FORMAT_OF_WRITERS = 14;

  private static final int SCHEMA_TAG = 1;
  private static final int TABLE_TAG = 2;
  private static final int INDEX_TAG = 3;
  private static final int VIEW_TAG = 4;
  private static final int EXTENSION_TAG = 5;
  private static final int ROLE_TAG = 6;
  private static final int SEQUENCE_TAG = 7;
  private static final int FOREIGN_KEY_TAG = 8;
  static final int ROUTINE_TAG = 9;
  static final int TRIGGER_TAG = 11;
  private static final int TYPE_TAG = 10;
  private static final int DATABASE_TAG = 12;
  private static final int COMMENT_TAG = 20;
  private static final int COMPRESSED_CHUNK_TAG = 21;
  private static final int MATERIALIZED_VIEW_TAG = 22;
  private static final int CONTINUOUS_AGGREGATE_TAG = 23;
  private static final int STORAGE_SETTINGS_TAG = 24;

  private EntryCodec() {}

  /** The object to store for an entry, not committed yet. */
  static CatalogObject encode(CatalogEntry entry) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      write(entry, out);
    } catch (IOException e) {
      throw Invariant.broken("memory refused a write").causedBy(e);
    }
    return new CatalogObject(
        CatalogKeys.of(entry),
        CatalogKeys.namespace(entry),
        CatalogKeys.name(entry),
        bytes.toByteArray(),
        0);
  }

  private static void write(CatalogEntry entry, DataOutputStream out) throws IOException {
    switch (entry) {
      case SchemaEntry schema -> {
        out.writeByte(SCHEMA_TAG);
        out.writeInt(schema.ownerOid());
      }
      case TableEntry table -> {
        out.writeByte(TABLE_TAG);
        writeTable(table, out);
      }
      case IndexEntry index -> {
        out.writeByte(INDEX_TAG);
        writeIndex(index, out);
      }
      case ViewEntry view -> {
        out.writeByte(VIEW_TAG);
        out.writeInt(view.ownerOid());
        writeColumns(view.columns(), out);
        writeString(view.sql(), out);
        writeStrings(view.options(), out);
      }
      case SequenceEntry sequence -> {
        out.writeByte(SEQUENCE_TAG);
        writeSequence(sequence, out);
      }
      case ExtensionEntry extension -> {
        out.writeByte(EXTENSION_TAG);
        writeExtension(extension, out);
      }
      case RoleEntry role -> {
        out.writeByte(ROLE_TAG);
        AuthorizationCodec.writeRole(role, out);
      }
      case DatabaseEntry database -> writeDatabase(database, out);
      case AuthorizationEntry authorization -> AuthorizationCodec.write(authorization, out);
      case ForeignKeyEntry key -> {
        out.writeByte(FOREIGN_KEY_TAG);
        ForeignKeyCodec.write(key, out);
      }
      case CommentEntry comment -> writeComment(comment, out);
      case CompressedChunkEntry chunk -> {
        out.writeByte(COMPRESSED_CHUNK_TAG);
        out.writeInt(chunk.tableOid());
        out.writeLong(chunk.plainBytes());
        HypertableCodec.writeColumnstore(chunk.settings(), out);
      }
      case MaterializedViewEntry view -> {
        out.writeByte(MATERIALIZED_VIEW_TAG);
        writeString(view.sql(), out);
        out.writeBoolean(view.isPopulated());
      }
      case ContinuousAggregateEntry aggregate -> {
        out.writeByte(CONTINUOUS_AGGREGATE_TAG);
        writeAggregate(aggregate, out);
      }
      case StorageSettingsEntry settings -> writeSettings(settings, out);
      case InheritanceEntry inheritance -> InheritanceCodec.write(inheritance, out);
      case RowSecurityEntry security -> RowSecurityCodec.write(security, out);
      case CastEntry cast -> CastEntry.write(cast, out);
      case OperatorEntry operator -> OperatorEntry.write(operator, out);
      case RoutineEntry routine -> RoutineCodec.write(routine, out);
      case TriggerEntry trigger -> RoutineCodec.write(trigger, out);
      case TypeEntry type -> {
        out.writeByte(TYPE_TAG);
        TypeEntryCodec.write(type, out);
      }
    }
  }

  private static void writeSettings(StorageSettingsEntry settings, DataOutputStream out)
      throws IOException {
    out.writeByte(STORAGE_SETTINGS_TAG);
    writeStrings(settings.parameters(), out);
    out.writeChar(settings.replicaIdentity());
    out.writeInt(settings.identityIndex());
    out.writeInt(settings.clusterIndex());
    ExtendedStatistics.write(settings.statistics(), out);
    TableAnalysis.write(settings.analysis(), out);
  }

  private static void writeExtension(ExtensionEntry extension, DataOutputStream out)
      throws IOException {
    out.writeInt(extension.schemaOid());
    writeString(extension.version(), out);
    out.writeLong(extension.createdMicros());
    writeString(extension.uuid(), out);
    writeString(extension.exportedUuid(), out);
  }

  private static void writeComment(CommentEntry comment, DataOutputStream out) throws IOException {
    out.writeByte(COMMENT_TAG);
    out.writeInt(comment.texts().size());
    for (var text : new TreeMap<>(comment.texts()).entrySet()) {
      out.writeInt(text.getKey());
      writeString(text.getValue(), out);
    }
  }

  private static void writeDatabase(DatabaseEntry database, DataOutputStream out)
      throws IOException {
    out.writeByte(DATABASE_TAG);
    out.writeInt(database.ownerOid());
    out.writeInt(database.number());
    out.writeBoolean(database.isTemplate());
    out.writeBoolean(database.allowsConnections());
    out.writeInt(database.connectionLimit());
  }

  private static void writeAggregate(ContinuousAggregateEntry aggregate, DataOutputStream out)
      throws IOException {
    out.writeInt(aggregate.tableOid());
    out.writeInt(aggregate.sourceOid());
    out.writeInt(aggregate.partialViewOid());
    out.writeInt(aggregate.directViewOid());
    out.writeInt(aggregate.bucketColumn());
    BucketFunction bucket = aggregate.bucket();
    writeString(bucket.signature(), out);
    writeString(bucket.width(), out);
    writeString(bucket.origin(), out);
    writeString(bucket.offset(), out);
    writeString(bucket.timezone(), out);
    out.writeBoolean(bucket.isFixed());
    out.writeBoolean(aggregate.isMaterializedOnly());
  }

  private static ContinuousAggregateEntry readAggregate(int oid, DataInputStream in)
      throws IOException {
    return new ContinuousAggregateEntry(
        oid,
        in.readInt(),
        in.readInt(),
        in.readInt(),
        in.readInt(),
        in.readInt(),
        new BucketFunction(
            requiredString(in),
            requiredString(in),
            readString(in),
            readString(in),
            readString(in),
            in.readBoolean()),
        in.readBoolean());
  }

  private static void writeTable(TableEntry table, DataOutputStream out) throws IOException {
    out.writeInt(table.ownerOid());
    out.writeLong(table.storageId());
    out.writeInt(table.version());
    writeColumns(table.columns(), out);
    out.writeInt(table.lastColumnNumber());
    writeChecks(table.checks(), out);
    TableEntry.Hypertable hypertable = table.hypertable();
    out.writeBoolean(hypertable != null);
    if (hypertable != null) {
      HypertableCodec.write(hypertable, out);
    }
    out.writeBoolean(table.keepsWriters());
  }

  static void writeChecks(List<TableEntry.CheckEntry> checks, DataOutputStream out)
      throws IOException {
    out.writeInt(checks.size());
    for (TableEntry.CheckEntry check : checks) {
      out.writeInt(check.oid());
      writeString(check.name(), out);
      writeString(check.conditionSql(), out);
      out.writeBoolean(check.isValidated());
      out.writeBoolean(check.isInheritable());
    }
  }

  static List<TableEntry.CheckEntry> readChecks(int format, DataInputStream in) throws IOException {
    int count = in.readInt();
    var checks = new ArrayList<TableEntry.CheckEntry>();
    for (int i = 0; i < count; i++) {
      checks.add(
          new TableEntry.CheckEntry(
              in.readInt(),
              requiredString(in),
              requiredString(in),
              format < FORMAT_OF_VALIDATION || in.readBoolean(),
              format < FORMAT_OF_INHERITABILITY || in.readBoolean()));
    }
    return checks;
  }

  private static void writeSequence(SequenceEntry sequence, DataOutputStream out)
      throws IOException {
    out.writeInt(sequence.ownerOid());
    out.writeInt(sequence.type().oid());
    out.writeLong(sequence.start());
    out.writeLong(sequence.first());
    out.writeLong(sequence.increment());
    out.writeLong(sequence.min());
    out.writeLong(sequence.max());
    out.writeLong(sequence.cache());
    out.writeBoolean(sequence.isCycling());
    out.writeLong(sequence.storageId());
    out.writeInt(sequence.tableOid());
    out.writeInt(sequence.column());
    out.writeChar(sequence.identity());
  }

  private static SequenceEntry readSequence(CatalogObject object, DataInputStream in)
      throws IOException {
    return new SequenceEntry(
        object.key().oid(),
        object.namespace(),
        object.name(),
        in.readInt(),
        BuiltinTypes.byOid(in.readInt()),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readBoolean(),
        in.readLong(),
        in.readInt(),
        in.readInt(),
        in.readChar());
  }

  private static void writeColumns(List<ColumnEntry> columns, DataOutputStream out)
      throws IOException {
    out.writeInt(columns.size());
    for (ColumnEntry column : columns) {
      out.writeInt(column.number());
      writeString(column.name(), out);
      out.writeInt(column.type().oid());
      out.writeInt(column.typmod());
      out.writeBoolean(column.isNotNull());
      writeString(column.defaultSql(), out);
      writeString(column.missingText(), out);
      out.writeBoolean(column.isGenerated());
      out.writeInt(column.domainOid());
    }
  }

  private static void writeIndex(IndexEntry index, DataOutputStream out) throws IOException {
    out.writeInt(index.tableOid());
    out.writeInt(index.keys().size());
    for (IndexEntry.Key key : index.keys()) {
      out.writeInt(key.column());
      writeString(key.expressionSql(), out);
      out.writeBoolean(key.isDescending());
      out.writeBoolean(key.nullsFirst());
      SqlType type = key.type();
      out.writeInt(type == null ? 0 : type.oid());
      writeString(key.operatorClass(), out);
      out.writeInt(key.storedAs());
      writeString(key.collation(), out);
    }
    out.writeBoolean(index.isUnique());
    out.writeBoolean(index.isPrimary());
    out.writeInt(index.constraintOid());
    writeString(index.method(), out);
    writeNumbers(index.included(), out);
    writeString(index.predicateSql(), out);
    out.writeBoolean(index.nullsNotDistinct());
    RowExclusion exclusion = index.exclusion();
    out.writeBoolean(exclusion != null);
    if (exclusion != null) {
      for (String operator : exclusion.operators()) {
        writeString(operator, out);
      }
      out.writeBoolean(exclusion.isDeferrable());
      out.writeBoolean(exclusion.isDeferred());
    }
    writeStrings(index.parameters(), out);
  }

  static void writeNumbers(List<Integer> numbers, DataOutputStream out) throws IOException {
    out.writeInt(numbers.size());
    for (int number : numbers) {
      out.writeInt(number);
    }
  }

  static List<Integer> readNumbers(DataInputStream in) throws IOException {
    int count = in.readInt();
    var numbers = new ArrayList<Integer>();
    for (int i = 0; i < count; i++) {
      numbers.add(in.readInt());
    }
    return numbers;
  }

  static void writeString(@Nullable String text, DataOutputStream out) throws IOException {
    out.writeBoolean(text != null);
    if (text != null) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }

  /**
   * The entry of a stored object.
   *
   * @param types what it may name by OID
   * @throws OrreryException {@code XX001} when the body is not one of this codec, {@code 0A000}
   *     when it is of a version that this build does not read
   */
  static CatalogEntry decode(CatalogObject object, CatalogTypes types) {
    try (var in = new DataInputStream(new ByteArrayInputStream(object.body()))) {
      int format = in.readUnsignedByte();
      if (format < FORMAT_OLDEST || format > FORMAT) {
        throw OrreryException.notSupported(
            "catalog object %d of kind %d has format version %d, this build reads %d to %d",
            object.key().oid(), object.key().kind(), format, FORMAT_OLDEST, FORMAT);
      }
      return read(object, format, types, in);
    } catch (IOException e) {
      throw corrupted(object, "unexpected end").causedBy(e);
    }
  }

  private static CatalogEntry read(
      CatalogObject object, int format, CatalogTypes types, DataInputStream in) throws IOException {
    int oid = object.key().oid();
    String name = object.name();
    int schema = object.namespace();
    int tag = in.readUnsignedByte();
    return switch (tag) {
      case SCHEMA_TAG -> new SchemaEntry(oid, name, in.readInt());
      case TABLE_TAG -> readTable(object, format, types, in);
      case INDEX_TAG -> readIndex(object, format, types, in);
      case VIEW_TAG ->
          new ViewEntry(
              oid,
              schema,
              name,
              in.readInt(),
              readColumns(format, types, in),
              requiredString(in),
              readOptions(format, in));
      case SEQUENCE_TAG -> readSequence(object, in);
      case EXTENSION_TAG ->
          new ExtensionEntry(
              oid,
              name,
              in.readInt(),
              requiredString(in),
              format >= FORMAT_OF_INSTALLATIONS ? in.readLong() : 0,
              format >= FORMAT_OF_INSTALLATIONS ? requiredString(in) : "",
              format >= FORMAT_OF_INSTALLATIONS ? requiredString(in) : "");
      case ROLE_TAG -> AuthorizationCodec.readRole(oid, name, format < FORMAT_OF_TYPES, in);
      case DATABASE_TAG ->
          new DatabaseEntry(
              oid,
              name,
              in.readInt(),
              in.readInt(),
              in.readBoolean(),
              in.readBoolean(),
              in.readInt());
      case FOREIGN_KEY_TAG -> ForeignKeyCodec.read(object, in);
      case COMMENT_TAG -> new CommentEntry(object.key().kind(), oid, readTexts(in));
      case COMPRESSED_CHUNK_TAG ->
          new CompressedChunkEntry(
              oid, in.readInt(), in.readLong(), HypertableCodec.readColumnstore(in, format));
      case MATERIALIZED_VIEW_TAG ->
          new MaterializedViewEntry(oid, requiredString(in), in.readBoolean());
      case CONTINUOUS_AGGREGATE_TAG -> readAggregate(oid, in);
      case STORAGE_SETTINGS_TAG -> readSettings(oid, format, in);
      case InheritanceCodec.TAG -> InheritanceCodec.read(oid, types, in);
      case RowSecurityCodec.TAG -> RowSecurityCodec.read(oid, in);
      case CastEntry.TAG -> CastEntry.read(oid, in);
      case OperatorEntry.TAG -> OperatorEntry.read(oid, in);
      case ROUTINE_TAG ->
          RoutineCodec.readRoutine(object, format >= FORMAT_OF_AGGREGATES, in, types);
      case TRIGGER_TAG -> RoutineCodec.readTrigger(object, in);
      case TYPE_TAG -> TypeEntryCodec.read(object, format, in);
      default -> {
        CatalogEntry entry = AuthorizationCodec.read(object, tag, in);
        if (entry == null) {
          throw corrupted(object, "tag " + tag);
        }
        yield entry;
      }
    };
  }

  private static Map<Integer, String> readTexts(DataInputStream in) throws IOException {
    int count = in.readInt();
    var texts = new TreeMap<Integer, String>();
    for (int i = 0; i < count; i++) {
      texts.put(in.readInt(), requiredString(in));
    }
    return texts;
  }

  private static StorageSettingsEntry readSettings(int oid, int format, DataInputStream in)
      throws IOException {
    return new StorageSettingsEntry(
        oid,
        readStrings(in),
        in.readChar(),
        in.readInt(),
        in.readInt(),
        ExtendedStatistics.read(format, in),
        TableAnalysis.read(format, in));
  }

  private static TableEntry readTable(
      CatalogObject object, int format, CatalogTypes types, DataInputStream in) throws IOException {
    int owner = in.readInt();
    long storageId = in.readLong();
    int version = in.readInt();
    List<ColumnEntry> columns = readColumns(format, types, in);
    int lastColumnNumber = in.readInt();
    List<TableEntry.CheckEntry> checks = readChecks(format, in);
    TableEntry.Hypertable hypertable = null;
    if (in.readBoolean()) {
      hypertable = HypertableCodec.read(format, in);
    }
    return new TableEntry(
        object.key().oid(),
        object.namespace(),
        object.name(),
        owner,
        storageId,
        version,
        columns,
        lastColumnNumber,
        checks,
        hypertable,
        format >= FORMAT_OF_WRITERS && in.readBoolean());
  }

  private static List<ColumnEntry> readColumns(int format, CatalogTypes types, DataInputStream in)
      throws IOException {
    int count = in.readInt();
    var columns = new ArrayList<ColumnEntry>();
    for (int i = 0; i < count; i++) {
      int number = in.readInt();
      String name = requiredString(in);
      SqlType type = types.byOid(in.readInt());
      int typmod = in.readInt();
      boolean isNotNull = in.readBoolean();
      String defaultSql = readString(in);
      String missingText = readString(in);
      boolean isGenerated = format >= FORMAT_OF_KEYS && in.readBoolean();
      columns.add(
          new ColumnEntry(
              number,
              name,
              type,
              typmod,
              isNotNull,
              defaultSql,
              isGenerated,
              missingText,
              format >= FORMAT_OF_TYPES ? in.readInt() : 0));
    }
    return columns;
  }

  private static List<String> readOptions(int format, DataInputStream in) throws IOException {
    if (format < FORMAT_OF_VIEW_OPTIONS) {
      return ViewEntry.optionsOf(
          format >= FORMAT_OF_INSTALLATIONS ? in.readChar() : ViewEntry.UNCHECKED);
    }
    return readStrings(in);
  }

  static void writeStrings(List<String> texts, DataOutputStream out) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      writeString(text, out);
    }
  }

  static List<String> readStrings(DataInputStream in) throws IOException {
    var texts = new ArrayList<String>();
    for (int left = in.readInt(); left > 0; left--) {
      texts.add(requiredString(in));
    }
    return texts;
  }

  private static IndexEntry readIndex(
      CatalogObject object, int format, CatalogTypes types, DataInputStream in) throws IOException {
    boolean isOld = format < FORMAT_OF_KEYS;
    int table = in.readInt();
    int count = in.readInt();
    var keys = new ArrayList<IndexEntry.Key>();
    for (int i = 0; i < count; i++) {
      int column = in.readInt();
      String expression = readString(in);
      boolean isDescending = in.readBoolean();
      boolean nullsFirst = in.readBoolean();
      int type = isOld ? 0 : in.readInt();
      keys.add(
          new IndexEntry.Key(
              column,
              expression,
              type == 0 ? null : types.byOid(type),
              isOld ? null : readString(in),
              isDescending,
              nullsFirst,
              isOld ? 0 : in.readInt(),
              format >= FORMAT_OF_INSTALLATIONS ? readString(in) : null));
    }
    boolean isUnique = in.readBoolean();
    boolean isPrimary = in.readBoolean();
    int constraint = in.readInt();
    return new IndexEntry(
        object.key().oid(),
        object.namespace(),
        object.name(),
        table,
        isOld ? IndexEntry.BTREE : requiredString(in),
        keys,
        isOld ? List.of() : readNumbers(in),
        isOld ? null : readString(in),
        isUnique,
        !isOld && in.readBoolean(),
        isPrimary,
        constraint,
        format >= FORMAT_OF_INSTALLATIONS && in.readBoolean() ? readExclusion(count, in) : null,
        format >= FORMAT_OF_PARAMETERS ? readStrings(in) : List.of());
  }

  private static RowExclusion readExclusion(int keys, DataInputStream in) throws IOException {
    var operators = new ArrayList<String>();
    for (int i = 0; i < keys; i++) {
      operators.add(requiredString(in));
    }
    return new RowExclusion(operators, in.readBoolean(), in.readBoolean());
  }

  static String requiredString(DataInputStream in) throws IOException {
    String text = readString(in);
    if (text == null) {
      throw new IOException("null where a string must be");
    }
    return text;
  }

  static @Nullable String readString(DataInputStream in) throws IOException {
    if (!in.readBoolean()) {
      return null;
    }
    byte[] bytes = in.readNBytes(in.readInt());
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static OrreryException corrupted(CatalogObject object, String what) {
    return OrreryException.of(
        SqlState.DATA_CORRUPTED,
        "catalog object %d of kind %d cannot be read: %s",
        object.key().oid(),
        object.key().kind(),
        what);
  }
}
