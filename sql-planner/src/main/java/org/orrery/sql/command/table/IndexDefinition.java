package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.OperatorGroupEntry;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.command.object.StorageParameters;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.DdlStatement.CreateIndex;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.pgcatalog.text.OperatorText;
import org.orrery.sql.session.PlanningAccess;
import org.orrery.sql.session.StatementPlanner.IndexExpression;
import org.orrery.sql.table.NewColumns;

/**
 * What a CREATE INDEX says, as it is read. The access method and operator classes are checked and
 * kept as PostgreSQL's would be; storage looks rows up by a structure of its own whatever they are.
 */
final class IndexDefinition {

  /** Columns of an index, as in PostgreSQL. */
  private static final int COLUMNS_MAX = 32;

  static final OperatorClasses CLASSES = new OperatorClasses();

  /** The operators beside equality by which GiST and SP-GiST find rows that exclude each other. */
  private static final Set<String> SYMMETRIC = Set.of("&&", "<>", "-|-", "~=");

  private static final Set<String> MULTICOLUMN = Set.of("btree", "gist", "gin", "brin", "bloom");
  private static final Set<String> INCLUDING = Set.of("btree", "gist", "spgist");

  private final PlanningAccess session;
  private final CreateIndex create;
  private final TableEntry table;
  private final String method;

  /** The built-in method whose abilities {@link #method} has. */
  private final String builtIn;

  IndexDefinition(PlanningAccess session, CreateIndex create, TableEntry table) {
    this.session = session;
    this.create = create;
    this.table = table;
    String given = create.method();
    // R-trees became GiST indexes, whose name old dumps do not know.
    this.method = given == null ? IndexEntry.BTREE : given.equals("rtree") ? "gist" : given;
    if ("rtree".equals(given)) {
      session.notice(
          Notice.notice("substituting access method \"gist\" for obsolete method \"rtree\""));
    }

    this.builtIn = AccessMethodEntry.builtInOf(session.catalog(), method);
    checkSupported();
  }

  String method() {
    return method;
  }

  private void checkSupported() {
    if (create.elements().size() + create.include().size() > COLUMNS_MAX) {
      throw OrreryException.of(
          SqlState.TOO_MANY_COLUMNS, "cannot use more than %d columns in an index", COLUMNS_MAX);
    }

    String missing = null;
    if (create.unique() && !method.equals(IndexEntry.BTREE)) {
      missing = "unique indexes";
    } else if (!create.include().isEmpty() && !INCLUDING.contains(builtIn)) {
      missing = "included columns";
    } else if (create.elements().size() > 1 && !MULTICOLUMN.contains(builtIn)) {
      missing = "multicolumn indexes";
    }
    if (missing != null) {
      throw unsupported(missing);
    }
  }

  private OrreryException unsupported(String what) {
    return OrreryException.notSupported("access method \"%s\" does not support %s", method, what);
  }

  /** The keys, in order. */
  List<IndexEntry.Key> keys() {
    var keys = new ArrayList<IndexEntry.Key>();
    for (IndexElement element : create.elements()) {
      keys.add(key(KeySpellings.plain(table, element)));
    }
    return keys;
  }

  private IndexEntry.Key key(IndexElement element) {
    String name = columnName(element);
    if (element.column() == null
        && table.name().equals(name)
        && table.column(table.name()) == null) {
      name = null; // The table's whole row.
    }
    Expression expression = element.expression();
    int number = 0;
    String sql = null;
    SqlType type;
    if (name == null && expression != null) {
      IndexExpression typed =
          session.planner().indexExpression(table, expression, false, session.planning());
      sql = typed.sql();
      type = typed.type();
      NewColumns.checkType(IndexColumns.nameOf(sql), type);
    } else {
      ColumnEntry column = column(name == null ? "" : name);
      number = column.number();
      type = column.type();
    }
    QualifiedName named = element.operatorClass();
    int classOid = usersClass(named, type);
    String operatorClass = classOid == 0 ? operatorClass(named, type) : null;

    List<String> options =
        named == null || element.operatorClassOptions().isEmpty()
            ? List.of()
            : StorageParameters.set(
                List.of(),
                element.operatorClassOptions(),
                StorageParameters.ofClass(method, named.name()));
    int ownClass = operatorClass == null ? 0 : CLASSES.find(method, operatorClass, type);
    if (options.isEmpty() && ownClass == CLASSES.find(method, null, type)) {
      operatorClass = null; // The type's own class gives way to another when the type changes.
    } else if (AvailableExtension.ofBuiltIn(ownClass) != null) {
      classOid = ownClass;
    }
    boolean isOrdered = builtIn.equals(IndexEntry.BTREE);
    if (!isOrdered && element.direction() != SortItem.Direction.DEFAULT) {
      throw unsupported("ASC/DESC options");
    }
    if (!isOrdered && element.nulls() != SortItem.Nulls.DEFAULT) {
      throw unsupported("NULLS FIRST/LAST options");
    }
    boolean isDescending = element.direction() == SortItem.Direction.DESC;
    boolean nullsFirst =
        element.nulls() == SortItem.Nulls.FIRST
            || (element.nulls() == SortItem.Nulls.DEFAULT && isDescending);
    return new IndexEntry.Key(
        number,
        sql,
        sql == null ? null : type,
        operatorClass,
        isDescending,
        nullsFirst,
        0,
        collation(element),
        false,
        false,
        false,
        false,
        0,
        classOid,
        options);
  }

  /** The collation of an element; null when it names none. */
  private @Nullable String collation(IndexElement element) {
    QualifiedName given = element.collation();
    if (given == null) {
      return null;
    }
    Expression value = element.expression();
    if (value == null) {
      value =
          new Expression.ColumnRef(
              List.of(String.valueOf(element.column())), false, element.position());
    }
    try {
      // Refuses what COLLATE refuses in expressions.
      IndexExpression _ =
          session
              .planner()
              .indexExpression(
                  table,
                  new Expression.Collate(value, given.parts(), given.position()),
                  false,
                  session.planning());
    } catch (OrreryException e) {
      throw e.at(OrreryException.NO_POSITION);
    }
    return TextObjects.COLLATIONS
        .storedName(
            TextObjects.COLLATIONS.require(session.catalog(), session.searchPath(), given.parts()))
        .getFirst();
  }

  /** The column that an element is, also in parentheses; null for an expression. */
  static @Nullable String columnName(IndexElement element) {
    return element.expression() instanceof Expression.ColumnRef reference
            && !reference.star()
            && reference.names().size() == 1
        ? reference.names().getFirst()
        : element.column();
  }

  private ColumnEntry column(String name) {
    ColumnEntry column = table.column(name);
    if (column == null && NewColumns.SYSTEM_COLUMNS.contains(name)) {
      throw OrreryException.notSupported("index creation on system columns is not supported");
    } else if (column == null) {
      throw ColumnErrors.undefined(name);
    }
    return column;
  }

  /**
   * The OID of a user's class; 0 for other names. No lookup uses it, so it decides what is unique
   * only if it agrees with the type.
   */
  private int usersClass(@Nullable QualifiedName name, SqlType type) {
    var made =
        name == null
            ? OperatorClasses.madeDefault(session.catalog(), method, type)
            : OperatorClasses.made(session.catalog(), session.searchPath(), method, name);
    if (made == null) {
      return 0;
    }
    requireTaken(made, type);
    if (create.unique() && !OperatorClasses.hasOrderOfType(session.catalog(), made)) {
      throw OrreryException.notSupported(
          "unique indexes with a user's operator class are not supported");
    }
    return made.oid();
  }

  /** Refuses a type that a user's class is not for. */
  static void requireTaken(OperatorGroupEntry.OperatorClass made, SqlType type) {
    if (!OperatorClasses.takes(made.typeOid(), type)) {
      throw notTaken(made.name(), type);
    }
  }

  private static OrreryException notTaken(String className, SqlType type) {
    return OrreryException.of(
        SqlState.DATATYPE_MISMATCH,
        "operator class \"%s\" does not accept data type %s",
        className,
        TypeNames.format(type, Typmods.NONE));
  }

  /** Whether a class holds the same values equal as a type does. */
  private boolean isOwnEquality(String className, SqlType type) {
    return OperatorClasses.takes(CLASSES.typeOf(CLASSES.find(method, className, type)), type);
  }

  private @Nullable String operatorClass(@Nullable QualifiedName given, SqlType type) {
    requireClass(session.catalog(), method, given, type);
    if (create.unique() && given != null && !isOwnEquality(given.name(), type)) {
      throw OrreryException.notSupported(
          "unique indexes with the operator class of another type are not supported");
    }
    return given == null ? null : given.name();
  }

  /**
   * Refuses a type that an access method cannot index by a class; null stands for the type's own.
   */
  static void requireClass(
      Catalog catalog, String method, @Nullable QualifiedName given, SqlType type) {
    if (given != null) {
      requireNamed(catalog, method, given, type);
    } else if (!hasDefault(catalog, method, type)) {
      throw noClass(method, type)
          .withHint(
              "You must specify an operator class for the index or define a default operator class"
                  + " for the data type.");
    }
  }

  /** A column of a primary key or a UNIQUE constraint, which has its type's default class. */
  static IndexEntry.Key ofConstraint(Catalog catalog, ColumnEntry column) {
    var key = new IndexEntry.Key(column.number(), null, false, false);
    var made = OperatorClasses.madeForKeys(catalog, column.type());
    if (made != null) {
      return key.withClass(made.oid());
    }
    requireClass(catalog, IndexEntry.BTREE, null, column.type());
    return key;
  }

  /** A key whose values get a type: a default class gives way, and any other must take the type. */
  static IndexEntry.Key withClassFor(
      Catalog catalog, IndexEntry index, IndexEntry.Key key, SqlType type) {
    var made = catalog.find(OperatorGroupEntry.OperatorClass.class, key.classOid());
    String name = key.operatorClass();
    if (name != null) {
      var named = new QualifiedName(List.of(name), OrreryException.NO_POSITION);
      requireNamed(catalog, index.method(), named, type);
      return key;
    } else if (made != null && !made.isDefault()) {
      requireTaken(made, type);
      return key;
    }
    var usual = OperatorClasses.madeDefault(catalog, index.method(), type);
    if (usual != null
        && index.exclusion() == null
        && (!index.isUnique() || OperatorClasses.hasOrderOfType(catalog, usual))) {
      return key.withClass(usual.oid());
    }
    requireClass(catalog, index.method(), null, type);
    return made == null ? key : key.withClass(0);
  }

  /** Refuses an operator class that is not there or not for a type. */
  private static void requireNamed(
      Catalog catalog, String method, QualifiedName given, SqlType type) {
    int oid = CLASSES.oid(method, given.name());
    if (oid == 0 || !AvailableExtension.isClassUsable(catalog, oid)) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "operator class \"%s\" does not exist for access method \"%s\"",
          given.display(),
          method);
    } else if (CLASSES.find(method, given.name(), type) == 0) {
      throw notTaken(given.name(), type);
    }
  }

  /** {@code 42704} for a type without a class of its own. */
  static OrreryException noClass(String method, SqlType type) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "data type %s has no default operator class for access method \"%s\"",
        TypeNames.format(type, Typmods.NONE),
        method);
  }

  /** Whether an access method can index a type without a class being named. */
  private static boolean hasDefault(Catalog catalog, String method, SqlType type) {
    int usual = CLASSES.find(method, null, type);
    if (usual != 0) {
      return AvailableExtension.isClassUsable(catalog, usual);
    }
    AvailableExtension extension = CLASSES.extending(method, type);
    return extension != null && AvailableExtension.isCreated(catalog, extension);
  }

  /** Refuses an operator by which EXCLUDE cannot compare the values of a key. */
  void requireExcluding(IndexEntry.Key key, String symbol) {
    if (key.classOid() != 0 && key.operatorClass() == null) {
      throw OrreryException.notSupported(
          "EXCLUDE constraints with a user's operator class are not supported");
    }
    SqlType type = key.type() == null ? table.column(key.column()).type() : key.type();
    if (key.operatorClass() != null && !isOwnEquality(key.operatorClass(), type)) {
      throw OrreryException.notSupported(
          "EXCLUDE constraints with the operator class of another type are not supported");
    }
    boolean isTree = !method.equals(IndexEntry.BTREE) && !method.equals("hash");
    if (symbol.equals(RowExclusion.EQUALITY) || (isTree && SYMMETRIC.contains(symbol))) {
      return;
    }
    int taken = CLASSES.typeOf(CLASSES.find(method, key.operatorClass(), type));
    for (OperatorDef operator : session.catalog().functions().operators(symbol)) {
      if (operator.right().equals(operator.left()) && operator.right().oid() == taken) {
        String signature =
            new OperatorText(session.catalog(), session.searchPath()).signature(operator);
        throw operator.commutator() != operator.oid()
            ? OrreryException.of(
                    SqlState.WRONG_OBJECT_TYPE, "operator %s is not commutative", signature)
                .withDetail("Only commutative operators can be used in exclusion constraints.")
            : OrreryException.of(
                    SqlState.WRONG_OBJECT_TYPE,
                    "operator %s is not a member of operator family \"%s\"",
                    signature,
                    CLASSES.familyOf(CLASSES.find(method, key.operatorClass(), type)))
                .withDetail(
                    "The exclusion operator must be related to the index operator class for the"
                        + " constraint.");
      }
    }
    throw OrreryException.notSupported(
        "EXCLUDE constraints with operator %s are not supported", symbol);
  }

  /** Attribute numbers of the columns of INCLUDE. */
  List<Integer> included() {
    var numbers = new ArrayList<Integer>();
    for (IndexElement element : create.include()) {
      String name = columnName(element);
      if (name == null) {
        throw OrreryException.notSupported("expressions are not supported in included columns");
      }
      String option = null;
      if (element.collation() != null) {
        option = "a collation";
      } else if (element.operatorClass() != null) {
        option = "an operator class";
      } else if (element.direction() != SortItem.Direction.DEFAULT) {
        option = "ASC/DESC options";
      } else if (element.nulls() != SortItem.Nulls.DEFAULT) {
        option = "NULLS FIRST/LAST options";
      }
      if (option != null) {
        throw OrreryException.of(
            SqlState.INVALID_OBJECT_DEFINITION, "including column does not support %s", option);
      }
      numbers.add(column(name).number());
    }
    return numbers;
  }

  /** The condition of the rows in the index; null for all. */
  @Nullable String predicate() {
    Expression where = create.where();
    return where == null
        ? null
        : session.planner().indexExpression(table, where, true, session.planning()).sql();
  }
}
