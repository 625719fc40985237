package org.orrery.sql.bind.analysis;

import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;

/** A common table expression in a scope. */
public final class CommonTable {
  /** What the name of a common table expression means. */
  @FunctionalInterface
  public interface Definition {
    /** The table for a name at a place in the FROM clause of a scope. */
    CommonTable read(Scope scope, int position);
  }

  private final @Nullable RelNode rel;
  private final List<Target> columns;
  private final int spool;
  private final @Nullable OrreryException flaw;
  private Runnable whenRead = () -> {};
  private int readers;

  private CommonTable(
      @Nullable RelNode rel, List<Target> columns, int spool, @Nullable OrreryException flaw) {

    this.rel = rel;
    this.columns = List.copyOf(columns);
    this.spool = spool;
    this.flaw = flaw;
  }

  /** A bound one; {@code spool} is -1 when every reference computes it anew. */
  public static CommonTable of(RelNode rel, List<Target> columns, int spool) {
    return new CommonTable(rel, columns, spool, null);
  }

  /** A common table that must not be read here. */
  public static CommonTable forbidden(OrreryException flaw) {
    return new CommonTable(null, List.of(), -1, flaw);
  }

  /**
   * What gives its rows.
   *
   * @throws OrreryException when it must not be read here
   */
  public RelNode rel(int position) {
    if (rel == null) {
      throw Objects.requireNonNull(flaw).at(position);
    }
    whenRead.run();
    readers++;
    return rel;
  }

  /** How many places have read it. */
  public int readers() {
    return readers;
  }

  /** Says what to do each time something reads it. */
  public void setWhenRead(Runnable action) {
    whenRead = action;
  }

  public List<Target> columns() {
    return columns;
  }

  public int spool() {
    return spool;
  }
}
