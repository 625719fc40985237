package org.orrery.sql.session;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.privilege.RowReader;

/**
 * What planning a statement may look at.
 *
 * @param catalog the catalog as of the statement
 * @param searchPath where unqualified names are looked up
 * @param reader in whose name it reads and writes rows
 * @param evaluation the statement's session, for constants and settings
 * @param calledAt where the name of the procedure of a CALL is; -1 for other statements
 * @param variables the variables of the routine that the statement is in; null for others
 * @param use what the plan is for
 */
public record PlanningContext(
    Catalog catalog,
    SearchPath searchPath,
    RowReader reader,
    EvaluationContext evaluation,
    int calledAt,
    @Nullable Variables variables,
    Use use) {

  /** What a plan is for. */
  public enum Use {
    /** It runs. */
    STATEMENT,
    /** The rows of its result are to be found again by WHERE CURRENT OF. */
    CURSOR,
    /** It never runs: only its columns, its errors and the objects that it names count. */
    DEFINITION
  }

  /** Whether the plan is a cursor's. */
  public boolean isCursor() {
    return use == Use.CURSOR;
  }

  /** See {@link TransactionAccess#writerId}. */
  public long writerId() {
    return evaluation.session(SessionAccess.class).writerId();
  }

  /** A context for a statement that is not a CALL. */
  public PlanningContext(
      Catalog catalog, SearchPath searchPath, RowReader reader, EvaluationContext evaluation) {
    this(catalog, searchPath, reader, evaluation, -1, null, Use.STATEMENT);
  }

  /** This context for a CALL. */
  public PlanningContext forCall(int position) {
    return new PlanningContext(catalog, searchPath, reader, evaluation, position, variables, use);
  }

  /** This context for a statement of a routine. */
  public PlanningContext with(@Nullable Variables names) {
    return new PlanningContext(catalog, searchPath, reader, evaluation, calledAt, names, use);
  }

  /** This context without what the statement brings: its CALL, its variables and its cursor. */
  public PlanningContext withoutStatement() {
    return new PlanningContext(catalog, searchPath, reader, evaluation);
  }

  /** This context for another role. */
  public PlanningContext as(RowReader other) {
    return new PlanningContext(catalog, searchPath, other, evaluation, calledAt, variables, use);
  }

  /** This context for text that the catalog keeps, or that the server makes of it. */
  public PlanningContext ofCatalog() {
    return within(searchPath.ofCatalog());
  }

  /** This context for text that the catalog keeps of an object in a schema. */
  public PlanningContext ofCatalog(int schemaOid) {
    return within(searchPath.ofCatalog(schemaOid));
  }

  private PlanningContext within(SearchPath path) {
    return new PlanningContext(catalog, path, reader, evaluation, calledAt, variables, use);
  }

  /** A copy with another catalog. */
  public PlanningContext with(Catalog other) {
    return new PlanningContext(other, searchPath, reader, evaluation, calledAt, variables, use);
  }

  /** A copy that reads through others. */
  PlanningContext with(Catalog other, EvaluationContext session) {
    return new PlanningContext(other, searchPath, reader, session, calledAt, variables, use);
  }

  /** This context for the query of a cursor. */
  public PlanningContext forCursor() {
    return new PlanningContext(
        catalog, searchPath, reader, evaluation, calledAt, variables, Use.CURSOR);
  }

  /** This context for a query that is only checked. */
  public PlanningContext forDefinition() {
    return new PlanningContext(
        catalog, searchPath, reader, evaluation, calledAt, variables, Use.DEFINITION);
  }
}
