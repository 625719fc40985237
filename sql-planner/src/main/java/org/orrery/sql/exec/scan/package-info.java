/**
 * Reads tables and system relations. A scan skips chunks and blocks by its filter, by the keys of
 * joins above it and by the bound of a top-N.
 */
@NullMarked
package org.orrery.sql.exec.scan;

import org.jspecify.annotations.NullMarked;
