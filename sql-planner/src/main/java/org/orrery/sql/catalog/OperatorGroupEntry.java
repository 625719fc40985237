package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.sql.catalog.Dependency.Kind;

/** An operator class or family that a user has made. Sorts and groups may use it; no index does. */
public sealed interface OperatorGroupEntry extends NamedEntry {

  /**
   * A row of {@code pg_amop} or {@code pg_amproc}.
   *
   * @param number the strategy or the support function's number
   * @param objectOid the operator or function
   * @param sortFamilyOid the family that orders the results of an ordering operator; else 0
   */
  record Member(
      int oid,
      boolean isOperator,
      int number,
      int leftOid,
      int rightOid,
      int objectOid,
      int sortFamilyOid) {

    /** The address of the row. */
    public ObjectAddress address() {
      return ObjectAddress.of(isOperator ? SystemClasses.PG_AMOP : SystemClasses.PG_AMPROC, oid);
    }

    /** The address of the operator or function. */
    public ObjectAddress object() {
      return ObjectAddress.of(
          isOperator ? SystemClasses.PG_OPERATOR : SystemClasses.PG_PROC, objectOid);
    }

    /** Whether another member takes the same place in a family. */
    public boolean hasPlaceOf(Member other) {
      return isOperator == other.isOperator
          && number == other.number
          && leftOid == other.leftOid
          && rightOid == other.rightOid;
    }
  }

  /** The schema. */
  int schemaOid();

  /** The name of the index access method. */
  String method();

  /** The family that the members are in. */
  int familyOid();

  /** The members that go with this entry. */
  List<Member> members();

  @Override
  default int namespace() {
    return schemaOid();
  }

  @Override
  default String storedName() {
    return method() + " " + name();
  }

  @Override
  default String describe(ObjectAddress object, ObjectNaming naming) {
    for (Member member : members()) {
      if (member.address().equals(object)) {
        return "%s %d (%s, %s) of %s: %s"
            .formatted(
                member.isOperator() ? "operator" : "function",
                member.number(),
                withoutNoun(naming.of(ObjectAddress.type(member.leftOid()))),
                withoutNoun(naming.of(ObjectAddress.type(member.rightOid()))),
                naming.of(ObjectAddress.of(SystemClasses.PG_OPFAMILY, familyOid())),
                withoutNoun(naming.of(member.object())));
      }
    }
    return noun() + " " + naming.qualified(schemaOid(), name()) + " for access method " + method();
  }

  private static String withoutNoun(String description) {
    return description.substring(description.indexOf(' ') + 1);
  }

  /** An operator family, with the members that were added to it apart from any class. */
  record OperatorFamily(
      int oid, int schemaOid, String name, int ownerOid, String method, List<Member> members)
      implements OperatorGroupEntry {

    public OperatorFamily {
      members = List.copyOf(members);
    }

    /** The same family with other members. */
    public OperatorFamily with(List<Member> newMembers) {
      return new OperatorFamily(oid, schemaOid, name, ownerOid, method, newMembers);
    }

    @Override
    public int familyOid() {
      return oid;
    }

    @Override
    public int classOid() {
      return SystemClasses.PG_OPFAMILY;
    }

    @Override
    public String noun() {
      return "operator family";
    }

    @Override
    public OperatorFamily withPlace(int newNamespace, String newName, int newOwnerOid) {
      return new OperatorFamily(oid, newNamespace, newName, newOwnerOid, method, members);
    }

    @Override
    public void declare(Edges edges) {
      int methodOid = AccessMethodEntry.oidOf(edges.catalog(), method);
      edges.on(ObjectAddress.of(SystemClasses.PG_AM, methodOid), Kind.AUTOMATIC);
      for (Member member : members) {
        edges
            .object(member.address())
            .on(ObjectAddress.of(this), Kind.AUTOMATIC)
            .on(member.object(), Kind.AUTOMATIC)
            .on(
                ObjectAddress.of(SystemClasses.PG_OPFAMILY, member.sortFamilyOid()),
                Kind.AUTOMATIC);
      }
    }

    @Override
    public ObjectEntry without(ObjectAddress object) {
      return with(members.stream().filter(each -> !each.address().equals(object)).toList());
    }
  }

  /**
   * An operator class.
   *
   * @param storageOid the type that an index would store; 0 when that is the indexed type
   */
  record OperatorClass(
      int oid,
      int schemaOid,
      String name,
      int ownerOid,
      String method,
      int familyOid,
      int typeOid,
      boolean isDefault,
      int storageOid,
      List<Member> members)
      implements OperatorGroupEntry {

    public OperatorClass {
      members = List.copyOf(members);
    }

    @Override
    public int classOid() {
      return SystemClasses.PG_OPCLASS;
    }

    @Override
    public String noun() {
      return "operator class";
    }

    @Override
    public OperatorClass withPlace(int newNamespace, String newName, int newOwnerOid) {
      return new OperatorClass(
          oid,
          newNamespace,
          newName,
          newOwnerOid,
          method,
          familyOid,
          typeOid,
          isDefault,
          storageOid,
          members);
    }

    @Override
    public void declare(Edges edges) {
      edges
          .on(ObjectAddress.of(SystemClasses.PG_OPFAMILY, familyOid), Kind.AUTOMATIC)
          .onType(typeOid)
          .onType(storageOid);
      for (Member member : members) {
        edges
            .object(member.address())
            .on(ObjectAddress.of(this), Kind.INTERNAL)
            .on(member.object(), Kind.NORMAL)
            .on(ObjectAddress.of(SystemClasses.PG_OPFAMILY, member.sortFamilyOid()), Kind.NORMAL);
      }
    }
  }
}
