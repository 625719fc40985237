package org.orrery.sql.session;

/**
 * The state beside the catalog that a kept plan depends on. Plans made under equal values mean the
 * same.
 *
 * @param roleOid the role whose rows and names count
 */
public record PlanBasis(PlanSettings settings, int roleOid) {}
