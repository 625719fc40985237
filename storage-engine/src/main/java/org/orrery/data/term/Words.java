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
 * lie together. Then come the other bits of a short word, so that its term is no other word's; or
 * else some bits of its hash.
 */
final class Words {

  /** Five bits tell the letters of an alphabet apart, four the digits. */
  private static final int[] CHARACTER_BITS = {5, 5, 5, 4, 4, 4, 4, 4, 4, 4};

  private static final int REST_BITS = Long.SIZE - Arrays.stream(CHARACTER_BITS).sum();

  /** Marks the rest of a term that spells its word out. */
  private static final long SPELLED = 1L << (REST_BITS - 1);

  /**
   * A word is spelled out if its characters are in two pages of 32 code points: Latin with digits
   * or with accents, Cyrillic, Greek, Hebrew or Arabic. There is room for eight such alphabets.
   */
  private static final int[][] ALPHABETS = {
    {0x60, 0x20}, {0x60, 0xe0}, {0x420, 0x440}, {0x3a0, 0x3c0}, {0x5c0, 0x5e0}, {0x620, 0x640}
  };

  private static final int PAGE_BITS = 5;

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
    long rest = -1;
    for (int alphabet = 0; rest < 0 && alphabet < ALPHABETS.length; alphabet++) {
      rest = spelling(data, from, to, alphabet);
    }
    return leading(data, from, to, 0)
        | (rest < 0 ? Hashes.of(data, from, to) >>> (Long.SIZE - REST_BITS + 1) : SPELLED | rest);
  }

  /**
   * An alphabet's number, and for each character what {@link #leading} lacks of its place there.
   * Place 0 stands for no character. Negative if the word is too long, or has other characters.
   */
  private static long spelling(byte[] data, int from, int to, int alphabet) {
    int[] pages = ALPHABETS[alphabet];
    long spelling = alphabet;
    int at = from;
    for (int bits : CHARACTER_BITS) {
      int place = 0;
      if (at < to) {
        int code = data[at++];
        if ((code & 0xe0) == 0xc0 && at < to) {
          code = (code & 0x1f) << 6 | (data[at++] & 0x3f);
        }
        int page = code >> PAGE_BITS << PAGE_BITS;
        if (page == pages[1]) {
          place = (1 << PAGE_BITS) + code - page;
        } else if (page == pages[0] && code != page) {
          place = code - page;
        } else {
          return -1;
        }
      }
      spelling = spelling << (PAGE_BITS + 1 - bits) | place >> bits;
    }
    return at < to ? -1 : spelling;
  }

  /** Whether all rows that {@link #query} finds match a query. */
  static boolean isExact(TsQuery.@Nullable Node node) {
    return switch (node) {
      case TsQuery.Word(String word, int weights, boolean isPrefix) -> {
        byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
        yield weights == 0 && !isPrefix && (term(bytes, 0, bytes.length) & SPELLED) != 0;
      }
      case TsQuery.Binary(var operator, var left, var right, int _) ->
          (operator == TsQuery.Operator.AND || operator == TsQuery.Operator.OR)
              && isExact(left)
              && isExact(right);
      case TsQuery.Not _ -> false;
      case null -> false;
    };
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
    return (leading << REST_BITS) ^ Long.MIN_VALUE;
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
                leading(bytes, 0, bytes.length, 0xff) | ((1L << REST_BITS) - 1))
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
