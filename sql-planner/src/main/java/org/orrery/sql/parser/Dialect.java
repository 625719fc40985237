package org.orrery.sql.parser;

/**
 * How a session's settings change what its statements mean.
 *
 * @param hasBackslashes whether plain strings have escapes: {@code standard_conforming_strings} is
 *     off
 * @param hasNullTests whether {@code a = NULL} asks if a is null: {@code transform_null_equals}
 * @param refusesEscapedQuotes whether {@code \'} in a string is an error: {@code backslash_quote}
 * @param warnsOfEscapes whether an escape in a plain string gives a warning: {@code
 *     escape_string_warning}
 */
public record Dialect(
    boolean hasBackslashes,
    boolean hasNullTests,
    boolean refusesEscapedQuotes,
    boolean warnsOfEscapes) {
  /** Without escapes there is nothing to warn of, so such dialects are equal. */
  public Dialect {
    warnsOfEscapes &= hasBackslashes;
  }

  /** A dialect that takes all escapes silently. */
  public Dialect(boolean hasBackslashes, boolean hasNullTests) {
    this(hasBackslashes, hasNullTests, false, false);
  }

  /** SQL as the standard has it; also what the catalog keeps. */
  public static final Dialect STANDARD = new Dialect(false, false);
}
