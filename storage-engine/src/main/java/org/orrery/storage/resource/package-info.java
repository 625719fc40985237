/**
 * Watches the free space of the data directory's volume, and refuses writes when too little is
 * left.
 */
@NullMarked
package org.orrery.storage.resource;

import org.jspecify.annotations.NullMarked;
