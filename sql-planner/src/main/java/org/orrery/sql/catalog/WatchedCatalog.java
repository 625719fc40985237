package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.TableSchema;

/**
 * A catalog that notes what it is asked. What was made of its answers is right for every version
 * that gives the same answers. Thread: the one that asks.
 */
public final class WatchedCatalog implements Catalog {

  /** Bounds the memory of a plan's answers. A partition takes some dozen questions. */
  private static final int NOTED_QUESTIONS = 1 << 16;

  /** A question and what a catalog has answered. */
  private record Answer(
      Function<Catalog, ? extends @Nullable Object> question, @Nullable Object value) {

    boolean holdsIn(Catalog catalog) {
      Object now = question.apply(catalog);
      if (!(now instanceof Collection<?> these && value instanceof Collection<?> those)) {
        return Objects.equals(now, value);
      }
      Iterator<?> others = those.iterator();
      for (Object each : these) {
        if (!others.hasNext() || !each.equals(others.next())) {
          return false;
        }
      }
      return !others.hasNext();
    }
  }

  /** Asks each version only once. It keeps no version from being collected. */
  private static final class Likeness implements Predicate<Catalog> {

    private final Map<Catalog, Boolean> verdicts = Collections.synchronizedMap(new WeakHashMap<>());
    private volatile Predicate<Catalog> answers = _ -> false;

    @Override
    public boolean test(Catalog other) {
      Boolean verdict = verdicts.get(other);
      if (verdict == null) {
        verdict = answers.test(other);
        verdicts.put(other, verdict);
      }
      return verdict;
    }
  }

  private final Catalog catalog;
  private final List<Answer> answers = new ArrayList<>();
  private @Nullable Likeness likeness;
  private boolean isWholeRead;
  private boolean areRolesRead;
  private volatile boolean isEnded;

  public WatchedCatalog(Catalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Ends the questions, and gives the test whether a version answers them alike. Any thread may use
   * it.
   */
  public Predicate<Catalog> end() {
    isEnded = true;
    if (isWholeRead) {
      return _ -> false;
    }
    List<Answer> given = List.copyOf(answers);
    // In their order: a later question may make sense only after an earlier answer.
    Predicate<Catalog> test = other -> Each.all(given, each -> each.holdsIn(other));
    if (likeness != null) {
      likeness.answers = test;
    }
    return test;
  }

  /** Whether the answers may have told what a role is or may do, as row policies ask. */
  public boolean areRolesRead() {
    return areRolesRead || isWholeRead;
  }

  @Override
  public Predicate<Catalog> likeness() {
    if (likeness == null) {
      likeness = new Likeness();
      likeness.verdicts.put(catalog, true);
    }
    return likeness;
  }

  @Override
  public Catalog whole() {
    isWholeRead = true;
    return catalog.whole();
  }

  @SuppressWarnings("ReferenceEquality") // A question without arguments is one object.
  private <T extends @Nullable Object> T ask(Function<Catalog, T> question) {
    Invariant.check(!isEnded, "a plan that keeps its catalog takes it whole");
    T value = question.apply(catalog);
    isWholeRead |= answers.size() == NOTED_QUESTIONS;
    if (!isWholeRead && (answers.isEmpty() || answers.getLast().question != question)) {
      answers.add(new Answer(question, value));
    }
    return value;
  }

  @Override
  public FunctionRegistry functions() {
    return ask(Catalog::functions);
  }

  @Override
  public <T extends CatalogEntry> @Nullable T find(Class<T> sort, int oid) {
    return ask(each -> each.find(sort, oid));
  }

  @Override
  public <T extends CatalogEntry> @Nullable T find(
      Class<T> sort, int namespace, String storedName) {
    return ask(each -> each.find(sort, namespace, storedName));
  }

  @Override
  public <T extends CatalogEntry> Collection<T> all(Class<T> sort) {
    return ask(each -> each.all(sort));
  }

  @Override
  public <T extends CatalogEntry> List<T> all(Class<T> sort, int namespace) {
    return ask(each -> each.all(sort, namespace));
  }

  @Override
  public Collection<SchemaEntry> schemas() {
    return ask(Catalog::schemas);
  }

  @Override
  public @Nullable Relation relation(int schemaOid, String name) {
    return ask(each -> each.relation(schemaOid, name));
  }

  @Override
  public @Nullable Relation relation(int oid) {
    return ask(each -> each.relation(oid));
  }

  @Override
  public @Nullable IndexEntry index(int schemaOid, String name) {
    return ask(each -> each.index(schemaOid, name));
  }

  @Override
  public @Nullable IndexEntry index(int oid) {
    return ask(each -> each.index(oid));
  }

  @Override
  public List<IndexEntry> indexes(int tableOid) {
    return ask(each -> each.indexes(tableOid));
  }

  @Override
  public List<IndexEntry> invalidIndexes(int tableOid) {
    return ask(each -> each.invalidIndexes(tableOid));
  }

  @Override
  public List<TableEntry> hypertables() {
    return ask(Catalog::hypertables);
  }

  @Override
  public @Nullable CatalogEntry constraintHolder(int oid) {
    return ask(each -> each.constraintHolder(oid));
  }

  @Override
  public List<SequenceEntry> ownedSequences(int tableOid) {
    return ask(each -> each.ownedSequences(tableOid));
  }

  @Override
  public List<ForeignKeyEntry> foreignKeys(int tableOid) {
    return ask(each -> each.foreignKeys(tableOid));
  }

  @Override
  public List<ForeignKeyEntry> referencing(int tableOid) {
    return ask(each -> each.referencing(tableOid));
  }

  @Override
  public @Nullable SqlType type(String schema, String name) {
    return ask(each -> each.type(schema, name));
  }

  @Override
  public @Nullable SqlType type(int oid) {
    return ask(each -> each.type(oid));
  }

  @Override
  public @Nullable TypeEntry definedType(int oid) {
    return ask(each -> each.definedType(oid));
  }

  @Override
  public Collection<TypeEntry> definedTypes() {
    return ask(Catalog::definedTypes);
  }

  @Override
  public @Nullable ExtensionEntry extension(String name) {
    return ask(each -> each.extension(name));
  }

  @Override
  public Collection<ExtensionEntry> extensions() {
    return ask(Catalog::extensions);
  }

  @Override
  public @Nullable RoleEntry role(int oid) {
    areRolesRead = true;
    return ask(each -> each.role(oid));
  }

  @Override
  public Set<Integer> rolesHeldBy(int role, boolean isInheriting) {
    areRolesRead = true;
    return ask(each -> each.rolesHeldBy(role, isInheriting));
  }

  @Override
  public Authorizations authorizations() {
    areRolesRead = true;
    return ask(Catalog::authorizations);
  }

  @Override
  public DatabaseEntry database() {
    return ask(Catalog::database);
  }

  @Override
  public Collection<DatabaseEntry> databases() {
    return ask(Catalog::databases);
  }

  @Override
  public @Nullable CommentEntry comment(int classOid, int oid) {
    return ask(each -> each.comment(classOid, oid));
  }

  @Override
  public List<InheritanceEntry> children(int oid) {
    return ask(each -> each.children(oid));
  }

  @Override
  public @Nullable ContinuousAggregateEntry aggregateKeptIn(int tableOid) {
    return ask(each -> each.aggregateKeptIn(tableOid));
  }

  @Override
  public List<ContinuousAggregateEntry> aggregatesOver(int tableOid) {
    return ask(each -> each.aggregatesOver(tableOid));
  }

  @Override
  public @Nullable ChunkRelation chunk(ChunkInfo info) {
    return ask(each -> each.chunk(info));
  }

  @Override
  public @Nullable ChunkRelation chunkOf(int oid) {
    return ask(each -> each.chunkOf(oid));
  }

  @Override
  public @Nullable ChunkRelation chunkOfConstraint(int oid) {
    return ask(each -> each.chunkOfConstraint(oid));
  }

  @Override
  public List<ChunkRelation> chunksOf(String name) {
    return ask(each -> each.chunksOf(name));
  }

  @Override
  public TableSchema storageSchema(TableEntry table) {
    return ask(each -> each.storageSchema(table));
  }

  @Override
  public EntryIndex entries() {
    return whole().entries();
  }

  @Override
  public Dependencies dependencies() {
    return whole().dependencies();
  }

  @Override
  public Collection<Relation> relations() {
    return whole().relations();
  }

  @Override
  public Collection<IndexEntry> listedIndexes() {
    return whole().listedIndexes();
  }

  @Override
  public Collection<CommentEntry> comments() {
    return whole().comments();
  }
}
