package org.orrery.sql.command.role;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.largeobject.LargeObjects;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** ALTER LARGE OBJECT, and the objects that COMMENT names. */
public final class LargeObjectCommands {

  private final SessionAccess session;

  public LargeObjectCommands(SessionAccess session) {
    this.session = session;
  }

  /** ALTER LARGE OBJECT … OWNER TO; its tag. */
  public String changeOwner(AlterStatement.ChangeOwner change) {
    int oid = oid(change.object());
    RoleEntry owner = Roles.find(session, change.newOwner());
    var objects = LargeObjects.of(session);
    SecuredObject object = objects.secured(oid);
    if (owner.oid() != object.owner()) {
      new Ownership(session).checkGiven(object, owner, 0);
      objects.give(oid, owner.oid());
    }
    return "ALTER LARGE OBJECT";
  }

  /**
   * An object that the session's role owns.
   *
   * @throws OrreryException {@code 42704} when there is none, {@code 42501} for one of others
   */
  public int owned(ObjectReference reference) {
    int oid = oid(reference);
    LargeObjects.of(session).requireOwner(oid);
    return oid;
  }

  /** An object as privileges see it. */
  SecuredObject secured(ObjectReference reference) {
    return LargeObjects.of(session).secured(oid(reference));
  }

  private static int oid(ObjectReference reference) {
    String number = reference.name().name();
    try {
      return Integer.parseUnsignedInt(number);
    } catch (NumberFormatException e) {
      throw OrreryException.of(
              SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
              "value \"%s\" is out of range for type oid",
              number)
          .causedBy(e);
    }
  }
}
