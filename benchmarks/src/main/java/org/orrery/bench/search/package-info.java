/** Text search in articles of a few kilobytes. One thread. */
@NullMarked
package org.orrery.bench.search;

import org.jspecify.annotations.NullMarked;
