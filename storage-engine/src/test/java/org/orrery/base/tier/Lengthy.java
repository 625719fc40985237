package org.orrery.base.tier;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A test that has no short form, because it fills a heap, needs a cluster of its own or repeats a
 * whole sweep. It runs with {@code -Pfull} and {@code -Psoak}, and when {@code -Dit.test} names it.
 */
@Tag("lengthy")
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Lengthy {}
