package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.ast.Constraint.Kind;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.SequenceOptions;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.TypeReference;
import org.orrery.sql.session.StatementPlanner.WrittenExpressions;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.table.NewColumns;

/** The columns and constraints of a CREATE TABLE or ADD COLUMN as they are read. */
final class TableDefinition {

  /**
   * A PRIMARY KEY, UNIQUE or EXCLUDE constraint.
   *
   * @param name null when it is to be chosen
   * @param included columns of INCLUDE
   * @param usingIndex an existing index that the constraint takes over; null for a new one
   * @param excluding what EXCLUDE says; null for keys
   * @param parameters what the index's storage is told
   */
  record Key(
      @Nullable String name,
      boolean isPrimary,
      boolean nullsNotDistinct,
      List<String> columns,
      List<String> included,
      @Nullable String usingIndex,
      Kind.@Nullable Exclusion excluding,
      boolean isDeferrable,
      boolean isDeferred,
      List<Option> parameters,
      @Nullable String tablespace,
      int position) {

    private boolean isLike(Key other) {
      return excluding == null
          && other.excluding == null
          && columns.equals(other.columns)
          && included.equals(other.included)
          && nullsNotDistinct == other.nullsNotDistinct
          && isDeferrable == other.isDeferrable
          && isDeferred == other.isDeferred;
    }

    private Key named(@Nullable String newName) {
      return new Key(
          newName,
          isPrimary,
          nullsNotDistinct,
          columns,
          included,
          usingIndex,
          excluding,
          isDeferrable,
          isDeferred,
          parameters,
          tablespace,
          position);
    }

    /** An index of the constraint, checked when the constraint says. */
    IndexEntry timed(IndexEntry index) {
      return isDeferrable
          ? index.withExclusion(RowExclusion.ofKey(index.keys().size(), isDeferred))
          : index;
    }
  }

  /** A FOREIGN KEY constraint of some columns. */
  record Reference(Constraint constraint, Kind.ForeignKey kind, List<String> columns) {}

  /** A sequence of a column, of the type of the column; its name is chosen when it is made. */
  record Sequence(SequenceEntry entry, String column, @Nullable Boolean isLogged) {}

  private final SessionAccess session;
  private final int schemaOid;
  private final String tableName;
  private final List<ColumnEntry> columns = new ArrayList<>();
  private final List<Constraint> checks = new ArrayList<>();
  private final List<Key> keys = new ArrayList<>();
  private final List<Reference> references = new ArrayList<>();
  private final Map<String, Expression> writtenDefaults = new HashMap<>();
  private final List<Sequence> sequences = new ArrayList<>();
  private final List<TableLike> likes = new ArrayList<>();
  private final Map<String, RelationStorageEntry.Column> storage = new LinkedHashMap<>();

  private boolean isTyped;

  TableDefinition(SessionAccess session, int schemaOid, String tableName) {
    this.session = session;
    this.schemaOid = schemaOid;
    this.tableName = tableName;
  }

  List<ColumnEntry> columns() {
    return columns;
  }

  /** The sequences of serial and identity columns, owned by no table yet. */
  List<Sequence> sequences() {
    return sequences;
  }

  List<Constraint> checks() {
    return checks;
  }

  List<Key> keys() {
    return keys;
  }

  List<Reference> references() {
    return references;
  }

  /** The expressions of the statement. */
  WrittenExpressions written() {
    return new WrittenExpressions(writtenDefaults, Map.of());
  }

  void add(TableElement element) {
    switch (element) {
      case TableElement.ColumnDefinition column -> add(column, columns.size() + 1);
      case TableElement.TableConstraint(Constraint constraint, int _) -> add(constraint, null);
      case TableElement.LikeTable like -> {
        var source = new TableLike(session, this, like);
        source.copy();
        likes.add(source);
      }
    }
  }

  /** The LIKE clauses, which complete the table once it is there. */
  List<TableLike> likes() {
    return likes;
  }

  /** Whether a column is declared as an identity. */
  boolean isIdentity(String column) {
    return sequences.stream()
        .anyMatch(each -> each.column().equals(column) && each.entry().isIdentity());
  }

  /** Notes how PostgreSQL would store a column, unless that was said already. */
  void store(String column, String mode, String compression) {
    if (!mode.isEmpty() || !compression.isEmpty()) {
      storage.putIfAbsent(column, RelationStorageEntry.Column.PLAIN.stored(mode, compression));
    }
  }

  /** Keeps these notes with the table that has the columns now. */
  void store(TableEntry table) {
    storage.forEach(
        (name, said) ->
            new ColumnStorage(session)
                .change(table, ColumnCommands.column(table, name), _ -> said));
  }

  /** Adds a column of another table, with an identity copied from another column, or with none. */
  void copy(ColumnEntry column, @Nullable SequenceEntry identity) {
    checkNew(column.name());
    TypeFinder.use(session, declared(session.catalog(), column));
    if (identity != null) {
      addSequence(
          column.name(), identity.type(), SequenceCommands.options(identity), identity.identity());
    }
    columns.add(column.withNumber(columns.size() + 1));
  }

  /**
   * Adds a key; PostgreSQL makes one index for keys that say the same, and the primary key's first.
   */
  private void add(Key key) {
    if (key.isPrimary() && Each.any(keys, Key::isPrimary)) {
      throw KeyConstraints.secondPrimaryKey(tableName).at(key.position());
    }
    for (int i = 0; i < keys.size(); i++) {
      Key there = keys.get(i);
      if (there.isLike(key)) {
        keys.remove(i);
        Key first = key.isPrimary() ? key : there;
        Key second = key.isPrimary() ? there : key;
        keys.add(
            first.isPrimary() ? 0 : i, first.name() == null ? first.named(second.name()) : first);
        return;
      }
    }
    keys.add(key.isPrimary() ? 0 : keys.size(), key);
  }

  /** The type that a column was declared with, which may be a domain. */
  static SqlType declared(Catalog catalog, ColumnEntry column) {
    SqlType declared = catalog.type(column.declaredOid());
    return declared == null ? column.type() : declared;
  }

  private void checkNew(String name) {
    NewColumns.checkName(name);
    NewColumns.checkCount(columns.size() + 1);
    for (ColumnEntry column : columns) {
      if (column.name().equals(name)) {
        throw ColumnErrors.repeated(name);
      }
    }
  }

  /** The type of a column as it is written. */
  private TypeReference type(String column, TypeName name) {
    if (name.setOf()) {
      throw Alteration.invalid("column \"" + column + "\" cannot be declared SETOF");
    }
    SqlType serial = serial(name);
    if (serial != null && !name.arrayBounds().isEmpty()) {
      throw OrreryException.notSupported("array of serial is not implemented").at(name.position());
    }
    if (serial != null && !name.modifiers().isEmpty()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "type modifier is not allowed for type \"%s\"",
              TypeNames.format(serial, Typmods.NONE))
          .at(name.position());
    }
    TypeReference type =
        serial == null
            ? session.planner().type(name, session.planning())
            : new TypeReference(serial, Typmods.NONE);
    NewColumns.checkType(column, type.type());

    TypeFinder.use(session, type.type());
    return type;
  }

  /** Adds a column under an attribute number; one without a type has the type unknown. */
  ColumnEntry add(TableElement.ColumnDefinition definition, int number) {
    TypeName typeName = definition.type();
    SqlType serial = typeName == null ? null : serial(typeName);
    TypeReference type =
        typeName == null
            ? new TypeReference(BuiltinTypes.UNKNOWN, Typmods.NONE)
            : type(definition.name(), typeName);
    checkNew(definition.name());
    if (definition.compression() != null) {
      store(
          definition.name(), "", ColumnStorage.compression(type.type(), definition.compression()));
    }
    boolean isNotNull = serial != null;
    boolean isGenerated = false;
    checkClauses(definition, serial != null);
    String defaultSql = serial == null ? null : serialDefault(definition.name(), serial);
    for (Constraint constraint : definition.constraints()) {
      switch (constraint.kind()) {
        case Kind.NotNull _ -> isNotNull = true;
        case Kind.Default(Expression expression) -> {
          defaultSql = Deparser.expression(expression);
          writtenDefaults.put(definition.name(), expression);
        }
        case Kind.Generated(Expression expression) -> {
          isGenerated = true;
          defaultSql = Deparser.expression(expression);
          writtenDefaults.put(definition.name(), expression);
        }
        case Kind.Identity(boolean isAlways, SequenceOptions options) -> {
          isNotNull = true;
          addSequence(definition.name(), type.type(), options, isAlways ? 'a' : 'd');
        }
        default -> add(constraint, definition.name());
      }
    }
    var column =
        new ColumnEntry(
                number,
                definition.name(),
                type.type(),
                type.typmod(),
                isNotNull,
                defaultSql,
                isGenerated,
                null)
            .withDimensions(typeName == null ? 0 : typeName.arrayBounds().size())
            .withCollation(
                typeName == null
                    ? 0
                    : ColumnCollations.declared(
                        session.catalog(),
                        session.searchPath(),
                        type.type(),
                        definition.collation()));
    columns.add(column);
    return column;
  }

  /** Refuses clauses of a column that contradict each other. */
  private void checkClauses(TableElement.ColumnDefinition definition, boolean isSerial) {
    var clauses = new ArrayList<>(definition.constraints());
    if (isSerial) {
      int nowhere = OrreryException.NO_POSITION;
      for (Kind kind :
          List.of(new Kind.Default(new Expression.NullLiteral(nowhere)), new Kind.NotNull())) {
        clauses.add(new Constraint(null, kind, null, false, false, nowhere));
      }
    }
    Set<String> seen = new HashSet<>();
    for (Constraint clause : clauses) {
      String mistake =
          switch (clause.kind()) {
            case Kind.Default _ -> seen.add("default") ? null : "multiple default values specified";
            case Kind.Identity _ ->
                seen.add("identity") ? null : "multiple identity specifications";
            case Kind.Generated _ ->
                seen.add("generation expression") ? null : "multiple generation clauses specified";
            default -> null;
          };
      if (clause.kind() instanceof Kind.Null) {
        seen.add("NULL");
      } else if (clause.kind() instanceof Kind.NotNull || clause.kind() instanceof Kind.Identity) {
        seen.add("NOT NULL");
      }
      List<String> origins =
          Stream.of("default", "identity", "generation expression").filter(seen::contains).toList();
      if (seen.contains("NULL") && seen.contains("NOT NULL")) {
        mistake = "conflicting NULL/NOT NULL declarations";
      } else if (origins.size() > 1) {
        mistake = "both " + String.join(" and ", origins) + " specified";
      }
      if (mistake != null) {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR,
                "%s for column \"%s\" of table \"%s\"",
                mistake,
                definition.name(),
                tableName)
            .at(clause.position());
      }
      if (definition.type() == null
          && (clause.kind() instanceof Kind.Identity || clause.kind() instanceof Kind.Generated)) {
        throw OrreryException.notSupported(
            "%s columns are not supported on %s",
            clause.kind() instanceof Kind.Identity ? "identity" : "generated",
            isTyped ? "typed tables" : "partitions");
      }
    }
  }

  /** Says that the table has the columns of a composite type. */
  void setTyped() {
    isTyped = true;
  }

  /** The type of a serial column; null for others. */
  private static @Nullable SqlType serial(TypeName type) {
    return switch (type.names().size() == 1 ? type.name() : "") {
      case "serial", "serial4" -> BuiltinTypes.INT4;
      case "bigserial", "serial8" -> BuiltinTypes.INT8;
      case "smallserial", "serial2" -> BuiltinTypes.INT2;
      default -> null;
    };
  }

  /** The default of a serial column, which names its sequence by OID. */
  private String serialDefault(String column, SqlType type) {
    SequenceEntry sequence =
        addSequence(column, type, SequenceOptions.NONE, SequenceEntry.NO_IDENTITY);
    return "nextval('" + Integer.toUnsignedString(sequence.oid()) + "'::regclass)";
  }

  private SequenceEntry addSequence(
      String column, SqlType type, SequenceOptions options, char identity) {
    Set<String> taken =
        sequences.stream().map(each -> each.entry().name()).collect(Collectors.toSet());
    SequenceEntry entry =
        new SequenceCommands(session)
            .ofColumn(
                schemaOid,
                SequenceCommands.name(
                    tableName,
                    column,
                    candidate ->
                        taken.contains(candidate)
                            || Names.isTaken(session.catalog(), schemaOid, candidate)),
                type,
                options,
                identity);
    sequences.add(new Sequence(entry, column, options.isLogged()));
    return entry;
  }

  /**
   * Adds a constraint.
   *
   * @param column the column it is written at; null for a table constraint
   */
  void add(Constraint constraint, @Nullable String column) {
    boolean isDeferrable = Boolean.TRUE.equals(constraint.deferrable());
    switch (constraint.kind()) {
      case Kind.Check _ -> addCheck(constraint);
      case Kind.PrimaryKey(var key) -> addKey(constraint, true, false, key, column);
      case Kind.Unique(boolean nullsNotDistinct, var key) ->
          addKey(constraint, false, nullsNotDistinct, key, column);
      case Kind.Exclusion excluding ->
          keys.add(
              new Key(
                  constraint.name(),
                  false,
                  false,
                  List.of(),
                  excluding.key().include(),
                  null,
                  excluding,
                  isDeferrable,
                  constraint.initiallyDeferred(),
                  excluding.key().options(),
                  excluding.key().tablespace(),
                  constraint.position()));
      case Kind.ForeignKey reference ->
          references.add(
              new Reference(
                  constraint, reference, column == null ? reference.columns() : List.of(column)));
      default -> {
        // NULL says nothing; NOT NULL and DEFAULT are the column's.
      }
    }
  }

  private void addCheck(Constraint check) {
    String name = check.name();
    if (name != null && checks.stream().anyMatch(each -> name.equals(each.name()))) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT, "check constraint \"%s\" already exists", name);
    }
    checks.add(check);
  }

  private void addKey(
      Constraint constraint,
      boolean isPrimary,
      boolean nullsNotDistinct,
      Constraint.KeyDefinition key,
      @Nullable String column) {

    List<String> names = column == null ? key.columns() : List.of(column);
    add(
        new Key(
            constraint.name(),
            isPrimary,
            nullsNotDistinct,
            names,
            key.include(),
            key.usingIndex(),
            null,
            Boolean.TRUE.equals(constraint.deferrable()),
            constraint.initiallyDeferred(),
            key.options(),
            key.tablespace(),
            constraint.position()));
  }
}
