/**
 * What crosses between nodes when one of them reads a part of a scan for another: a fragment of a
 * plan, and the answer.
 */
@NullMarked
package org.orrery.sql.exec.fragment;

import org.jspecify.annotations.NullMarked;
