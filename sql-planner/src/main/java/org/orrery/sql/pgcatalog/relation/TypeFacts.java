package org.orrery.sql.pgcatalog.relation;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.pgcatalog.text.IndexColumns;

/**
 * The facts in {@code pg_type}: PostgreSQL's rows for built-in types, and derived facts for defined
 * types.
 */
final class TypeFacts {

  /** Collation {@code C}, which the system catalogs use. */
  static final int C_COLLATION = 950;

  private static final Map<String, String> ENUM = facts("4 t i p 3506 3507 3532 3533 0 0 0");

  private static final Map<String, String> COMPOSITE = facts("-1 f d x 2290 2291 2402 2403 0 0 0");

  private static final Map<String, String> ARRAY = facts("-1 f i x 750 751 2400 2401 3816 6179 0");

  private final Map<Integer, Map<String, String>> types = new LinkedHashMap<>();

  TypeFacts() {
    for (Map<String, String> row : Resources.named("type.tsv")) {
      types.put(Integer.parseInt(row.get("oid")), row);
    }
  }

  private static Map<String, String> facts(String values) {
    String[] columns = {
      "typlen",
      "typbyval",
      "typalign",
      "typstorage",
      "typinput",
      "typoutput",
      "typreceive",
      "typsend",
      "typanalyze",
      "typsubscript",
      "typcollation"
    };
    var facts = new HashMap<String, String>();
    String[] given = values.split(" ", -1);
    for (int i = 0; i < columns.length; i++) {
      facts.put(columns[i], given[i]);
    }
    return facts;
  }

  /** PostgreSQL's own rows. */
  Iterable<Map<String, String>> rows() {
    return types.values();
  }

  /** The columns of a defined type's row that follow from what it is. */
  Map<String, String> ofDefined(SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    if (element != null) {
      var facts = new HashMap<>(ARRAY);
      boolean isWide = get(element, "typalign").equals("d");
      facts.put("typalign", isWide ? "d" : "i");
      facts.put("typcollation", get(element, "typcollation"));
      return facts;
    }
    return switch (type.variety()) {
      case ENUM -> ENUM;
      case DOMAIN -> {
        SqlType base = type.base();
        var facts = new HashMap<String, String>();
        for (String column : ENUM.keySet()) {
          facts.put(column, get(base, column));
        }
        facts.put("typinput", "2597");
        facts.put("typreceive", "2598");
        facts.put("typsubscript", "0");
        yield facts;
      }
      case RANGE -> facts("-1 f " + alignment(type) + " x 3834 3835 3836 3837 3916 0 0");
      case MULTIRANGE -> facts("-1 f " + alignment(type) + " x 4231 4232 4233 4234 4242 0 0");
      case PSEUDO -> facts("4 t i p 2398 2399 0 0 0 0 0");
      case BASE -> {
        var facts = new HashMap<String, String>();
        ENUM.keySet().forEach(column -> facts.put(column, get(type.stored(), column)));
        facts.put("typcollation", "0");
        yield facts;
      }
      case COMPOSITE -> COMPOSITE;
    };
  }

  private String alignment(SqlType range) {
    return get(range.boundType(), "typalign").equals("d") ? "d" : "i";
  }

  /** A column of a type's row. */
  String get(SqlType type, String column) {
    Map<String, String> row = type.isDefined() ? ofDefined(type) : types.get(type.oid());
    String value = row == null ? null : row.get(column);
    if (value == null) {
      throw Invariant.broken("no " + column + " of type " + type.name());
    }
    return value;
  }

  /** A column's collation; the system catalogs' own texts are in {@code C}. */
  int collation(SqlType type, boolean isSystemRelation) {
    int collation = Integer.parseInt(get(type, "typcollation"));
    return collation != 0 && isSystemRelation ? C_COLLATION : collation;
  }

  /** The collation of a column that may have declared one; 0 stands for none. */
  int collation(SqlType type, boolean isSystemRelation, int declared) {
    return declared == 0 ? collation(type, isSystemRelation) : declared;
  }

  /** The collation of an index's key. */
  int collation(Catalog catalog, IndexEntry index, int key) {
    Relation table = Objects.requireNonNull(catalog.relation(index.tableOid()));
    int declared =
        key < index.keys().size() ? index.keys().get(key).collationOid(catalog, table) : 0;
    return collation(IndexColumns.type(catalog, index, key), false, declared);
  }

  /** Columns of {@code pg_attribute} that come from the column's type. */
  static final List<String[]> SHARED =
      List.of(
          new String[] {"attlen", "typlen"},
          new String[] {"attbyval", "typbyval"},
          new String[] {"attalign", "typalign"},
          new String[] {"attstorage", "typstorage"});
}
