package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TableTarget.Check.Domain;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.routine.RoutineFunctions;

/** The rules of domains: NOT NULL and conditions over {@code VALUE}. */
public final class DomainRules {

  private static final String VALUE = "value";
  private static final Set<String> FILLERS =
      Set.of(
          "json_populate_record",
          "json_populate_recordset",
          "jsonb_populate_record",
          "jsonb_populate_recordset",
          "populate_record");

  private DomainRules() {}

  /**
   * The rules for the columns of a table that are of domains, over a row of the table.
   *
   * @param isChanged whether an update may change the column at a place; a value that it leaves
   *     alone may break a rule that is NOT VALID
   */
  public static List<TableTarget.Check> ofColumns(
      Analysis analysis, TableEntry table, IntPredicate isChanged) {
    var rules = new ArrayList<TableTarget.Check>();
    for (int i = 0; i < table.columns().size(); i++) {
      SqlType declared = analysis.catalog.type(table.columns().get(i).declaredOid());
      var own = new ArrayList<TableTarget.Check>();
      if (declared != null) {
        addRules(analysis, declared, declared, i, own);
      }
      for (TableTarget.Check rule : own) {
        rules.add(isChanged.test(i) ? rule : rule.forInserted());
      }
    }
    return rules;
  }

  /** What an argument is converted to. Routines with a body check their domains themselves. */
  public static SqlType ofArgument(
      Analysis analysis, FunctionDef function, int index, SqlType type) {
    RoutineEntry routine = analysis.catalog.routine(function.oid());
    boolean hasNoBody =
        routine != null
            && routine.language().equals(RoutineEntry.INTERNAL)
            && !function.isVariadic();
    return hasNoBody && routine != null && routine.inputTypes().get(index).isConstrained()
        ? routine.inputTypes().get(index)
        : type;
  }

  /** The type of a call's result as users know it, which may be a domain. */
  public static SqlType ofResult(
      Analysis analysis, FunctionDef function, List<SqlType> inputs, List<Bound> arguments) {
    RoutineEntry routine = analysis.catalog.routine(function.oid());
    SqlType result = routine == null ? function.returnType() : routine.returnType();
    SqlType domain = routine == null ? sharedDomain(inputs, arguments) : null;
    if (domain == null) {
      return result;
    }
    return switch (PolymorphicTypes.form(result)) {
      // A single value may be a NULL that the domain forbids, and that could then not be stored.
      case ELEMENT, NONARRAY -> function.returnsSet() || fillsRows(function) ? domain : result;
      case ARRAY -> Objects.requireNonNullElse(domain.array(), result);
      case null, default -> result;
    };
  }

  /** The domain that all polymorphic arguments have, themselves or as their elements; or null. */
  public static @Nullable SqlType sharedDomain(
      List<SqlType> inputs, List<? extends @Nullable Bound> arguments) {
    SqlType shared = null;
    for (int i = 0; i < Math.min(inputs.size(), arguments.size()); i++) {
      PolymorphicTypes.Form form = PolymorphicTypes.form(inputs.get(i));
      if (form == null) {
        continue;
      }
      Bound argument = arguments.get(i);
      SqlType declared = argument == null ? BuiltinTypes.UNKNOWN : argument.declared();
      SqlType own =
          switch (form) {
            case ELEMENT, NONARRAY -> declared;
            case ARRAY -> declared.underlying().element();
            case ENUM, RANGE, MULTIRANGE -> null;
          };
      if (own == null
          || own.variety() != SqlType.Variety.DOMAIN
          || (shared != null && shared != own)) {
        return null;
      }
      shared = own;
    }
    return shared;
  }

  /**
   * Whether a function fills the row that it is given from a JSON or hstore value. It knows nothing
   * of domains, so its result is yet to be checked.
   */
  public static boolean fillsRows(FunctionDef function) {
    return FILLERS.contains(function.name()) && RoutineFunctions.routineOf(function) == null;
  }

  /** The type that a field was declared with, which may be a domain. */
  static SqlType declared(Analysis analysis, SqlType.Attribute field) {
    SqlType domain = field.hasDomain() ? analysis.catalog.type(field.declaredOid()) : null;
    return domain == null ? field.type() : domain;
  }

  /** A value that is to keep the rules of a domain, or of the domains that its parts have. */
  public static Bound.Value constrained(Analysis analysis, Bound.Value value, SqlType domain) {
    var rules = new ArrayList<TableTarget.Check>();
    addRules(analysis, domain, domain, 0, rules);
    return rules.isEmpty()
        ? value
        : new Bound.Value(
            analysis.form(
                new PgForm.Constrained(domain.oid(), rules), value.type(), List.of(value.rex())),
            value.type(),
            value.typmod(),
            value.position());
  }

  private static Domain domain(Analysis analysis, int oid) {
    TypeEntry type = analysis.catalog.definedType(oid);
    SqlType shown = analysis.catalog.type(oid);
    SchemaEntry schema = type == null ? null : analysis.catalog.schema(type.schemaOid());
    if (type == null || shown == null || schema == null) {
      throw Invariant.broken("no domain of OID " + oid);
    }
    return new Domain(schema.name(), type.name(), TypeNames.format(shown, -1));
  }

  /** Adds the rules of the domains below a domain first, then its own; errors name the first. */
  private static void addRules(
      Analysis analysis,
      SqlType outermost,
      SqlType declared,
      int column,
      List<TableTarget.Check> to) {
    if (!declared.isDefined()) {
      return;
    }
    TypeEntry type = analysis.catalog.definedType(declared.oid());
    if (declared.isArray() && declared.variety() != SqlType.Variety.DOMAIN) {
      addRulesOfParts(
          analysis, declared, 0, Objects.requireNonNull(declared.element()), column, to);
      return;
    }
    SqlType subtype = declared.subtype();
    if (subtype != null) {
      SqlType bound =
          declared.variety() == SqlType.Variety.MULTIRANGE
              ? Objects.requireNonNull(subtype.subtype())
              : subtype;
      addRulesOfParts(analysis, declared, 0, bound, column, to);
    }
    for (int i = 0; i < declared.attributes().size(); i++) {
      addRulesOfParts(
          analysis, declared, i, declared(analysis, declared.attributes().get(i)), column, to);
    }
    if (type == null || !(type.definition() instanceof TypeEntry.Domain domain)) {
      return;
    }
    addRules(
        analysis,
        outermost,
        Objects.requireNonNull(analysis.catalog.type(domain.overOid())),
        column,
        to);
    Domain named = domain(analysis, outermost.oid());
    SqlType base = declared.base();
    RexNode value = analysis.rex.makeInputRef(analysis.relType(base), column);
    if (domain.isNotNull()) {
      RexNode isNotNull =
          analysis.rex.makeCall(org.apache.calcite.sql.fun.SqlStdOperatorTable.IS_NOT_NULL, value);
      to.add(new TableTarget.Check(null, lower(analysis, isNotNull), named));
    }
    for (TableEntry.CheckEntry check :
        domain.checks().stream()
            .sorted(Comparator.comparing(TableEntry.CheckEntry::name))
            .toList()) {
      RexNode condition =
          OrreryException.withoutPosition(
              () ->
                  analysis.coercion.condition(
                      CatalogExpressions.bind(
                          scope(analysis, value, base), Clause.CHECK, check.conditionSql()),
                      "CHECK"));
      to.add(new TableTarget.Check(check.name(), lower(analysis, condition), named));
    }
  }

  private static void addRulesOfParts(
      Analysis analysis,
      SqlType declared,
      int field,
      SqlType part,
      int column,
      List<TableTarget.Check> to) {
    var rules = new ArrayList<TableTarget.Check>();
    addRules(analysis, part, part, 0, rules);
    SqlType base = declared.base();
    RexNode array = analysis.rex.makeInputRef(analysis.relType(base), column);
    for (TableTarget.Check rule : rules) {
      RexNode holds =
          analysis.call(
              EveryElement.function(base, field, rule.condition()),
              BuiltinTypes.BOOL,
              List.of(array));
      to.add(new TableTarget.Check(rule.name(), lower(analysis, holds), rule.domain()));
    }
  }

  private static Expr lower(Analysis analysis, RexNode condition) {
    return RowExpressions.lower(List.of(condition), analysis.rex, analysis.catalog).getFirst();
  }

  private static Scope scope(Analysis analysis, RexNode value, SqlType type) {
    Scope scope = Scope.inside(analysis, null);
    var column = new Namespace.Column(VALUE, value, type, -1, 0, 0);
    var item = new Namespace.Item(null, null, null, List.of(column), false, true);
    scope.setItems(List.of(item), analysis.relType(BuiltinTypes.RECORD));
    return scope;
  }

  /**
   * What a column holds when nothing is written: its DEFAULT, or its domain's DEFAULT; null for
   * NULL.
   */
  public static @Nullable String defaultOf(Catalog catalog, ColumnEntry column) {
    String sql = column.defaultSql();
    for (int oid = column.declaredOid(); sql == null; ) {
      TypeEntry type = catalog.definedType(oid);
      if (type != null && type.oid() != oid) {
        return null;
      }
      if (type != null
          && type.definition() instanceof TypeEntry.Base base
          && base.defaultText() != null) {
        return Deparser.literal(base.defaultText());
      }
      if (type == null || !(type.definition() instanceof TypeEntry.Domain domain)) {
        return null;
      }
      sql = domain.defaultSql();
      oid = domain.overOid();
    }
    return sql;
  }
}
