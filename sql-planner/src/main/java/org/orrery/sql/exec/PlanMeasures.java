package org.orrery.sql.exec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.storage.api.IndexOrder;

/** What the operators of a plan gave and how long they took, for EXPLAIN ANALYZE. Thread-safe. */
public final class PlanMeasures {

  private final Map<PhysicalPlan, Measure> byNode =
      Collections.synchronizedMap(new IdentityHashMap<>());

  private final Map<PhysicalPlan, PhysicalPlan> substitutes =
      Collections.synchronizedMap(new IdentityHashMap<>());

  private final Map<Trigger, Firings> triggers = new LinkedHashMap<>();

  /**
   * A trigger on a relation, or one side of a foreign key.
   *
   * @param constraint the name of the constraint that it keeps; null for none
   */
  public record Trigger(String name, @Nullable String constraint, String relation) {}

  /** How often a trigger has fired, and how long that took. */
  public record Firings(long calls, long nanos) {}

  /** Counts calls of a trigger. */
  public synchronized void fired(Trigger trigger, long calls, long nanos) {
    triggers.merge(
        trigger,
        new Firings(calls, nanos),
        (a, b) -> new Firings(a.calls + b.calls, a.nanos + b.nanos));
  }

  /** The triggers that have fired, in the order of their first calls. */
  public synchronized Map<Trigger, Firings> triggers() {
    return new LinkedHashMap<>(triggers);
  }

  /** The operators of one node of the plan: several when threads share it, or it ran repeatedly. */
  public static final class Measure {
    private final LongAdder rows = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    private final LongAdder firstNanos = new LongAdder();
    private final LongAdder removed = new LongAdder();
    private final LongAdder blocks = new LongAdder();
    private final Map<Long, LongAdder> rowsOfChunks = Collections.synchronizedMap(new TreeMap<>());
    private final List<NodeWork> nodes = new ArrayList<>();
    private int operators;
    private int loops;
    private @Nullable Object lastRun;
    private volatile int index;
    private volatile @Nullable InOrder order;

    /** What another node's operators have counted of the same run. */
    public void add(Counts other) {
      rows.add(other.rows());
      removed.add(other.removed());
      blocks.add(other.blocks());
      other
          .rowsOfChunks()
          .forEach(
              (chunkId, kept) ->
                  rowsOfChunks.computeIfAbsent(chunkId, _ -> new LongAdder()).add(kept));
    }

    /** What another node's operators have counted in loops of their own. */
    public synchronized void addLoops(Counts other) {
      add(other);
      loops += other.loops();
    }

    /** Notes what became of a node's part of a scan. Parts that fared alike are summed. */
    public synchronized void add(NodeWork work) {
      for (int i = 0; i < nodes.size(); i++) {
        if (nodes.get(i).isAlike(work)) {
          nodes.set(i, nodes.get(i).plus(work));
          return;
        }
      }
      nodes.add(work);
    }

    /** What was counted, once all operators have ended. */
    public Counts counts() {
      var ofChunks = new TreeMap<Long, Long>();
      rowsOfChunks.forEach((chunkId, kept) -> ofChunks.put(chunkId, kept.sum()));
      return new Counts(rows(), loops(), removed(), blocks(), ofChunks);
    }

    /** See {@link #add(NodeWork)}. */
    public synchronized List<NodeWork> nodes() {
      return List.copyOf(nodes);
    }

    /** One more operator begins; operators of the same run are one loop. */
    public synchronized void begin(@Nullable Object run) {
      operators++;
      if (run == null || !run.equals(lastRun)) {
        loops++;
      }
      lastRun = run;
    }

    /** The loops after the first {@code before} were the parts of one. */
    public synchronized void joinLoops(int before) {
      if (loops > before + 1) {
        operators = Math.max(1, operators * (before + 1) / loops);
        loops = before + 1;
      }
    }

    /** An operator took this long for more rows. */
    public void gave(long count, long took, boolean isFirst) {
      rows.add(count);
      nanos.add(took);
      if (isFirst) {
        firstNanos.add(took);
      }
    }

    /** A scan has read a block of a chunk, with so many columns, and kept so many rows of it. */
    public void read(long chunkId, int columns, int kept, int dropped) {
      blocks.add(columns);
      removed.add(dropped);
      rowsOfChunks.computeIfAbsent(chunkId, _ -> new LongAdder()).add(kept);
    }

    /** A scan begins to read by the index with this OID, or by none for 0. */
    public void goesBy(int oid) {
      index = oid;
    }

    /** What {@link #goesBy} was told last. */
    public int index() {
      return index;
    }

    /** A scan gives its rows in an index's order; null if it has given that up. */
    public void goesIn(@Nullable InOrder given) {
      order = given;
    }

    /** What {@link #goesIn} was told last. */
    public @Nullable InOrder order() {
      return order;
    }

    /** How often it ran. */
    public synchronized int loops() {
      return loops;
    }

    /** Rows given, of all loops. */
    public long rows() {
      return rows.sum();
    }

    /** Rows that the filter of a scan has removed, of all loops. */
    public long removed() {
      return removed.sum();
    }

    /** Blocks of columns that a scan has read, of all loops. */
    public long blocks() {
      return blocks.sum();
    }

    /** Rows given of a chunk, of all loops; null when nothing of it was read. */
    public @Nullable Long rowsOf(long chunkId) {
      LongAdder ofChunk = rowsOfChunks.get(chunkId);
      return ofChunk == null ? null : ofChunk.sum();
    }

    /** Time to the first rows, of an average operator. */
    public synchronized double firstNanos() {
      return (double) firstNanos.sum() / Math.max(1, operators);
    }

    /** Time that an average operator took, inputs included. */
    public synchronized double nanos() {
      return (double) nanos.sum() / Math.max(1, operators);
    }
  }

  /**
   * The order in which a scan gives the rows of a sort.
   *
   * @param hasAllKeys whether nothing is left to sort
   */
  public record InOrder(IndexOrder index, boolean hasAllKeys) {}

  /** The counts of a {@link Measure}. */
  public record Counts(
      long rows, int loops, long removed, long blocks, Map<Long, Long> rowsOfChunks) {}

  /**
   * What a node of the cluster did for a scan.
   *
   * @param node null when no node could be asked
   * @param rows the rows that the node read, before the filter
   * @param bytes the size of its answer; 0 for the leader
   * @param refusal why the leader read the rows in its place; null when it did not
   */
  public record NodeWork(
      @Nullable String node,
      int chunks,
      long rows,
      long nanos,
      long bytes,
      @Nullable String refusal) {

    private boolean isAlike(NodeWork other) {
      return Objects.equals(node, other.node) && Objects.equals(refusal, other.refusal);
    }

    private NodeWork plus(NodeWork other) {
      return new NodeWork(
          node,
          chunks + other.chunks,
          rows + other.rows,
          nanos + other.nanos,
          bytes + other.bytes,
          refusal);
    }
  }

  /** The measure of a node, made when first asked for. */
  public Measure of(PhysicalPlan node) {
    return byNode.computeIfAbsent(node, _ -> new Measure());
  }

  /** The measure of a node; null when it never ran. */
  public @Nullable Measure find(PhysicalPlan node) {
    return byNode.get(node);
  }

  /** {@code part} runs as a part of {@code whole}'s operator. */
  public void join(PhysicalPlan part, PhysicalPlan whole) {
    byNode.put(part, of(whole));
  }

  /** Notes that another plan was started in a node's place. */
  public void substitute(PhysicalPlan node, PhysicalPlan other) {
    substitutes.putIfAbsent(node, other);
  }

  /** The plan that was started in a node's place; null for none. */
  public @Nullable PhysicalPlan substituteOf(PhysicalPlan node) {
    return substitutes.get(node);
  }

  /** Whether any node of a plan has run. */
  public boolean hasRun(PhysicalPlan plan) {
    return Plans.has(plan, node -> find(node) != null && of(node).loops() > 0);
  }

  /** Forgets a part of the plan that begins anew. */
  public void forget(PhysicalPlan part) {
    Plans.visit(part, byNode::remove);
  }

  /** Forgets everything: the plan begins anew. */
  synchronized void clear() {
    triggers.clear();
    byNode.clear();
    substitutes.clear();
  }
}
