/** Clusters of real processes, which are killed, frozen, emptied, cut off, filled and changed. */
@NullMarked
package org.orrery.it.cluster;

import org.jspecify.annotations.NullMarked;
