package org.orrery.data.regex;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** The errors of a regular expression, in PostgreSQL's words. */
enum RegexError {
  VERSION("invalid regexp (reg version 0.8)"),
  COLLATING_ELEMENT("invalid collating element"),
  CHARACTER_CLASS("invalid character class"),
  ESCAPE("invalid escape \\ sequence"),
  BACK_REFERENCE("invalid backreference number"),
  BRACKETS("brackets [] not balanced"),
  PARENTHESES("parentheses () not balanced"),
  BRACES("braces {} not balanced"),
  COUNT("invalid repetition count(s)"),
  RANGE("invalid character range"),
  QUANTIFIER("quantifier operand invalid"),
  FLAGS("invalid argument to regex function"),
  OPTION("invalid embedded option"),
  TOO_COMPLEX("regular expression is too complex");

  private final String reason;

  RegexError(String reason) {
    this.reason = reason;
  }

  OrreryException exception() {
    return OrreryException.of(
        SqlState.INVALID_REGULAR_EXPRESSION, "invalid regular expression: %s", reason);
  }
}
