package org.orrery.data.term;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.search.TsQuery;

/**
 * Terms of documents: some bits of each of a word's first characters, so that words with one prefix
 * lie together, and then some bits of its hash.
 */
final class Words {

  /** Five bits tell the letters of an alphabet apart, four the digits. */
  private static final int[] CHARACTER_BITS = {5, 5, 5, 4, 4, 4, 4, 4, 4, 4};

  private static final int HASH_BITS = Long.SIZE - Arrays.stream(CHARACTER_BITS).sum();

  private Words() {}

  static void read(byte[] data, int offset, int length, TermList target) {
    ByteBuffer in = ByteBuffer.wrap(data, offset, length);
    int at = offset + Integer.BYTES;
    for (int left = in.getInt(); left > 0; left--) {
      int start = at;
      while (data[at] != 0) {
        at++;
      }
      target.add(term(data, start, at));
      at += 3 + Short.BYTES * in.getShort(at + 1);
    }
  }

  private static long term(byte[] data, int from, int to) {
    return leading(data, from, to, 0) | (Hashes.of(data, from, to) >>> (Long.SIZE - HASH_BITS));
  }

  /**
   * The upper part of a term: the low bits of the last byte of each leading character.
   *
   * @param missing stands for the characters that a short word lacks
   */
  private static long leading(byte[] data, int from, int to, int missing) {
    long leading = 0;
    int at = from;
    for (int bits : CHARACTER_BITS) {
      int character = at < to ? data[at++] : missing;
      while (at < to && (data[at] & 0xc0) == 0x80) {
        character = data[at++];
      }
      leading = (leading << bits) | (character & ((1 << bits) - 1));
    }
    return (leading << HASH_BITS) ^ Long.MIN_VALUE;
  }

  /** Rows that a query may match. */
  static @Nullable TermQuery query(TsQuery query) {
    return query.root() == null ? TermQuery.NOTHING : query(query.root());
  }

  private static @Nullable TermQuery query(TsQuery.Node node) {
    return switch (node) {
      case TsQuery.Word(String word, int _, boolean isPrefix) -> {
        byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
        yield isPrefix
            ? TermQuery.between(
                leading(bytes, 0, bytes.length, 0),
                leading(bytes, 0, bytes.length, 0xff) | ((1L << HASH_BITS) - 1))
            : TermQuery.of(term(bytes, 0, bytes.length));
      }
      case TsQuery.Not _ -> null;
      case TsQuery.Binary(var operator, var left, var right, int _) -> {
        List<@Nullable TermQuery> both = new ArrayList<>();
        both.add(query(left));
        both.add(query(right));
        yield operator == TsQuery.Operator.OR ? TermQuery.any(both) : TermQuery.all(both);
      }
    };
  }
}
