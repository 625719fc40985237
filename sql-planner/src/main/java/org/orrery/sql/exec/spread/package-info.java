/**
 * The leader's side of a query that other nodes help with: when that pays, who gets what, and what
 * becomes of a node that is late. Begin with {@code RemoteParts}.
 */
@NullMarked
package org.orrery.sql.exec.spread;

import org.jspecify.annotations.NullMarked;
