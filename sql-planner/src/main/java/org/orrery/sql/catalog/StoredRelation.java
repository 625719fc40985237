package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.QualifiedName;

/**
 * A relation as the stored query of a view names it: by OID, with the columns that it had then.
 * What later becomes of the names of the relation, its schema and its columns, and which columns it
 * gets, does not change the view. In the text it is a name in a schema that no user can create, and
 * an alias lists the columns' names: {@code FROM pg_relation."16384 1 2 4 public" t(a, b, d)}.
 *
 * @param oid the relation
 * @param columns numbers of its columns then
 * @param schema its schema then, where the query gives it no alias; null where it does
 * @param aliasCount how many of the columns the author of the query gave names of their own
 */
public record StoredRelation(
    int oid, List<Integer> columns, @Nullable String schema, int aliasCount) {

  private static final String SCHEMA = "pg_relation";

  public StoredRelation {
    columns = List.copyOf(columns);
  }

  /** The name in the text. */
  public QualifiedName name(int position) {
    String numbers = columns.stream().map(number -> " " + number).collect(Collectors.joining());
    String name =
        Integer.toUnsignedString(oid)
            + numbers
            + (aliasCount == 0 ? "" : " =" + aliasCount)
            + (schema == null ? "" : " ." + schema);
    return new QualifiedName(List.of(SCHEMA, name), position);
  }

  /** The places of the columns that are not among the relation's present ones. */
  public List<Integer> dropped(List<Integer> present) {
    Set<Integer> kept = Set.copyOf(present);
    return IntStream.range(0, columns.size())
        .filter(place -> !kept.contains(columns.get(place)))
        .boxed()
        .toList();
  }

  /** What a name in a stored query means; null when it is an ordinary name. */
  public static @Nullable StoredRelation of(QualifiedName name) {
    if (name.parts().size() != 2 || !SCHEMA.equals(name.schema())) {
      return null;
    }
    String text = name.name();
    int dot = text.indexOf('.');
    String schema = dot < 0 ? null : text.substring(dot + 1);
    List<String> numbers =
        Arrays.asList((dot < 0 ? text : text.substring(0, dot)).strip().split(" ", -1));
    var columns = new ArrayList<Integer>();
    int aliasCount = 0;
    for (String number : numbers.subList(1, numbers.size())) {
      if (number.startsWith("=")) {
        aliasCount = Integer.parseInt(number.substring(1));
      } else {
        columns.add(Integer.valueOf(number));
      }
    }
    return new StoredRelation(
        Integer.parseUnsignedInt(numbers.getFirst()), columns, schema, aliasCount);
  }
}
