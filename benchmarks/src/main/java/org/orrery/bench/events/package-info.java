/** A log of page views: keys with millions of values, and long texts. One thread. */
@NullMarked
package org.orrery.bench.events;

import org.jspecify.annotations.NullMarked;
