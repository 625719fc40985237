package org.orrery.it.random;

import java.util.List;

/**
 * A type of column, with values at which an order or an equality may go wrong: neighbours, ends of
 * the range, and several forms of one value.
 *
 * @param family types of one family can be compared with each other
 */
record ComparedType(String name, String family, List<String> values) {

  /** What the types need. */
  static final List<String> DEFINITIONS =
      List.of(
          "CREATE EXTENSION citext",
          "CREATE TYPE mood AS ENUM ('sad', 'fine')",
          "ALTER TYPE mood ADD VALUE 'angry' BEFORE 'sad'",
          "CREATE TYPE pair AS (a int, b text)");

  private static final String SMALL = "0|1|-1|2|127|128|32767|-32768";
  private static final String WHOLE = SMALL + "|16777216|16777217|2147483647|-2147483648";
  private static final String LARGE =
      WHOLE + "|9007199254740992|9007199254740993|9223372036854775807|-9223372036854775808";
  private static final String FRACTIONS = "|0.1|0.3|0.30000000000000004|-0.5|1.5|2.0|2.00|-0|NaN";
  private static final String ENDLESS = "|Infinity|-Infinity";
  private static final String TEXTS =
      "|a|A|a |ab|B|z|é|É|a%|abcdefg|abcdefgh|abcdefghi|日本|😀|\uffff";
  private static final String DAYS =
      "2024-03-30|2024-03-31|2024-04-01|2024-10-27|1969-12-31|1970-01-01|0044-03-15 BC|infinity"
          + "|-infinity";
  private static final String TIMES =
      DAYS + "|2024-03-31 01:00|2024-03-31 03:30|2024-10-27 02:30|2024-03-30 23:59:59.999999";

  static final List<ComparedType> ALL =
      List.of(
          of("int2", "number", SMALL),
          of("int4", "number", WHOLE),
          of("int8", "number", LARGE),
          of("float4", "number", WHOLE + FRACTIONS + ENDLESS),
          of("float8", "number", LARGE + FRACTIONS + ENDLESS),
          of("numeric", "number", LARGE + FRACTIONS + ENDLESS + "|1e30|1e-30"),
          of("numeric(12, 2)", "number", SMALL + FRACTIONS),
          of("text", "text", TEXTS),
          of("varchar(10)", "text", TEXTS),
          of("char(10)", "text", TEXTS),
          of("citext", "text", TEXTS),
          of("text COLLATE \"en-x-icu\"", "words", "|a|A|a |ab|B|z|é|É|a%"),
          of("date", "time", DAYS),
          of("timestamp", "time", TIMES),
          of("timestamptz", "time", TIMES),
          alone("bool", "t|f"),
          alone("timetz", "00:00Z|01:00+01|12:00-05|17:00Z|24:00-12"),
          alone("interval", "0|1 day|24 hours|1 mon|30 days|-1 day|1 us|1 mon -30 days"),
          alone("bytea", "\\x|\\x00|\\x0000|\\x7f|\\x80|\\xff"),
          alone("inet", "10.0.0.1|10.0.0.1/8|10.0.0.0/24|200.1.1.1|0.0.0.0/0|::1"),
          alone("pg_lsn", "0/0|0/1|1/0|7FFFFFFF/FFFFFFFF|80000000/0|FFFFFFFF/FFFFFFFF"),
          alone("int4range", "empty|[1,3)|[1,10)|[-5,0)|(,3)|[3,)|(,)"),
          alone("numrange", "empty|[1,3)|[1.0,3.00)|[1,3]|(1,3)|(,3)|[-0.5,Infinity]"),
          alone("tstzrange", "empty|[2024-01-01Z,)|[2024-01-01Z,infinity]|(2024-01-01Z,infinity)"),
          alone("int4[]", "{}|{1}|{-1}|{1,2}|{256}|{NULL}|{1,NULL}|{{1},{2}}|[0:1]={1,2}"),
          alone("float8[]", "{}|{0}|{-0}|{NaN}|{-1,2}|{NULL}"),
          alone("numeric[]", "{}|{1}|{1.0}|{1.01}|{-10}|{-9.5}|{NaN}|{-Infinity}|{0.001,2}"),
          alone("text[]", "{}|{a}|{a,b}|{ab}|{B}|{\"\"}|{NULL}"),
          alone("jsonb", "null|1|1.0|-2|10|\"a\"|true|[]|[1]|[[1]]|{}|{\"a\":1}|{\"a\":1.0}"),
          alone("mood", "sad|fine|angry"),
          alone("pair", "(1,a)|(1,b)|(2,)|(,a)|(,)|(-1,\"\")"));

  private static ComparedType of(String name, String family, String values) {
    return new ComparedType(name, family, List.of(values.split("\\|")));
  }

  private static ComparedType alone(String name, String values) {
    return of(name, name, values);
  }

  /** The types that this one can be compared with, itself too. */
  List<ComparedType> relatives() {
    return ALL.stream().filter(each -> each.family.equals(family)).toList();
  }

  /** A value with this type. */
  String typed(String text) {
    return "(%s::%s)".formatted(text, name);
  }
}
