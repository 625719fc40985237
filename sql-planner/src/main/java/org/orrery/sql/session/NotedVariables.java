package org.orrery.sql.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Relation;

/**
 * Notes what a routine's names stand for while a statement is bound. After {@link #end} it gives
 * the same answers without the routine's call, so the statement can be bound again with the same
 * parameters. Thread: one until the end, then any.
 */
public final class NotedVariables implements Variables {

  private final Map<List<String>, @Nullable Variable> found = new HashMap<>();
  private final Map<String, @Nullable Relation> rows = new HashMap<>(0);
  private final List<SqlType> types;
  private final boolean yieldToColumns;
  private final boolean hideColumns;
  private @Nullable Variables asked;

  public NotedVariables(Variables asked) {
    this.asked = asked;
    this.types = List.copyOf(asked.types());
    this.yieldToColumns = asked.yieldToColumns();
    this.hideColumns = asked.hideColumns();
  }

  /** Ends the questions to the routine's call. */
  public void end() {
    asked = null;
  }

  @Override
  public @Nullable Variable find(List<String> name) {
    if (asked != null) {
      found.put(List.copyOf(name), asked.find(name));
    }
    return found.get(name);
  }

  @Override
  public @Nullable Relation rows(String name) {
    if (asked != null) {
      rows.put(name, asked.rows(name));
    }
    return rows.get(name);
  }

  @Override
  public void refuse(List<String> name) {
    if (asked != null) {
      asked.refuse(name);
    }
  }

  @Override
  public List<SqlType> types() {
    return types;
  }

  @Override
  public boolean yieldToColumns() {
    return yieldToColumns;
  }

  @Override
  public boolean hideColumns() {
    return hideColumns;
  }
}
