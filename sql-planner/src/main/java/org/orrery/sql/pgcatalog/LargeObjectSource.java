package org.orrery.sql.pgcatalog;

import java.util.List;
import java.util.function.Consumer;

/** The large objects of a database, for the catalogs that list them. */
public interface LargeObjectSource {

  /** A part of an object as {@code pg_largeobject} has it. */
  record Piece(long page, byte[] data) {}

  /** All objects, by OID: each with its owner's OID. */
  List<int[]> all();

  /** Shows the contents of an object in pieces of that many bytes. */
  void forEachPiece(int oid, int bytes, Consumer<Piece> visitor);
}
