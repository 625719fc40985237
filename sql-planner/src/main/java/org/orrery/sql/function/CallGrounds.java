package org.orrery.sql.function;

/**
 * What a user's function can notice of its session, apart from its arguments and the snapshot.
 * While the grounds stay equal, a function that is not volatile gives the same for the same
 * arguments.
 *
 * @param traces how many were {@linkplain EvaluationContext#leaveTrace left}
 * @param settings their version
 * @param catalog its version
 * @param roleOid of the role whose rights count
 * @param statementMicros tells the fetches of a cursor apart
 */
public record CallGrounds(
    long traces, Object settings, Object catalog, int roleOid, long statementMicros) {}
