package org.orrery.data;

/**
 * The rows of a block whose values a reader wants; the other rows' values are unspecified.
 *
 * @param positions ascending, the first {@code count} of them
 */
public record RowSelection(int[] positions, int count) {}
