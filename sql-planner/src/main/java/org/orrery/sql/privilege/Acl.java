package org.orrery.sql.privilege;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.system.AclItem;

/**
 * The grants on an object: at most one item for each grantee and grantor. An object without a list
 * has the list of {@link #byDefault}.
 */
public record Acl(List<AclItem> items) {

  /** The grantee that is everybody. */
  public static final int PUBLIC = 0;

  /** No grants. */
  public static final Acl NONE = new Acl(List.of());

  public Acl {
    items = List.copyOf(items);
  }

  /** The grants on a new object of an owner. */
  public static Acl byDefault(Grantable kind, int owner) {
    var items = new ArrayList<AclItem>();
    if (kind.ofPublic() != 0) {
      items.add(new AclItem(PUBLIC, owner, kind.ofPublic(), 0));
    }
    if (kind != Grantable.COLUMN) {
      items.add(new AclItem(owner, owner, kind.all(), 0));
    }
    return new Acl(items);
  }

  /** The privileges that these roles have together. */
  public int privileges(Set<Integer> roles) {
    int found = 0;
    for (AclItem item : items) {
      if (item.grantee() == PUBLIC || roles.contains(item.grantee())) {
        found |= item.privileges();
      }
    }
    return found;
  }

  /** The privileges that these roles may grant, not counting an owner's rights. */
  public int options(Set<Integer> roles) {
    int found = 0;
    for (AclItem item : items) {
      if (item.grantee() == PUBLIC || roles.contains(item.grantee())) {
        found |= item.options();
      }
    }
    return found;
  }

  /**
   * With more granted.
   *
   * @param options which of the privileges the grantee may grant on
   * @throws OrreryException {@code 0LP01} when options would go back to the grantor, or to whom it
   *     has them from
   */
  public Acl grant(int owner, int grantee, int grantor, int privileges, int options) {
    if (options != 0
        && grantor != owner
        && grantee != owner
        && sources(owner, grantor, options).contains(grantee)) {
      throw OrreryException.of(
          SqlState.INVALID_GRANT_OPERATION,
          "grant options cannot be granted back to your own grantor");
    }
    AclItem old = item(grantee, grantor);
    return with(
        new AclItem(grantee, grantor, old.privileges() | privileges, old.options() | options));
  }

  /** A role, and the roles from which it has options at first or second hand. */
  private List<Integer> sources(int owner, int role, int options) {
    var found = new ArrayList<>(List.of(role));
    for (int i = 0; i < found.size(); i++) {
      for (AclItem item : items) {
        if (item.grantee() == found.get(i)
            && (item.options() & options) != 0
            && item.grantor() != owner
            && !found.contains(item.grantor())) {
          found.add(item.grantor());
        }
      }
    }
    return found;
  }

  /**
   * With less granted.
   *
   * @param isOptionOnly whether the grantee keeps the privileges and may only not grant them on
   * @param isCascade whether what the grantee granted by them goes too
   * @throws OrreryException {@code 2BP01} when the grantee has passed a privilege on and there is
   *     no cascade
   */
  public Acl revoke(
      int owner,
      int grantee,
      int grantor,
      int privileges,
      boolean isOptionOnly,
      boolean isCascade) {
    AclItem old = item(grantee, grantor);
    var changed =
        new AclItem(
            grantee,
            grantor,
            isOptionOnly ? old.privileges() : old.privileges() & ~privileges,
            old.options() & ~privileges);
    Acl next = with(changed);
    int lost = old.options() & privileges;
    for (AclItem item : next.items) {
      // Earlier builds let a role grant options to itself, which must not keep them alive.
      if (item.grantee() == grantee && item.grantor() != grantee) {
        lost &= ~item.options();
      }
    }
    return lost == 0 || grantee == owner
        ? next
        : next.withoutGrantsOf(owner, grantee, lost, isCascade);
  }

  private Acl withoutGrantsOf(int owner, int grantor, int privileges, boolean isCascade) {
    Acl next = this;
    for (AclItem item : items) {
      if (item.grantor() != grantor || (item.privileges() & privileges) == 0) {
        continue;
      }
      if (!isCascade) {
        throw OrreryException.of(
                SqlState.DEPENDENT_OBJECTS_STILL_EXIST, "dependent privileges exist")
            .withHint("Use CASCADE to revoke them too.");
      }
      next = next.revoke(owner, item.grantee(), grantor, privileges, false, true);
    }
    return next;
  }

  private AclItem item(int grantee, int grantor) {
    for (AclItem item : items) {
      if (item.grantee() == grantee && item.grantor() == grantor) {
        return item;
      }
    }
    return new AclItem(grantee, grantor, 0, 0);
  }

  private Acl with(AclItem changed) {
    var next = new ArrayList<AclItem>();
    boolean isThere = false;
    for (AclItem item : items) {
      boolean isIt = item.grantee() == changed.grantee() && item.grantor() == changed.grantor();
      isThere |= isIt;
      next.add(isIt ? changed : item);
    }
    if (!isThere) {
      next.add(changed);
    }
    next.removeIf(item -> item.privileges() == 0 && item.options() == 0);
    return new Acl(next);
  }

  /** This list in the order of default privileges: by grantee. */
  public Acl sorted() {
    return new Acl(
        items.stream()
            .sorted(Comparator.comparing(AclItem::grantee, Integer::compareUnsigned))
            .toList());
  }

  /** This list with a new owner in the place of the old owner. */
  public Acl withOwner(int oldOwner, int newOwner) {
    Acl next = NONE;
    for (AclItem item : items) {
      int grantee = item.grantee() == oldOwner ? newOwner : item.grantee();
      int grantor = item.grantor() == oldOwner ? newOwner : item.grantor();
      AclItem there = next.item(grantee, grantor);
      next =
          next.with(
              new AclItem(
                  grantee,
                  grantor,
                  there.privileges() | item.privileges(),
                  there.options() | item.options()));
    }
    return next;
  }

  /** Without anything granted to a role, and what others have from it. */
  public Acl without(int owner, int role) {
    Acl next = this;
    for (AclItem item : items) {
      if (item.grantee() == role) {
        next = next.revoke(owner, role, item.grantor(), item.privileges(), false, true);
      }
    }
    return next;
  }
}
