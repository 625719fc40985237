package org.orrery.sql.pgcatalog;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Resources;

/**
 * Functions that catalogs name and that SQL cannot call, such as the input and output functions of
 * types: {@code 'array_in'::regproc} must find them. Thread-safe.
 */
public final class UncallableFunctions {

  private static final Map<String, Integer> BY_NAME = new HashMap<>();

  /** Argument types as OIDs with blanks between them. */
  private static final Map<Integer, String> ARGUMENTS = new HashMap<>();

  private static final Map<Integer, String> BY_OID = new HashMap<>();
  private static final Map<Integer, Integer> RESULTS = new HashMap<>();

  private static final Set<Integer> VOLATILE = new HashSet<>();

  static {
    for (String[] row : Resources.rows("internal_proc.tsv")) {
      BY_NAME.put(row[1], Integer.valueOf(row[0]));
      BY_OID.put(Integer.valueOf(row[0]), row[1]);
      RESULTS.put(Integer.valueOf(row[0]), Integer.valueOf(row[2]));
      ARGUMENTS.put(Integer.valueOf(row[0]), row[3]);
      if (row[4].equals("v")) {
        VOLATILE.add(Integer.valueOf(row[0]));
      }
    }
  }

  private UncallableFunctions() {}

  /** The OID of a name; 0 when there is none. */
  public static int oid(String name) {
    return BY_NAME.getOrDefault(name, 0);
  }

  /** The OID of a name with these argument types, by OID; 0 when there is none. */
  public static int oid(String name, List<Integer> argumentTypes) {
    int oid = oid(name);
    String wanted =
        argumentTypes.stream().map(Integer::toUnsignedString).collect(Collectors.joining(" "));
    return wanted.equals(ARGUMENTS.get(oid)) ? oid : 0;
  }

  /** The name of an OID, or null. */
  public static @Nullable String name(int oid) {
    return BY_OID.get(oid);
  }

  /** The OID of the type of a function's result; 0 for an unknown function. */
  public static int resultType(int oid) {
    return RESULTS.getOrDefault(oid, 0);
  }

  /** Whether a function is volatile. */
  public static boolean isVolatile(int oid) {
    return VOLATILE.contains(oid);
  }

  /** The OIDs of a function's argument types; none for an unknown function. */
  public static List<Integer> argumentTypes(int oid) {
    return Stream.of(ARGUMENTS.getOrDefault(oid, "").split(" "))
        .filter(each -> !each.isEmpty())
        .map(Integer::parseUnsignedInt)
        .toList();
  }
}
