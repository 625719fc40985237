/**
 * Random inputs for the tests of any module: values for properties, and damaged bytes that are made
 * here or by the coverage-guided fuzzer Jazzer.
 */
@NullMarked
package org.orrery.base.fuzz;

import org.jspecify.annotations.NullMarked;
