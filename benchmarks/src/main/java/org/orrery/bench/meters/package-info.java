/** Readings of very many meters: short series, and more rows than a sort can keep. One thread. */
@NullMarked
package org.orrery.bench.meters;

import org.jspecify.annotations.NullMarked;
