package org.orrery.server.http;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.orrery.cluster.StorageUsage;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.statistics.StatementLatencies;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * One answer to {@code /metrics}; {@code docs/monitoring.md} lists the metrics.
 *
 * <p>Each scrape has a registry of its own. Nodes and engines come and go while the process lives,
 * and their series go with them. No other class names Micrometer, so a start does not load it.
 */
final class Scrape {

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double MICROS_PER_SECOND = 1e6;
  private static final double MILLIS_PER_SECOND = 1e3;

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  private Scrape() {}

  /** All metrics in Prometheus' text format 0.0.4. */
  static String of(NodeProbe probe) {
    var scrape = new Scrape();
    try {
      scrape.self(probe);
      probe.nodes().forEach(scrape::node);
      scrape.process();
      probe.engine().ifPresent(scrape::engine);
      return scrape.registry.scrape();
    } finally {
      scrape.registry.close();
    }
  }

  private void self(NodeProbe probe) {
    NodeStatus self = probe.self();
    // Micrometer knows such a metric by the dot, which it then writes as an underscore.
    gauge(
        "server.info",
        "The node's name and version",
        1,
        "node",
        self.name(),
        "version",
        self.version());
    flag("server_ready", "Whether queries are answered", probe.isReady());
    flag("cluster_leader", "Whether this node leads or is alone", probe.leads());
    gauge("cluster_term", "Grows with each election", self.progress().term());
    counter("cluster_parsed_rows_total", "Rows parsed for leaders", probe.parsedRows());
    counter(
        "cluster_written_segments_total",
        "Segments sealed or merged for leaders",
        probe.writtenSegments());
    counter(
        "cluster_away_reads_total", "Requests for bytes that other nodes keep", probe.awayReads());
    gauge("storage_disk_free_bytes", "Free on the data's volume", self.freeBytes());
    gauge("storage_disk_size_bytes", "Size of the data's volume", self.volumeBytes());
  }

  private void node(NodeStatus node) {
    String name = node.name();
    for (NodeStatus.Role role : NodeStatus.Role.values()) {
      flag(
          "cluster_node_role",
          "1 for the node's role",
          node.role() == role,
          "node",
          name,
          "role",
          word(role));
    }
    for (NodeStatus.State state : NodeStatus.State.values()) {
      flag(
          "cluster_node_state",
          "1 for the node's state",
          node.state() == state,
          "node",
          name,
          "state",
          word(state));
    }
    NodeStatus.Progress progress = node.progress();
    gauge(
        "cluster_node_durable_index",
        "Last change on the node's disk",
        progress.durableIndex(),
        "node",
        name);
    gauge(
        "cluster_node_applied_index",
        "Last change in the node's files",
        progress.appliedIndex(),
        "node",
        name);
    gauge(
        "cluster_node_lag_bytes",
        "Changes that the node's disk lacks",
        progress.lagBytes(),
        "node",
        name);
    gauge(
        "cluster_node_silent_seconds",
        "Since the node's last answer",
        progress.silentMicros() / MICROS_PER_SECOND,
        "node",
        name);
  }

  private void process() {
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    gauge("jvm_heap_used_bytes", "Heap in use, garbage included", heap.getUsed());
    gauge("jvm_heap_max_bytes", "Largest size of the heap", heap.getMax());
    for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
      double seconds = each.getCollectionTime() / MILLIS_PER_SECOND;
      counter(
          "jvm_gc_collections",
          "Garbage collections",
          each.getCollectionCount(),
          "collector",
          each.getName());
      counter(
          "jvm_gc_seconds", "Time in garbage collections", seconds, "collector", each.getName());
    }
    long uptimeMillis = ManagementFactory.getRuntimeMXBean().getUptime();
    gauge("server_uptime_seconds", "Since the process started", uptimeMillis / MILLIS_PER_SECOND);
    Optional<Duration> processor = ProcessHandle.current().info().totalCpuDuration();
    processor.ifPresent(
        time ->
            counter(
                "server_processor_seconds", "Processor time", time.toNanos() / NANOS_PER_SECOND));
  }

  private void engine(EngineFigures engine) {
    StorageUsage storage = engine.storage();
    gauge("storage_log_bytes", "Files of the log that hold entries", storage.log().totalBytes());
    gauge("storage_log_cap_bytes", "Size of the log that forces sealing", storage.log().capBytes());
    counter("storage_log_written_bytes", "Made durable in the log", storage.log().durableLsn());
    gauge("storage_chunks", "Chunks, plain tables included", storage.chunkCount());
    gauge("storage_segment_bytes", "Size of the sealed files", storage.segmentBytes());
    gauge("storage_hot_bytes", "Heap for rows that are not sealed", storage.hotBytes());
    gauge("storage_quarantined_segments", "Damaged files", engine.quarantinedCount());
    gauge("sql_query_memory_bytes", "Heap that queries hold", engine.queryBytes());
    for (SessionActivity.State state : SessionActivity.State.values()) {
      long count = engine.sessions().counts().getOrDefault(state, 0L);
      gauge("sql_sessions", "Open sessions", count, "state", word(state));
    }
    gauge("sql_sessions_max", "The setting max_connections", engine.sessions().countMax());
    work(engine.work());
    statements(engine.statements());
  }

  private void work(EngineFigures.Work work) {
    counter("sql_transactions", "Ended transactions", work.committed(), "outcome", "commit");
    counter("sql_transactions", "Ended transactions", work.rolledBack(), "outcome", "rollback");
    counter("sql_deadlocks", "Deadlocks", work.deadlocks());
    counter("sql_rows", "Written rows", work.inserted(), "change", "insert");
    counter("sql_rows", "Written rows", work.updated(), "change", "update");
    counter("sql_rows", "Written rows", work.deleted(), "change", "delete");
  }

  /** Micrometer's histograms do their own counting, so ours goes to the registry beneath it. */
  private void statements(StatementLatencies.Counts counts) {
    counter("sql_errors", "Errors that clients were told", counts.errorCount());
    var buckets = ClassicHistogramBuckets.builder();
    for (StatementLatencies.Bucket bucket : counts.buckets()) {
      boolean isLast = bucket.nanosMax() == Long.MAX_VALUE;
      buckets.bucket(
          isLast ? Double.POSITIVE_INFINITY : bucket.nanosMax() / NANOS_PER_SECOND, bucket.count());
    }
    HistogramSnapshot histogram =
        HistogramSnapshot.builder()
            .name("orrery_sql_statement_seconds")
            .help("Times of clients' statements")
            .dataPoint(
                HistogramSnapshot.HistogramDataPointSnapshot.builder()
                    .classicHistogramBuckets(buckets.build())
                    .sum(counts.sumNanos() / NANOS_PER_SECOND)
                    .build())
            .build();
    Collector collector = () -> histogram;
    registry.getPrometheusRegistry().register(collector);
  }

  private void flag(String name, String help, boolean isSet, String... labels) {
    gauge(name, help, isSet ? 1 : 0, labels);
  }

  /** A value below 0 is not known, and left out. */
  private void gauge(String name, String help, Number value, String... labels) {
    if (value.doubleValue() >= 0) {
      Gauge.builder("orrery_" + name, () -> value)
          .description(help)
          .tags(labels)
          .register(registry);
    }
  }

  private void counter(String name, String help, Number value, String... labels) {
    if (value.doubleValue() >= 0) {
      // The registry holds the counted object weakly, and this one outlives it.
      FunctionCounter.builder("orrery_" + name, this, _ -> value.doubleValue())
          .description(help)
          .tags(labels)
          .register(registry);
    }
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
