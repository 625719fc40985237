package org.orrery.sql.command.table;

import java.math.BigInteger;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SequenceOptions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.storage.api.lock.LockMode;

/** CREATE and ALTER SEQUENCE, and the sequences of serial and identity columns. */
public final class SequenceCommands {

  private final SessionAccess session;

  public SequenceCommands(SessionAccess session) {
    this.session = session;
  }

  public String create(DdlStatement.CreateSequence create) {
    SchemaEntry schema =
        TemporaryTables.creationSchema(session, create.name(), create.persistence());
    String name = create.name().name();
    if (Names.isThere(session, schema.oid(), name, create.ifNotExists())) {
      return "CREATE SEQUENCE";
    }
    requireNoName(create.options());
    SequenceEntry sequence =
        define(schema.oid(), name, BuiltinTypes.INT8, create.options(), SequenceEntry.NO_IDENTITY);
    sequence = owned(sequence, create.options().ownedBy());
    session.apply(
        new CatalogChange(session.catalog())
            .dependOn(schema)
            .put(sequence)
            .createStorage(sequence.storageId()));
    new StorageCommands(session).setLogged(sequence, create.persistence() != Persistence.UNLOGGED);
    return "CREATE SEQUENCE";
  }

  private static void requireNoName(SequenceOptions options) {
    if (options.sequenceName() != null) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "invalid sequence option SEQUENCE NAME");
    }
    requireNoPersistence(options);
  }

  /** LOGGED and UNLOGGED are options only of a new identity. */
  static void requireNoPersistence(SequenceOptions options) {
    if (options.isLogged() != null) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR,
          "invalid sequence option %s",
          options.isLogged() ? "LOGGED" : "UNLOGGED");
    }
  }

  /**
   * Adds a new sequence for a column of an existing table to a change. It belongs to the table's
   * owner; unless {@code isLogged} tells, it is logged if its table is.
   */
  static void create(
      Catalog catalog, CatalogChange change, SequenceEntry sequence, @Nullable Boolean isLogged) {
    int owner = TableTree.table(catalog, sequence.tableOid()).ownerOid();
    change.put(sequence.withOwner(owner)).createStorage(sequence.storageId());
    if (isLogged == null
        ? RelationStorageEntry.of(catalog, sequence.tableOid()).isUnlogged()
        : !isLogged) {
      change.put(new RelationStorageEntry(sequence.oid(), true, Map.of(), 0));
    }
  }

  /**
   * A new sequence for a serial or identity column.
   *
   * @param chosen its name unless the options say another
   */
  SequenceEntry ofColumn(
      int schemaOid, String chosen, SqlType type, SequenceOptions options, char identity) {
    if (options.dataType() != null) {
      throw Option.conflict();
    }
    session.permissions().requireCreate(schemaOid);
    String name = options.sequenceName() == null ? chosen : options.sequenceName().name();
    if (Names.isTaken(session.catalog(), schemaOid, name)) {
      throw Names.duplicate(name);
    }
    return define(schemaOid, name, type, options, identity);
  }

  /** The options that make a sequence like another one. */
  static SequenceOptions options(SequenceEntry like) {
    return new SequenceOptions(
        null,
        Long.toString(like.increment()),
        Long.toString(like.min()),
        false,
        Long.toString(like.max()),
        false,
        Long.toString(like.start()),
        Long.toString(like.cache()),
        like.isCycling(),
        false,
        null,
        null,
        null,
        null);
  }

  /**
   * A new sequence that nothing owns yet.
   *
   * @param type its type unless the options say another
   */
  private SequenceEntry define(
      int schemaOid, String name, SqlType type, SequenceOptions options, char identity) {
    long oids = session.tables().catalog().allocateOids(2);
    var blank =
        new SequenceEntry(
            (int) oids,
            schemaOid,
            name,
            session.currentRole().oid(),
            type,
            0,
            0,
            1,
            0,
            0,
            1,
            false,
            oids + 1,
            0,
            0,
            identity,
            0);
    return with(blank, options, true);
  }

  /** The name of a new sequence of a column: {@code table_column_seq}. */
  static String name(String table, String column, Predicate<String> isTaken) {
    return Names.choose(table, column, "seq", isTaken);
  }

  /** A sequence with the options written; a new sequence has defaults for the others. */
  SequenceEntry with(SequenceEntry old, SequenceOptions options, boolean isNew) {
    return with(old, type(old, options), options, isNew);
  }

  /** The sequence with changed options, for a given type. */
  SequenceEntry with(SequenceEntry old, SqlType given, SequenceOptions options, boolean isNew) {
    SqlType type = checkedType(old, given);
    long increment = number(options.increment(), old.increment());
    if (increment == 0) {
      throw Errors.invalidParameter("INCREMENT must not be zero");
    }
    boolean isUp = increment > 0;
    long max = options.noMaxValue() || isNew ? (isUp ? type.integerMax() : -1) : old.max();
    long min = options.noMinValue() || isNew ? (isUp ? 1 : -type.integerMax() - 1) : old.min();
    // A limit of the old type becomes the limit of the new one, whichever way the sequence runs.
    if (!isNew && type != old.type()) {
      max = old.max() == old.type().integerMax() ? type.integerMax() : max;
      min = old.min() == -old.type().integerMax() - 1 ? -type.integerMax() - 1 : min;
    }
    max = number(options.maxValue(), max);
    min = number(options.minValue(), min);
    checkRange(type, min, max);
    long start = number(options.start(), isNew ? (isUp ? min : max) : old.start());
    checkWithin("START", start, min, max);
    long cache = number(options.cache(), old.cache());
    if (cache <= 0) {
      throw Errors.invalidParameter("CACHE (" + cache + ") must be greater than zero");
    }
    Boolean cycle = options.cycle();
    var changed =
        new SequenceEntry(
            old.oid(),
            old.schemaOid(),
            old.name(),
            old.ownerOid(),
            type,
            start,
            isNew ? start : old.first(),
            increment,
            min,
            max,
            cache,
            cycle == null ? old.isCycling() : cycle,
            old.storageId(),
            old.tableOid(),
            old.column(),
            old.identity(),
            old.revision() + 1);
    if (!options.restart()) {
      checkWithin(
          "RESTART", isNew ? start : old.state(session.tables().sequences()).lastValue(), min, max);
      return changed;
    }
    long value = number(options.restartWith(), start);
    checkWithin("RESTART", value, min, max);
    return changed.restarted(value, session.tables().catalog().allocateOids(1));
  }

  private SqlType type(SequenceEntry old, SequenceOptions options) {
    return options.dataType() == null
        ? old.type()
        : session.planner().type(options.dataType(), session.planning()).type();
  }

  private static SqlType checkedType(SequenceEntry sequence, SqlType type) {
    if (type != BuiltinTypes.INT2 && type != BuiltinTypes.INT4 && type != BuiltinTypes.INT8) {
      throw Errors.invalidParameter(
          (sequence.isIdentity() ? "identity column type" : "sequence type")
              + " must be smallint, integer, or bigint");
    }
    return type;
  }

  private static long number(@Nullable String text, long otherwise) {
    if (text == null) {
      return otherwise;
    }
    if (!text.matches("[-+]?[0-9]+")) {
      throw OrreryException.of(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type bigint: \"%s\"",
          text);
    }
    try {
      return new BigInteger(text).longValueExact();
    } catch (ArithmeticException | NumberFormatException e) {
      throw OrreryException.of(
              SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
              "value \"%s\" is out of range for type bigint",
              text)
          .causedBy(e);
    }
  }

  private static void checkRange(SqlType type, long min, long max) {
    String typeName = TypeNames.format(type, Typmods.NONE);
    if (max > type.integerMax() || max < -type.integerMax() - 1) {
      throw Errors.invalidParameter(
          "MAXVALUE (" + max + ") is out of range for sequence data type " + typeName);
    }
    if (min > type.integerMax() || min < -type.integerMax() - 1) {
      throw Errors.invalidParameter(
          "MINVALUE (" + min + ") is out of range for sequence data type " + typeName);
    }
    if (min >= max) {
      throw Errors.invalidParameter(
          "MINVALUE (" + min + ") must be less than MAXVALUE (" + max + ")");
    }
  }

  private static void checkWithin(String what, long value, long min, long max) {
    if (value < min) {
      throw Errors.invalidParameter(
          what + " value (" + value + ") cannot be less than MINVALUE (" + min + ")");
    }
    if (value > max) {
      throw Errors.invalidParameter(
          what + " value (" + value + ") cannot be greater than MAXVALUE (" + max + ")");
    }
  }

  /** The sequence owned as OWNED BY says; as it is without one. */
  private SequenceEntry owned(SequenceEntry sequence, @Nullable QualifiedName owner) {
    if (owner == null) {
      return sequence;
    }
    if (owner.parts().size() == 1) {
      if (!owner.name().equals("none")) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "invalid OWNED BY option")
            .withHint("Specify OWNED BY table.column or OWNED BY NONE.");
      }
      return sequence.ownedBy(0, 0);
    }
    var tableName =
        new QualifiedName(owner.parts().subList(0, owner.parts().size() - 1), owner.position());
    Relation relation = Names.relation(session, tableName);
    if (relation instanceof SequenceEntry) {
      throw RelationKind.SEQUENCE.refusal(
          "sequence cannot be owned by relation \"" + relation.name() + "\"");
    }
    Relation table = relation instanceof ViewEntry ? relation : Names.table(session, tableName);
    if (SecuredObject.of(session.catalog(), table).owner() != sequence.ownerOid()) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "sequence must have same owner as table it is linked to");
    }
    if (table.schemaOid() != sequence.schemaOid()) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "sequence must be in same schema as table it is linked to");
    }
    ColumnEntry column = table.column(owner.name());
    if (column == null) {
      throw ColumnErrors.undefined(owner.name(), table.name());
    }
    return sequence.ownedBy(table.oid(), column.number());
  }

  public String alter(AlterStatement.AlterSequence alter) {
    Relation relation = Names.findLocked(session, alter.name(), LockMode.SHARE_ROW_EXCLUSIVE);
    if (relation == null && alter.ifExists()) {
      session.notice(
          Notice.notice("relation \"" + alter.name().name() + "\" does not exist, skipping"));
      return "ALTER SEQUENCE";
    }
    relation = Names.relation(session, alter.name());
    if (!(relation instanceof SequenceEntry sequence)) {
      throw Names.wrongType(relation, "a sequence");
    }
    session.permissions().requireOwner(sequence);
    requireNoName(alter.options());
    QualifiedName owner = alter.options().ownedBy();
    if (owner != null && sequence.isIdentity()) {
      throw OrreryException.notSupported("cannot change ownership of identity sequence")
          .withDetail(sequence.linkDetail(session.catalog()));
    }
    var change = new CatalogChange(session.catalog());
    apply(change, sequence, owned(with(sequence, alter.options(), false), owner));
    session.apply(change);
    return "ALTER SEQUENCE";
  }

  /**
   * The sequence of an identity column of a locked table, once nobody else takes values from it;
   * null for another column.
   */
  @Nullable SequenceEntry lockedIdentity(TableEntry table, ColumnEntry column) {
    SequenceEntry sequence = session.catalog().identity(table.oid(), column.number());
    if (sequence != null) {
      session.lock(sequence, LockMode.SHARE_ROW_EXCLUSIVE);
    }
    return session.catalog().identity(table.oid(), column.number());
  }

  /** Adds a changed sequence to a change; a restarted one leaves its old position behind. */
  public static void apply(CatalogChange change, SequenceEntry before, SequenceEntry after) {
    change.put(Objects.requireNonNull(after));
    if (after.storageId() != before.storageId()) {
      change.createStorage(after.storageId()).dropStorage(before.storageId());
    }
  }
}
