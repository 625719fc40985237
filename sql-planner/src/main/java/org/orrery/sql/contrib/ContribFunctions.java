package org.orrery.sql.contrib;

import java.util.List;
import java.util.stream.Stream;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.contrib.crypto.PgCrypto;
import org.orrery.sql.contrib.crypto.UuidOssp;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionList;

/** All functions of this package. */
public final class ContribFunctions {

  private ContribFunctions() {}

  /** The functions of all these extensions, for the registry. */
  public static List<FunctionContribution> all() {
    var uuids = new FunctionList("public", AvailableExtension.UUID_OSSP.oidFirst());
    UuidOssp.declare(uuids);
    var crypto = new FunctionList("public", AvailableExtension.PGCRYPTO.oidFirst());
    PgCrypto.declare(crypto);
    var trigrams = new FunctionList("public", AvailableExtension.PG_TRGM.oidFirst());
    PgTrgm.declare(trigrams);
    var words = new FunctionList("public", AvailableExtension.FUZZYSTRMATCH.oidFirst());
    FuzzyStrMatch.declare(words);
    var accents = new FunctionList("public", AvailableExtension.UNACCENT.oidFirst());
    Unaccent.declare(accents);
    var folded = new FunctionList("public", AvailableExtension.CITEXT.oidFirst());
    CiText.declare(folded);
    var pairs = new FunctionList("public", AvailableExtension.HSTORE.oidFirst());
    HstoreFunctions.declare(pairs);
    var statements = new FunctionList("public", AvailableExtension.PG_STAT_STATEMENTS.oidFirst());
    StatementFunctions.declare(statements);
    var tables = new FunctionList("public", AvailableExtension.TABLEFUNC.oidFirst());
    TableFunc.declare(tables);
    var paths = new FunctionList("public", AvailableExtension.LTREE.oidFirst());
    Ltree.declare(paths);
    var integers = new FunctionList("public", AvailableExtension.INTARRAY.oidFirst());
    IntArrays.declare(integers);
    var distances = new FunctionList("public", AvailableExtension.BTREE_GIST.oidFirst());
    Distances.declare(distances);
    var cubes = new FunctionList("public", AvailableExtension.CUBE.oidFirst());
    Cubes.declare(cubes);
    var places = new FunctionList("public", AvailableExtension.EARTHDISTANCE.oidFirst());
    EarthDistance.declare(places);
    return Stream.of(
            uuids,
            crypto,
            trigrams,
            words,
            accents,
            folded,
            pairs,
            statements,
            tables,
            paths,
            integers,
            distances,
            cubes,
            places)
        .flatMap(each -> each.functions().stream())
        .toList();
  }
}
