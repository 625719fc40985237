package org.orrery.sql.largeobject;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.CommentEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.pgcatalog.LargeObjectSource;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.Transaction;

/** The large objects of a database as a session uses them. Thread: the session's. */
public final class LargeObjects implements LargeObjectSource {

  /** INV_WRITE of {@code lo_open}. */
  private static final int WRITE = 0x20000;

  /** INV_READ of {@code lo_open}. */
  private static final int READ = 0x40000;

  /** Four terabytes. */
  private static final long BYTES_MAX = 1L << 42;

  private final SessionAccess session;
  private final LargeObjectStore store;
  private final IntSupplier marks;
  private final List<@Nullable Open> open = new ArrayList<>();
  private @Nullable Transaction openedIn;

  /**
   * None open yet.
   *
   * @param marks gives a greater number each time, for {@link #closeFrom}
   */
  public LargeObjects(SessionAccess session, IntSupplier marks) {
    this.marks = marks;
    this.session = session;
    this.store = new LargeObjectStore(session);
  }

  /** Those of a session. */
  public static LargeObjects of(SessionAccess session) {
    return session.part(LargeObjects.class);
  }

  /** An object that the client reads and writes by a number. */
  private static final class Open {
    private final int oid;
    private final boolean mayWrite;
    private final int mark;
    private long position;

    Open(int oid, boolean mayWrite, int mark) {
      this.mark = mark;
      this.oid = oid;
      this.mayWrite = mayWrite;
    }
  }

  @Override
  public List<int[]> all() {
    return store.all();
  }

  @Override
  public void forEachPiece(int oid, int bytes, Consumer<Piece> visitor) {
    store.forEachPage(
        oid,
        page -> {
          byte[] data = page.data();
          for (int at = 0; at < data.length; at += bytes) {
            visitor.accept(
                new Piece(
                    (page.number() * LargeObjectStore.PAGE_BYTES + at) / bytes,
                    Arrays.copyOfRange(data, at, Math.min(data.length, at + bytes))));
          }
        });
  }

  private static OrreryException missing(int oid) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT, "large object %s does not exist", Integer.toUnsignedString(oid));
  }

  /**
   * An object with its owner, as privileges see it.
   *
   * @throws OrreryException {@code 42704} when there is none
   */
  public SecuredObject secured(int oid) {
    int owner = store.owner(oid);
    if (owner == 0) {
      throw missing(oid);
    }
    return SecuredObject.ofLargeObject(oid, owner);
  }

  /** Whether {@code lo_compat_privileges} lets everybody at all objects, as before 9.0. */
  private boolean isOpenToAll() {
    return session.settings().isOn("lo_compat_privileges");
  }

  /** Refuses with {@code 42704} what is not there, with {@code 42501} what others own. */
  public void requireOwner(int oid) {
    session.permissions().requireOwner(secured(oid));
  }

  /** Opening for writing needs the right to read, too. */
  private void requireAccess(int oid, boolean mayWrite) {
    SecuredObject object = secured(oid);
    if (!isOpenToAll()) {
      session
          .permissions()
          .require(
              object,
              mayWrite
                  ? Privilege.set(Privilege.SELECT, Privilege.UPDATE)
                  : Privilege.SELECT.bit());
    }
  }

  /** {@code lo_create}: an empty object; 0 for any free OID. */
  public int create(int wanted) {
    session.checkWritable("lo_create()");
    int oid = wanted == 0 ? (int) session.tables().catalog().allocateOids(1) : wanted;
    if (store.owner(oid) != 0) {
      throw OrreryException.of(
              SqlState.UNIQUE_VIOLATION,
              "duplicate key value violates unique constraint"
                  + " \"pg_largeobject_metadata_oid_index\"")
          .withDetail("Key (oid)=(" + Integer.toUnsignedString(oid) + ") already exists.")
          .about(
              ErrorSubject.constraint(
                  "pg_catalog", "pg_largeobject_metadata", "pg_largeobject_metadata_oid_index"));
    }
    int owner = session.currentRole().oid();
    Roles.keep(session, owner);
    store.create(oid, owner);
    return oid;
  }

  /** {@code lo_unlink}. */
  public void remove(int oid) {
    session.checkWritable("lo_unlink()");
    if (!isOpenToAll()) {
      requireOwner(oid);
    }
    open.replaceAll(each -> each == null || each.oid == oid ? null : each);
    drop(oid);
  }

  /** Removes an object with what the catalog says about it, whoever asks. */
  public void drop(int oid) {
    store.remove(oid);
    CatalogValue catalog = session.catalog();
    CommentEntry comment = catalog.comment(SystemClasses.PG_LARGEOBJECT, oid);
    AclEntry lists = catalog.authorizations().acl(SystemClasses.PG_LARGEOBJECT, oid);
    var change = new CatalogChange(catalog);
    if (comment != null) {
      change.remove(comment);
    }
    if (lists != null) {
      change.remove(lists);
    }
    if (comment != null || lists != null) {
      session.apply(change);
    }
  }

  /** Gives an object to another owner, whoever asks. */
  public void give(int oid, int owner) {
    Roles.keep(session, owner);
    var change = new CatalogChange(session.catalog());
    int before = store.owner(oid);
    store.give(oid, owner);
    if (AclEntry.give(
        session.catalog(), change, SystemClasses.PG_LARGEOBJECT, oid, before, owner)) {
      session.apply(change);
    }
  }

  /** {@code lo_get}. */
  public byte[] get(int oid, long offset, int length) {
    requireAccess(oid, false);
    requirePosition(offset);
    if (length < 0) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "requested length cannot be negative");
    }
    return store.read(oid, offset, length);
  }

  /** {@code lo_put}. */
  public void put(int oid, long offset, byte[] bytes) {
    session.checkWritable("lo_put()");
    requireAccess(oid, true);
    requirePosition(offset);
    store.write(oid, offset, bytes);
  }

  private static void requirePosition(long position) {
    if (position < 0 || position > BYTES_MAX) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "invalid large object seek target: %d", position);
    }
  }

  // ---- descriptors

  /** {@code lo_open}: a number for the object, until the transaction ends. */
  public int open(int oid, int mode) {
    if ((mode & (READ | WRITE)) == 0) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "invalid flags for opening a large object: %d", mode);
    }
    boolean mayWrite = (mode & WRITE) != 0;
    if (mayWrite) {
      session.checkWritable("lo_open(INV_WRITE)");
    }
    requireAccess(oid, mayWrite);
    if (!session.transaction().equals(openedIn)) {
      open.clear();
      openedIn = session.transaction();
    }
    var opened = new Open(oid, mayWrite, marks.getAsInt());
    int free = open.indexOf(null);
    if (free < 0) {
      open.add(opened);
      return open.size() - 1;
    }
    open.set(free, opened);
    return free;
  }

  /** Closes the descriptors that have got this mark or a later one, as a rollback does. */
  public void closeFrom(int mark) {
    open.replaceAll(each -> each == null || each.mark >= mark ? null : each);
  }

  private Open opened(int descriptor) {
    Open found =
        session.transaction().equals(openedIn) && descriptor >= 0 && descriptor < open.size()
            ? open.get(descriptor)
            : null;
    if (found == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "invalid large-object descriptor: %d", descriptor);
    }
    return found;
  }

  private Open writable(int descriptor) {
    Open object = opened(descriptor);
    if (!object.mayWrite) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "large object descriptor %d was not opened for writing",
          descriptor);
    }
    return object;
  }

  /** {@code lo_close}. */
  public void close(int descriptor) {
    Open _ = opened(descriptor);
    open.set(descriptor, null);
  }

  /** {@code loread}. */
  public byte[] read(int descriptor, int length) {
    Open object = opened(descriptor);
    byte[] bytes = store.read(object.oid, object.position, Math.max(0, length));
    object.position += bytes.length;
    return bytes;
  }

  /** {@code lowrite}. */
  public int write(int descriptor, byte[] bytes) {
    Open object = writable(descriptor);
    store.write(object.oid, object.position, bytes);
    object.position += bytes.length;
    return bytes.length;
  }

  /** {@code lo_lseek64}, from the start (0), the position (1) or the end (2). */
  public long seek(int descriptor, long offset, int whence) {
    Open object = opened(descriptor);
    long base =
        switch (whence) {
          case 0 -> 0;
          case 1 -> object.position;
          case 2 -> store.size(object.oid);
          default ->
              throw OrreryException.of(
                  SqlState.INVALID_PARAMETER_VALUE, "invalid whence setting: %d", whence);
        };
    long position = base + offset;
    requirePosition(position);
    object.position = position;
    return position;
  }

  /** {@code lo_tell64}. */
  public long position(int descriptor) {
    return opened(descriptor).position;
  }

  /** {@code lo_truncate64}. */
  public void truncate(int descriptor, long length) {
    Open object = writable(descriptor);
    if (length < 0 || length > BYTES_MAX) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "invalid large object truncation target: %d", length);
    }
    store.truncate(object.oid, length);
  }
}
