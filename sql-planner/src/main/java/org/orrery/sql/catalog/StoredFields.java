package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.TableRef;

/**
 * The columns that functions in FROM had when a query was stored. Which fields their row types
 * gain, lose or rename later does not change the query. In the text an alias lists the columns'
 * names and then their numbers: {@code FROM ROWS FROM(f(), g()) q(a, b, d, g, "pg_fields … 1 2 4,
 * 1")}. Texts of former releases have the alias as it was written.
 *
 * @param numbers for each call, the numbers of its type's fields, or else of its columns from 1
 * @param names the names of all these columns
 */
public record StoredFields(List<List<Integer>> numbers, List<String> names) {

  /** Longer than the 63 bytes to which a statement's names are cut, so no user's alias has it. */
  private static final String PREFIX =
      "pg_fields ______________________________________________________";

  private static final Pattern FORM = Pattern.compile(PREFIX + "(?:,| [0-9]{1,4}+)*+");

  public StoredFields {
    numbers = List.copyOf(numbers);
    names = List.copyOf(names);
  }

  /** What an alias in a stored query says; null for an ordinary alias. */
  public static @Nullable StoredFields of(TableRef.@Nullable Alias alias) {
    List<String> all = alias == null ? List.of() : alias.columns();
    if (all.isEmpty() || !FORM.matcher(all.getLast()).matches()) {
      return null;
    }
    var numbers = new ArrayList<List<Integer>>();
    for (String call : all.getLast().substring(PREFIX.length()).split(",", -1)) {
      numbers.add(Arrays.stream(call.split(" ", -1)).skip(1).map(Integer::valueOf).toList());
    }
    return numbers.stream().mapToInt(List::size).sum() == all.size() - 1
        ? new StoredFields(numbers, all.subList(0, all.size() - 1))
        : null;
  }

  /** An alias without the numbers. */
  public static TableRef.@Nullable Alias shown(TableRef.@Nullable Alias alias) {
    StoredFields stored = of(alias);
    return alias == null || stored == null
        ? alias
        : new TableRef.Alias(alias.name(), stored.names, alias.position());
  }

  /** The alias in the text. */
  public TableRef.Alias alias(String name, int position) {
    var all = new ArrayList<>(names);
    all.add(
        numbers.stream()
            .map(call -> call.stream().map(number -> " " + number).collect(Collectors.joining()))
            .collect(Collectors.joining(",", PREFIX, "")));
    return new TableRef.Alias(name, all, position);
  }

  /** The query's name for a column of a call; null for one that is newer than the query. */
  public @Nullable String name(int call, int number) {
    int index = call < numbers.size() ? numbers.get(call).indexOf(number) : -1;
    return index < 0
        ? null
        : names.get(numbers.subList(0, call).stream().mapToInt(List::size).sum() + index);
  }

  /** The places of the columns that are not among the present {@link #numbers}. */
  public List<Integer> dropped(List<List<Integer>> present) {
    var places = new ArrayList<Integer>();
    int place = 0;
    for (int call = 0; call < Math.min(numbers.size(), present.size()); call++) {
      for (int number : numbers.get(call)) {
        if (!present.get(call).contains(number)) {
          places.add(place);
        }
        place++;
      }
    }
    return places;
  }

  /** The columns that the calls had, out of those of each call as far as they are known. */
  List<TextColumn> columns(List<List<TextColumn>> calls) {
    var columns = new ArrayList<TextColumn>();
    for (int call = 0; call < numbers.size(); call++) {
      List<TextColumn> present = call < calls.size() ? calls.get(call) : List.of();
      numbers.get(call).forEach(number -> columns.add(numbered(present, number)));
    }
    return TextColumn.renamed(columns, names);
  }

  private static TextColumn numbered(List<TextColumn> columns, int number) {
    for (int i = 0; i < columns.size(); i++) {
      ObjectAddress field = columns.get(i).origin();
      if (number == (field == null ? i + 1 : field.part())) {
        return columns.get(i);
      }
    }
    return new TextColumn("", null);
  }
}
