package org.orrery.sql.catalog;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.orrery.storage.api.CatalogObject;

/**
 * The bytes of a {@link ForeignKeyEntry}: its components in their order. The last, a byte with the
 * disabled sides, is left out when it is 0.
 */
final class ForeignKeyCodec {

  private ForeignKeyCodec() {}

  static void write(ForeignKeyEntry key, DataOutputStream out) throws IOException {
    out.writeInt(key.tableOid());
    EntryCodec.writeNumbers(key.columns(), out);
    out.writeInt(key.referencedOid());
    EntryCodec.writeNumbers(key.referencedColumns(), out);
    out.writeInt(key.indexOid());
    out.writeBoolean(key.isFull());
    out.writeChar(key.onUpdate().code());
    out.writeChar(key.onDelete().code());
    EntryCodec.writeNumbers(key.setColumns(), out);
    out.writeBoolean(key.isDeferrable());
    out.writeBoolean(key.isDeferred());
    out.writeBoolean(key.isValidated());
    if (key.disabledSides() != 0) {
      out.writeByte(key.disabledSides());
    }
  }

  static ForeignKeyEntry read(CatalogObject object, DataInputStream in) throws IOException {
    return new ForeignKeyEntry(
        object.key().oid(),
        object.name(),
        in.readInt(),
        EntryCodec.readNumbers(in),
        in.readInt(),
        EntryCodec.readNumbers(in),
        in.readInt(),
        in.readBoolean(),
        ForeignKeyEntry.Action.of(in.readChar()),
        ForeignKeyEntry.Action.of(in.readChar()),
        EntryCodec.readNumbers(in),
        in.readBoolean(),
        in.readBoolean(),
        in.readBoolean(),
        Math.max(0, in.read()));
  }
}
