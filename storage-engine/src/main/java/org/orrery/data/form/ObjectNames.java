package org.orrery.data.form;

import org.jspecify.annotations.Nullable;

/**
 * Names of catalog objects, for the {@code reg…} types. The SQL session provides it; storage and
 * tests use {@link #NONE}.
 */
public interface ObjectNames {

  /** Knows no names: values are shown and read as numbers. */
  ObjectNames NONE =
      new ObjectNames() {
        @Override
        public @Nullable String nameOf(NamedType regType, long oid) {
          return null;
        }

        @Override
        public long oidOf(NamedType regType, String name) {
          return 0;
        }
      };

  /**
   * The name shown for {@code oid} (qualified and quoted as needed), or null to show the number.
   */
  @Nullable String nameOf(NamedType regType, long oid);

  /**
   * The OID that a name means under the current search path; 0 when it is unknown and the type's
   * reader shall report that.
   */
  long oidOf(NamedType regType, String name);

  /** Whether {@code quote_all_identifiers} is on. */
  default boolean quotesAll() {
    return false;
  }
}
