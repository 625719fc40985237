package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.catalog.StoredFields;
import org.orrery.sql.parser.ast.TableRef;

/** Names the columns of functions in FROM. A stored query sees only those that they had then. */
final class FunctionColumns {

  /** As {@link StoredFields#numbers}, but of the present columns. */
  private final List<List<Integer>> numbers = new ArrayList<>();

  /** Whether a call gives rows of a type whose fields a user can change. */
  private boolean mayChange;

  /** Adds the columns of the next call, or the ordinality. */
  void add(SqlType result, int count) {
    List<SqlType.Attribute> fields = result.attributes();
    boolean isUsers =
        result.variety() == SqlType.Variety.COMPOSITE
            && !Oids.isBuiltIn(result.oid())
            && fields.size() == count;
    mayChange |= isUsers;
    numbers.add(
        isUsers
            ? fields.stream().map(SqlType.Attribute::number).toList()
            : IntStream.rangeClosed(1, count).boxed().toList());
  }

  /** The item that has the columns of all calls. */
  Item item(Analysis analysis, TableRef.Function written, String name, List<Target> columns) {
    TableRef.Alias alias = written.alias();
    StoredFields stored = StoredFields.of(alias);
    if (stored != null) {
      return asStored(analysis, written, FromBinder.item(name, columns, null), stored);
    }
    Item item = FromBinder.item(name, columns, alias);
    if (mayChange && analysis.storedNames != null) {
      var fields = new StoredFields(numbers, item.columns().stream().map(Column::name).toList());
      analysis.storedNames.note(written, fields.alias(name, written.position()));
    }
    return item;
  }

  private Item asStored(
      Analysis analysis, TableRef.Function written, Item item, StoredFields stored) {
    var columns = new ArrayList<Column>();
    var later = new ArrayList<Column>();
    for (int call = 0; call < numbers.size(); call++) {
      for (int number : numbers.get(call)) {
        int place = columns.size() + later.size();
        Column column = item.columns().get(place);
        String name = stored.name(call, number);
        if (name != null) {
          columns.add(column.withName(name));
        } else {
          later.add(column);
          if (analysis.storedNames != null) {
            analysis.storedNames.sources.noteLater(written, place, column.name());
          }
        }
      }
    }
    // Only the whole row of a single call has the call's type.
    return new Item(item.name(), null, null, columns, true, true)
        .withLater(numbers.size() == 1 ? later : List.of())
        .withDropped(stored.dropped(numbers));
  }
}
