package org.orrery.sql.pgcatalog.relation;

import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.LargeObjectSource;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.role.SecuredObject;

/** {@code pg_largeobject} and {@code pg_largeobject_metadata}. */
final class LargeObjectRows {

  /** Bytes of a page that PostgreSQL shows. */
  private static final int PAGE_BYTES = 2048;

  private LargeObjectRows() {}

  static void addTo(Fillers to) {
    to.session("pg_catalog.pg_largeobject_metadata", LargeObjectRows::objects);
    to.session("pg_catalog.pg_largeobject", LargeObjectRows::pages);
  }

  private static void objects(EvaluationContext context, RowWriter rows) {
    for (int[] object : context.session(LargeObjectSource.class).all()) {
      SecuredObject secured = SecuredObject.ofLargeObject(object[0], object[1]);
      rows.row()
          .set("oid", object[0])
          .set("lomowner", object[1])
          .set("lomacl", AclColumns.of(SessionInfo.of(context).catalog(), secured));
    }
  }

  private static void pages(EvaluationContext context, RowWriter rows) {
    LargeObjectSource source = context.session(LargeObjectSource.class);
    for (int[] object : source.all()) {
      int oid = object[0];
      if (rows.wants("loid", oid)) {
        source.forEachPiece(
            oid,
            PAGE_BYTES,
            piece ->
                rows.row().set("loid", oid).set("pageno", piece.page()).set("data", piece.data()));
      }
    }
  }
}
