package org.orrery.sql.command;

import java.util.Map;
import java.util.Objects;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.CommentEntry;
import org.orrery.sql.parser.ast.DdlStatement.Comment;
import org.orrery.sql.session.SessionAccess;

/** COMMENT. */
final class CommentCommand {

  private final SessionAccess session;

  CommentCommand(SessionAccess session) {
    this.session = session;
  }

  String run(Comment comment) {
    OwnedTargets.Target target = new OwnedTargets(session).find(comment.kind(), comment.object());
    if (target == null) {
      return "COMMENT";
    }

    String text = comment.comment();
    CatalogValue catalog = session.catalog();
    CommentEntry before = catalog.comment(target.classOid(), target.oid());
    CommentEntry after =
        Objects.requireNonNullElseGet(
                before, () -> new CommentEntry(target.classOid(), target.oid(), Map.of()))
            .with(target.part(), text == null || text.isEmpty() ? null : text);
    var change = new CatalogChange(catalog).put(after);
    if (target.depends() != null) {
      change.dependOn(target.depends());
    }
    session.apply(change);
    return "COMMENT";
  }
}
