/**
 * Has storage keep what expressions give for stored strings, such as a field of a {@code jsonb} or
 * the match of a pattern. A later query then need not unpack the strings. Begin with {@code
 * Derivation}.
 */
@NullMarked
package org.orrery.sql.exec.derived;

import org.jspecify.annotations.NullMarked;
