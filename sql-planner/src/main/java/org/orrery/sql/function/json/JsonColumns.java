package org.orrery.sql.function.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;

/** The columns of rows that are made of objects, with a hash table of their names. Immutable. */
final class JsonColumns {

  private final List<SqlType.Attribute> attributes;
  private final List<SqlType> types;
  private final byte[][] names;

  /** The names as a record has them. */
  private final ByteSink recordNames = new ByteSink(64);

  /** Chains of columns, counted from 1. An anonymous row may have two of one name. */
  private final int[] firsts;

  private final int[] nexts;
  private final int nameBytesMax;

  JsonColumns(List<SqlType.Attribute> attributes) {
    this.attributes = attributes;
    this.names = new byte[attributes.size()][];
    this.firsts = new int[4 * Integer.highestOneBit(names.length + 1)];
    this.nexts = new int[names.length];
    var listed = new SqlType[names.length];
    int longest = 0;
    for (int i = 0; i < names.length; i++) {
      listed[i] = attributes.get(i).type();
      names[i] = attributes.get(i).name().getBytes(StandardCharsets.UTF_8);
      RecordValue.writeNames(List.of(attributes.get(i).name()), recordNames);
      int slot = slot(names[i], 0, names[i].length);
      nexts[i] = firsts[slot];
      firsts[slot] = i + 1;
      longest = Math.max(longest, names[i].length);
    }
    this.types = List.of(listed);
    this.nameBytesMax = longest;
  }

  List<SqlType.Attribute> attributes() {
    return attributes;
  }

  List<SqlType> types() {
    return types;
  }

  /** A vector for each column. */
  Vector[] allocate(int rowCount) {
    var vectors = new Vector[names.length];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = Vector.allocate(types.get(i).kind(), rowCount);
    }
    return vectors;
  }

  /** Stores a record of the first row of the columns' values. */
  void store(Vector[] values, Vector target, int row) {
    var sink = new ByteSink(64 + recordNames.length());
    RecordValue.write(types, Arrays.asList(values), 0, sink);
    sink.writeBytes(recordNames.array(), 0, recordNames.length());
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }

  /**
   * Where each column's value begins and ends; 0 for none. Of members with one key the last counts.
   *
   * @param isCanonical whether the object is jsonb's, whose keys are unique and come by length
   */
  int[] places(JsonCursor object, boolean isCanonical) {
    int[] places = new int[2 * names.length];
    int found = 0;
    var member = new JsonCursor();
    member.reset(object);
    for (boolean has = member.enter(); has; has = member.next()) {
      byte[] key = member.data();
      int from = member.keyStart();
      int to = member.keyEnd();
      if (hasEscape(key, from, to)) {
        key = member.key().getBytes(StandardCharsets.UTF_8);
        from = 0;
        to = key.length;
      }
      for (int i = firsts[slot(key, from, to)] - 1; i >= 0; i = nexts[i] - 1) {
        if (Arrays.equals(names[i], 0, names[i].length, key, from, to)) {
          places[2 * i] = member.start();
          places[2 * i + 1] = member.end();
          found++;
        }
      }
      if (isCanonical && (found == names.length || to - from > nameBytesMax)) {
        break;
      }
    }
    return places;
  }

  private int slot(byte[] name, int from, int to) {
    int hash = 0;
    for (int at = from; at < to; at++) {
      hash = 31 * hash + name[at];
    }
    return hash & (firsts.length - 1);
  }

  /** Whether a part of a JSON string has a backslash. */
  static boolean hasEscape(byte[] text, int from, int to) {
    for (int at = from; at < to; at++) {
      if (text[at] == '\\') {
        return true;
      }
    }
    return false;
  }
}
