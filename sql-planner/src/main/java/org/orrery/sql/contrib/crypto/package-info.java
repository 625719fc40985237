/**
 * The extensions pgcrypto and uuid-ossp: digests, password hashes, ciphers and OpenPGP messages.
 * Start with {@code PgCrypto}. Thread: any.
 */
@NullMarked
package org.orrery.sql.contrib.crypto;

import org.jspecify.annotations.NullMarked;
