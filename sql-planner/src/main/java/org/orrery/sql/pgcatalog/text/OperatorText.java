package org.orrery.sql.pgcatalog.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.function.OperatorDef;

/**
 * Operators as the types {@code regoperator} and {@code regoper} and messages name them: {@code
 * ~=(integer,integer)}, with a schema where the search path does not lead there.
 */
public final class OperatorText {

  /** Instead of the left operand's type of a prefix operator. */
  private static final String NONE = "NONE";

  private final Catalog catalog;
  private final SearchPath path;

  /** For readers with a search path. */
  public OperatorText(Catalog catalog, SearchPath path) {
    this.catalog = catalog;
    this.path = path;
  }

  /** The operator's symbol with its operands' types. */
  public String signature(OperatorDef operator) {
    SqlType left = operator.left();
    return symbol(operator)
        + "("
        + (left == null ? NONE : SqlNames.type(catalog, path, left))
        + ","
        + SqlNames.type(catalog, path, operator.right())
        + ")";
  }

  private String symbol(OperatorDef operator) {
    return isVisible(operator)
        ? operator.name()
        : SqlNames.qualifier(schemaOf(operator)) + operator.name();
  }

  /** The symbol alone where no other operator has it, as {@code regoper} shows it. */
  public String shortest(OperatorDef operator) {
    return all(operator.name()).count() > 1
        ? SqlNames.qualifier(schemaOf(operator)) + operator.name()
        : symbol(operator);
  }

  private Stream<OperatorDef> all(String symbol) {
    return Stream.concat(
        catalog.functions().operators(symbol).stream(),
        catalog.functions().usersOperators(symbol).stream());
  }

  /** Whether the search path leads to an operator. */
  public boolean isVisible(OperatorDef operator) {
    SchemaEntry schema = catalog.schema(operator.schema());
    return !operator.isUsers() || (schema != null && path.schemaOids().contains(schema.oid()));
  }

  /**
   * The operator of a symbol.
   *
   * @param schema null for one that the search path leads to
   * @param types the operands' types, null for the missing operand of a prefix operator; no list
   *     when the statement names no types
   * @return null when there is none
   * @throws OrreryException {@code 42725} when types must be said
   */
  public @Nullable OperatorDef find(
      @Nullable String schema, String symbol, @Nullable List<@Nullable SqlType> types) {
    List<OperatorDef> found = new ArrayList<>();
    all(symbol)
        .filter(each -> schema == null ? isVisible(each) : schemaOf(each).equals(schema))
        .filter(
            each ->
                types == null
                    || (each.left() == types.getFirst() && each.right() == types.getLast()))
        .forEach(found::add);
    if (found.size() > 1 && types == null) {
      throw OrreryException.of(
          SqlState.AMBIGUOUS_FUNCTION, "more than one operator named %s", symbol);
    }
    return found.isEmpty() ? null : first(found);
  }

  /** An extension's operators are where the extension is, once it is created. */
  private String schemaOf(OperatorDef operator) {
    SchemaEntry schema = AvailableExtension.schemaOfMember(catalog, operator.oid());
    return schema == null ? operator.schema() : schema.name();
  }

  /** Whether an operator is there, and not only usable before its extension is created. */
  public boolean exists(OperatorDef operator) {
    return AvailableExtension.isCreated(catalog, AvailableExtension.ofBuiltIn(operator.oid()));
  }

  private OperatorDef first(List<OperatorDef> found) {
    for (int schemaOid : path.schemaOids()) {
      for (OperatorDef each : found) {
        SchemaEntry schema = catalog.schema(schemaOf(each));
        if (exists(each) && schema != null && schema.oid() == schemaOid) {
          return each;
        }
      }
    }
    return found.getFirst();
  }
}
