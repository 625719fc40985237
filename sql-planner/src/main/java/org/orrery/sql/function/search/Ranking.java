package org.orrery.sql.function.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.data.search.Lexeme;
import org.orrery.data.search.Lexeme.Position;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsQuery.Binary;
import org.orrery.data.search.TsQuery.Operator;
import org.orrery.data.search.TsQuery.Word;
import org.orrery.data.search.TsVector;
import org.orrery.sql.function.kernel.CancelCheck;

/**
 * How well a document fits a query: {@code ts_rank} by how often and how near to each other words
 * stand, {@code ts_rank_cd} by the shortest passages that fit (Clarke, Cormack and Tudhope,
 * "Relevance Ranking for One to Three Term Queries", 1999).
 */
final class Ranking {

  /** Weights of D, C, B and A unless a query has its own. */
  static final float[] WEIGHTS = {0.1f, 0.2f, 0.4f, 1.0f};

  /** What a word's repetitions add up to at most: the sum of 1/n². */
  private static final double REPETITIONS = 1.64493406685;

  private static final int LOG_LENGTH = 1;
  private static final int LENGTH = 2;
  private static final int DISTANCE = 4;
  private static final int UNIQUE = 8;
  private static final int LOG_UNIQUE = 16;
  private static final int TO_ONE = 32;

  /** Where a word stands whose places are not known. */
  private static final List<Position> NOWHERE = List.of(new Position(Lexeme.POSITION_MAX, 0));

  /**
   * A query, with what all documents need of it.
   *
   * @param distinct its words in order, one for each text
   */
  record Query(TsQuery.@Nullable Node root, List<Word> words, List<Word> distinct) {

    static Query of(TsQuery query) {
      List<Word> words = query.words();
      Map<String, Word> byText = new TreeMap<>(Lexeme::compare);
      words.forEach(word -> byText.putIfAbsent(word.word(), word));
      return new Query(query.root(), words, List.copyOf(byText.values()));
    }
  }

  private final TsVector document;
  private final Query query;
  private final float[] weights;
  private final Matcher matcher;

  Ranking(float[] weights, TsVector document, Query query, CancelCheck cancel) {
    this.weights = weights;
    this.document = document;
    this.query = query;
    this.matcher = new Matcher(document, cancel);
  }

  private static List<Position> places(Lexeme lexeme) {
    return lexeme.positions().isEmpty() ? NOWHERE : lexeme.positions();
  }

  @SuppressWarnings("ReferenceEquality") // One list stands for all words without places.
  private static boolean isKnown(List<Position> places) {
    return places != NOWHERE;
  }

  /** {@code ts_rank}. */
  float rank(int normalization) {
    if (query.root() == null || document.size() == 0) {
      return 0;
    }
    List<Word> words = query.distinct();
    boolean isTogether =
        query.root() instanceof Binary(var operator, _, _, _) && operator != Operator.OR;
    float rank = isTogether && words.size() > 1 ? together(words) : apart(words);
    return normalized(rank < 0 ? 1e-20f : rank, normalization, false, 0);
  }

  private float apart(List<Word> words) {
    float rank = 0;
    for (Word word : words) {
      for (Lexeme lexeme : matcher.lexemes(word)) {
        float sum = 0;
        float best = -1;
        int bestAt = 0;
        List<Position> places = places(lexeme);
        for (int i = 0; i < places.size(); i++) {
          float weight = weights[places.get(i).weight()];
          sum += weight / ((i + 1) * (i + 1));
          if (weight > best) {
            best = weight;
            bestAt = i;
          }
        }
        rank = (float) (rank + (best + sum - best / ((bestAt + 1) * (bestAt + 1))) / REPETITIONS);
      }
    }
    return words.isEmpty() ? rank : rank / words.size();
  }

  private float together(List<Word> words) {
    float rank = -1;
    List<List<Position>> before = new ArrayList<>();
    for (Word word : words) {
      List<Position> latest = null;
      for (Lexeme lexeme : matcher.lexemes(word)) {
        latest = places(lexeme);
        for (List<Position> other : before) {
          matcher.cancel().after(8L * latest.size() * other.size());
          for (Position a : latest) {
            for (Position b : other) {
              int distance = Math.abs(a.at() - b.at());
              if (distance == 0 && isKnown(latest) && isKnown(other)) {
                continue;
              }
              float near =
                  (float)
                      Math.sqrt(
                          weights[a.weight()]
                              * weights[b.weight()]
                              * nearness(distance == 0 ? Lexeme.POSITION_MAX + 1 : distance));
              rank = rank < 0 ? near : (float) (1.0 - (1.0 - rank) * (1.0 - near));
            }
          }
        }
      }
      if (latest != null) {
        before.add(latest);
      }
    }
    return rank;
  }

  private static float nearness(int distance) {
    return distance > 100 ? 1e-30f : (float) (1 / (1.005 + 0.05 * Math.exp(distance / 1.5 - 2)));
  }

  /** {@code ts_rank} rounds after each step; {@code ts_rank_cd} takes the length's natural log. */
  private float normalized(double rank, int normalization, boolean isCover, double nearness) {
    if (normalization == 0) {
      return (float) rank;
    }
    int length = 0;
    int unique = document.size();
    for (int word = 0; word < unique; word++) {
      length += Math.max(1, document.placeCount(word));
    }
    double result = rank;
    for (int flag = LOG_LENGTH; flag <= TO_ONE && unique > 0; flag <<= 1) {
      result /=
          switch (normalization & flag) {
            case LOG_LENGTH -> Math.log(length + 1) / (isCover ? 1 : Math.log(2));
            case LENGTH -> length;
            case DISTANCE -> nearness > 0 ? nearness : 1;
            case UNIQUE -> unique;
            case LOG_UNIQUE -> Math.log(unique + 1) / Math.log(2);
            case TO_ONE -> isCover ? result + 1 : (float) (result + 1);
            default -> 1;
          };
      result = isCover ? result : (float) result;
    }
    return (float) result;
  }

  /** A place at which a word of the query finds a lexeme. */
  private record Hit(int at, int weight, String lexeme) {}

  private List<Hit> hits() {
    var hits = new HashSet<Hit>();
    for (Word word : query.words()) {
      for (Lexeme lexeme : matcher.lexemes(word)) {
        for (Position place : lexeme.positions()) {
          if (word.takes(place.weight())) {
            hits.add(new Hit(place.at(), place.weight(), lexeme.word()));
          }
        }
      }
    }
    return hits.stream()
        .sorted(
            Comparator.comparingInt(Hit::at)
                .thenComparingInt(Hit::weight)
                .thenComparing(Hit::lexeme, Lexeme::compare))
        .toList();
  }

  private boolean fits(List<Hit> passage) {
    Condition within = word -> positions(word, passage);
    return within.holds(query.root());
  }

  private int[] positions(Word word, List<Hit> passage) {
    matcher.cancel().after(passage.size());
    int[] positions = new int[passage.size()];
    int count = 0;
    for (Hit hit : passage) {
      boolean isNew = count == 0 || positions[count - 1] != hit.at;
      if (isNew && word.finds(hit.lexeme) && word.takes(hit.weight)) {
        positions[count++] = hit.at;
      }
    }
    return Arrays.copyOf(positions, count);
  }

  /** {@code ts_rank_cd}. */
  float coverDensity(int normalization) {
    List<Hit> hits = hits();
    double rank = 0;
    double distances = 0;
    int passages = 0;
    double previousMiddle = 0;
    int from = 0;
    while (from < hits.size()) {
      int end = from;
      while (end < hits.size() && !fits(hits.subList(from, end + 1))) {
        end++;
      }
      if (end == hits.size()) {
        break;
      }
      int start = end;
      while (!fits(hits.subList(start, end + 1))) {
        start--;
      }
      List<Hit> passage = hits.subList(start, end + 1);
      double inverse = 0;
      for (Hit hit : passage) {
        inverse += 1.0 / weights[hit.weight];
      }
      int noise = passage.getLast().at - passage.getFirst().at - (end - start);
      rank += passage.size() / inverse / (1 + (noise < 0 ? (end - start) / 2 : noise));
      double middle = (passage.getLast().at + passage.getFirst().at) / 2.0;
      if (passages > 0 && middle > previousMiddle) {
        distances += 1 / (middle - previousMiddle);
      }
      previousMiddle = middle;
      passages++;
      from = start + 1;
    }
    return normalized(rank, normalization, true, distances > 0 ? passages / distances : 0);
  }
}
