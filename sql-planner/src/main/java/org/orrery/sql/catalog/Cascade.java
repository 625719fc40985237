package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.sql.catalog.Dependency.Kind;

/**
 * Everything that goes when some objects are dropped: a walk through {@link Dependencies} by the
 * rules of the PostgreSQL manual's section on {@code pg_depend}. The walk visits the youngest
 * dependent first and lists an object after all that need it, so the list read backwards has the
 * order of PostgreSQL's messages.
 */
public final class Cascade {

  /** The ways in which the walk has reached an object. */
  private enum Way {
    NAMED,
    NEEDING,
    SILENT,
    BY_PARTITION_EDGE,
    WITH_ITS_RELATION
  }

  /** An object that goes. */
  public static final class Target {
    private final ObjectAddress object;
    private final Set<Way> ways = EnumSet.noneOf(Way.class);
    private ObjectAddress cause;
    private boolean isOfPartition;

    private Target(ObjectAddress object, ObjectAddress cause) {
      this.object = object;
      this.cause = cause;
    }

    /** The object. */
    public ObjectAddress object() {
      return object;
    }

    /** The object that this one was first found to need. */
    public ObjectAddress cause() {
      return cause;
    }
  }

  /** An object that cannot be dropped alone, and the object that it is a piece of. */
  public record Piece(ObjectAddress object, ObjectAddress whole) {}

  private static final Comparator<Dependency> YOUNGEST_FIRST =
      Comparator.comparingLong((Dependency edge) -> -birth(edge.dependent()))
          .thenComparing(Dependency::dependent, ObjectAddress.ORDER);

  private final Dependencies graph;
  private final Set<ObjectAddress> named;

  /** The objects that the walk has entered, by their relation if they are columns. */
  private final Map<ObjectAddress, List<Target>> entered = new HashMap<>();

  private final Set<ObjectAddress> open = new HashSet<>();
  private final List<Target> targets = new ArrayList<>();
  private @Nullable Piece piece;

  /** Walks from the objects that a statement names. */
  public Cascade(Catalog catalog, Collection<ObjectAddress> named) {
    this.graph = catalog.dependencies();
    this.named = new LinkedHashSet<>(named);
    named.forEach(object -> visit(object, Way.NAMED, object));
    // The list grows meanwhile.
    for (int i = 0; i < targets.size(); i++) {
      ObjectAddress object = targets.get(i).object;
      if (object.isColumn() && isView(catalog, object.oid()) && find(object.whole()) == null) {
        visit(object.whole(), Way.NEEDING, targets.get(i).cause);
      }
      for (ObjectAddress companion : graph.dependents(object, Kind.COMPANION)) {
        if (find(companion) == null || this.named.contains(object)) {
          visit(companion, Way.SILENT, object);
        }
      }
    }
    for (Target target : targets) {
      if (piece == null && target.isOfPartition && !target.ways.contains(Way.BY_PARTITION_EDGE)) {
        piece = new Piece(target.object, target.cause);
      }
    }
  }

  private static boolean isView(Catalog catalog, int oid) {
    return catalog.relation(oid) instanceof ViewEntry || catalog.materializedView(oid) != null;
  }

  /** When an object was made. Row types and defaults have no OIDs that would tell. */
  private static long birth(ObjectAddress object) {
    boolean isRowType = object.classOid() == SystemClasses.PG_TYPE && RowTypes.isOid(object.oid());
    long oid =
        Integer.toUnsignedLong(isRowType ? RowTypes.relationOid(object.oid()) : object.oid());
    boolean isLater = isRowType || object.classOid() == SystemClasses.PG_REWRITE;
    int after = object.classOid() == SystemClasses.PG_ATTRDEF ? 1 + object.part() : isLater ? 1 : 0;
    return (oid << Short.SIZE) + after;
  }

  private @Nullable Target find(ObjectAddress object) {
    for (Target each : entered.getOrDefault(object.whole(), List.of())) {
      if (each.object.equals(object)) {
        return each;
      }
    }
    return null;
  }

  /** Notes another way to an object; returns whether the object or its relation goes already. */
  private boolean meets(ObjectAddress object, Way way) {
    boolean isThere = false;
    for (Target each : entered.getOrDefault(object.whole(), List.of())) {
      if (each.object.equals(object)) {
        each.ways.add(way);
        isThere = true;
      } else if (!each.object.isColumn()) {
        isThere = true;
      } else if (!object.isColumn()) {
        each.ways.add(Way.WITH_ITS_RELATION);
      }
    }
    return isThere;
  }

  private void visit(ObjectAddress object, Way way, ObjectAddress cause) {
    if (meets(object, way)) {
      return;
    }
    var target = new Target(object, cause);
    for (Dependency edge : graph.needs(object)) {
      ObjectAddress whole = edge.referenced();
      Kind kind = edge.kind();
      boolean isPiece = (kind == Kind.INTERNAL || kind == Kind.EXTENSION) && !whole.equals(object);
      if (isPiece && way == Way.NAMED) {
        piece =
            piece != null || named.contains(whole) || named.contains(whole.whole())
                ? piece
                : new Piece(object, partitioned(object, whole));
        return;
      }
      if (isPiece && !open.contains(whole) && !open.contains(whole.whole())) {
        visit(whole, Way.NEEDING, cause);
        boolean _ = meets(object, way);
        return;
      }
      if (kind == Kind.PARTITION_PRIMARY
          || (kind == Kind.PARTITION_SECONDARY && !target.isOfPartition)) {
        target.isOfPartition = true;
        target.cause = whole;
      }
    }
    target.ways.add(way);
    entered.computeIfAbsent(object.whole(), _ -> new ArrayList<>()).add(target);
    open.add(object);
    for (Dependency edge : graph.dependents(object).stream().sorted(YOUNGEST_FIRST).toList()) {
      switch (edge.kind()) {
        case NORMAL -> visit(edge.dependent(), Way.NEEDING, object);
        case AUTOMATIC, INTERNAL, EXTENSION, WITH_EXTENSION ->
            visit(edge.dependent(), Way.SILENT, object);
        case PARTITION_PRIMARY, PARTITION_SECONDARY ->
            visit(edge.dependent(), Way.BY_PARTITION_EDGE, object);
        case COMPANION, OWNER, PRIVILEGE, POLICY -> {
          // Companions follow last; roles are never dropped this way.
        }
      }
    }
    open.remove(object);
    targets.add(target);
  }

  /**
   * The partitioned table's object that a piece belongs to; else the object that holds the piece.
   */
  private ObjectAddress partitioned(ObjectAddress object, ObjectAddress whole) {
    return graph.needs(object).stream()
        .filter(edge -> edge.kind() == Kind.PARTITION_PRIMARY)
        .map(Dependency::referenced)
        .findAny()
        .orElse(whole);
  }

  /** A named object that cannot go without another one; null when there is none. */
  public @Nullable Piece piece() {
    return piece;
  }

  /** All objects that go, each after the objects that need it. */
  public List<ObjectAddress> objects() {
    return Each.mapped(targets, Target::object);
  }

  /** The objects that only CASCADE drops, in the order of messages. */
  public List<Target> needing() {
    return Each.kept(targets.reversed(), each -> each.ways.equals(Set.of(Way.NEEDING)));
  }

  /** Whether an object goes because it needs another, whatever else makes it go. */
  public boolean isNeeding(ObjectAddress object) {
    Target target = find(object);
    return target != null && target.ways.contains(Way.NEEDING);
  }

  /** {@code 2BP01 cannot drop X because Y requires it}. */
  public static OrreryException required(String piece, String whole) {
    return OrreryException.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot drop %s because %s requires it",
            piece,
            whole)
        .withHint("You can drop " + whole + " instead.");
  }

  /** {@code 2BP01} for an object that every database has. */
  public static OrreryException builtIn(String object) {
    return OrreryException.of(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "cannot drop %s because it is required by the database system",
        object);
  }
}
