package org.orrery.sql.catalog;

/**
 * An operator that a user has made.
 *
 * @param left OID of the left operand's type; 0 for a prefix operator
 * @param right OID of the right operand's type
 * @param function OID of the function that computes it; 0 for a shell, which only keeps a name that
 *     another operator has given as its commutator or negator
 * @param commutator symbol of the operator that gives the same with its operands turned round;
 *     empty for none. The operator need not exist.
 * @param negator symbol of the operator that gives the opposite, likewise
 * @param restriction OID of the function that estimates how many rows a condition leaves; 0 for
 *     none
 * @param join the same for joins
 */
public record OperatorEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    int left,
    int right,
    int function,
    String commutator,
    String negator,
    int restriction,
    int join,
    boolean canMerge,
    boolean canHash)
    implements ObjectEntry {

  /** A copy with another schema or owner. */
  public OperatorEntry with(int newSchemaOid, int newOwnerOid) {
    return new OperatorEntry(
        oid,
        newSchemaOid,
        name,
        newOwnerOid,
        left,
        right,
        function,
        commutator,
        negator,
        restriction,
        join,
        canMerge,
        canHash);
  }

  /** A copy with other estimators. */
  public OperatorEntry withEstimators(int newRestriction, int newJoin) {
    return new OperatorEntry(
        oid,
        schemaOid,
        name,
        ownerOid,
        left,
        right,
        function,
        commutator,
        negator,
        newRestriction,
        newJoin,
        canMerge,
        canHash);
  }

  /** What no other operator of the schema has: its symbol with its operands' types. */
  @Override
  public String storedName() {
    return name + " " + Integer.toUnsignedString(left) + " " + Integer.toUnsignedString(right);
  }

  @Override
  public int classOid() {
    return SystemClasses.PG_OPERATOR;
  }

  @Override
  public int kind() {
    return CatalogKeys.OPERATOR;
  }

  @Override
  public int namespace() {
    return schemaOid;
  }

  @Override
  public void declare(Edges edges) {
    edges.onType(left).onType(right).onFunction(function);
  }

  @Override
  public OperatorEntry ownedBy(int roleOid) {
    return with(schemaOid, roleOid);
  }
}
