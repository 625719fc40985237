package org.orrery.sql.job.policy;

import java.util.List;
import java.util.Objects;
import org.orrery.sql.job.JobConfig;

/** The kinds of policies. */
enum PolicyKind {
  RETENTION("retention policy", "Retention Policy", "policy_retention"),
  COLUMNSTORE("columnstore policy", "Columnstore Policy", "policy_compression"),
  REORDER("reorder policy", "Reorder Policy", "policy_reorder"),
  REFRESH(
      "continuous aggregate policy",
      "Refresh Continuous Aggregate Policy",
      "policy_refresh_continuous_aggregate");

  private final String noun;
  private final String title;
  private final String procedure;

  PolicyKind(String noun, String title, String procedure) {
    this.noun = noun;
    this.title = title;
    this.procedure = procedure;
  }

  /** What messages call it. */
  String noun() {
    return noun;
  }

  /** Its application's name, without the job's number. */
  String title() {
    return title;
  }

  /** The procedure that is its body. */
  String procedure() {
    return procedure;
  }

  /** Whether two policies of this kind work on the same rows, whatever else has been tuned. */
  boolean isSame(JobConfig a, JobConfig b) {
    return switch (this) {
      case RETENTION -> a.agreesWith(b, PolicyAge.OF_RETENTION.keys());
      case COLUMNSTORE -> a.agreesWith(b, PolicyAge.OF_COLUMNSTORE.keys());
      case REFRESH -> a.agreesWith(b, List.of(RefreshPolicy.START, RefreshPolicy.END));
      case REORDER -> Objects.equals(a.text(ReorderPolicy.INDEX), b.text(ReorderPolicy.INDEX));
    };
  }

  /** What messages call the thing that it is for. */
  String about(String name) {
    return (this == REFRESH ? "\"" : "hypertable \"") + name + "\"";
  }
}
