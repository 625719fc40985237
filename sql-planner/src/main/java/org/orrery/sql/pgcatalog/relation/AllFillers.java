package org.orrery.sql.pgcatalog.relation;

import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.text.StatisticsObjects;

/** Names everything that fills a relation. */
public final class AllFillers {

  private AllFillers() {}

  /** Adds all. */
  public static void addTo(Fillers to) {
    var types = new TypeFacts();
    ClassRows.addTo(to);
    new AttributeRows(types).addTo(to);
    new ConstraintRows(types).addTo(to);
    new TypeRows(types).addTo(to);
    new ProcedureRows().addTo(to);
    TriggerRows.addTo(to);
    PolicyRows.addTo(to);
    RewriteRows.addTo(to);
    PublicationRows.addTo(to);
    ForeignDataRows.addTo(to);
    to.pg("pg_event_trigger", EventTriggerRows::fill);
    new OperatorRows().addTo(to);
    StaticRows.addTo(to);
    SearchRows.addTo(to);
    RoleRows.addTo(to);
    DatabaseRows.addTo(to);
    DescriptionRows.addTo(to);
    ViewRows.addTo(to);
    DependencyRows.addTo(to);
    LockRows.addTo(to);
    ActivityRows.addTo(to);
    ProgressRows.addTo(to);
    ClusterRows.addTo(to);
    StatementRows.addTo(to);
    PreparedRows.addTo(to);
    DamageRows.addTo(to);
    StatisticsRows.addTo(to);
    StatisticsObjects.addTo(to);
    JointStatisticsRows.addTo(to);
    SequenceRows.addTo(to);
    LargeObjectRows.addTo(to);
    new InheritanceRows(types).addTo(to);
  }
}
