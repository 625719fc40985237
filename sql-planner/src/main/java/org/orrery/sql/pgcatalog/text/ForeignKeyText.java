package org.orrery.sql.pgcatalog.text;

import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ForeignKeyEntry.Action;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.deparse.Deparser;

/** A foreign key as {@code pg_get_constraintdef} writes it. */
public final class ForeignKeyText {

  private ForeignKeyText() {}

  /** The constraint's definition, its referenced table named as the search path needs it. */
  public static String of(Catalog catalog, SearchPath path, ForeignKeyEntry key) {
    Relation table = Objects.requireNonNull(catalog.relation(key.tableOid()));
    Relation referenced = Objects.requireNonNull(catalog.relation(key.referencedOid()));
    var text = new StringBuilder("FOREIGN KEY ").append(columns(table, key.columns()));
    text.append(" REFERENCES ").append(SqlNames.relation(catalog, path, referenced));
    text.append(columns(referenced, key.referencedColumns()));
    if (key.isFull()) {
      text.append(" MATCH FULL");
    }
    if (key.onUpdate() != Action.NO_ACTION) {
      text.append(" ON UPDATE ").append(key.onUpdate().sql());
    }
    if (key.onDelete() != Action.NO_ACTION) {
      text.append(" ON DELETE ").append(key.onDelete().sql());
    }
    if (!key.setColumns().isEmpty()) {
      text.append(' ').append(columns(table, key.setColumns()));
    }
    text.append(key.isDeferrable() ? " DEFERRABLE" : "");
    text.append(key.isDeferred() ? " INITIALLY DEFERRED" : "");
    text.append(key.isValidated() ? "" : " NOT VALID");
    return text.toString();
  }

  private static String columns(Relation relation, List<Integer> numbers) {
    var names = new StringJoiner(", ", "(", ")");
    for (int number : numbers) {
      ColumnEntry column = ((TableEntry) relation).columnNumbered(number);
      names.add(column == null ? "" : Deparser.identifier(column.name()));
    }
    return names.toString();
  }
}
