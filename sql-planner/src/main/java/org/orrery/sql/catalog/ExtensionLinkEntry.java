package org.orrery.sql.catalog;

/**
 * Ties a user's object to an extension, with which the object is dropped. The entry goes with the
 * object.
 *
 * @param isMember true after ALTER EXTENSION ADD, so that the object cannot be dropped alone; false
 *     after DEPENDS ON EXTENSION
 */
public record ExtensionLinkEntry(
    int oid, int objectClassOid, int objectOid, int extensionOid, boolean isMember)
    implements ObjectEntry {

  private static final int KIND = 42;

  @Override
  public String name() {
    return isMember ? "member" : Integer.toUnsignedString(extensionOid);
  }

  @Override
  public int classOid() {
    return 0;
  }

  @Override
  public int kind() {
    return KIND;
  }

  @Override
  public int namespace() {
    return objectOid;
  }

  @Override
  public void declare(Edges edges) {
    edges
        .from(ObjectAddress.of(objectClassOid, objectOid))
        .on(
            ObjectAddress.of(SystemClasses.PG_EXTENSION, extensionOid),
            isMember ? Dependency.Kind.EXTENSION : Dependency.Kind.WITH_EXTENSION);
  }
}
