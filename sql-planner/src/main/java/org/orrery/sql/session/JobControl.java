package org.orrery.sql.session;

import org.orrery.sql.catalog.DatabaseEntry;

/** What statements may tell the scheduler of background jobs. Thread-safe. */
public interface JobControl {

  /** Jobs may have changed: the scheduler looks at them soon. */
  void wake();

  /** A new database has the jobs of its template, and the jobs that come with the server. */
  void added(DatabaseEntry database);

  /** Runs no more jobs of a database, and ends its running jobs; returns when they have ended. */
  void stop(int databaseOid);

  /** Goes on to run jobs of a database. */
  void resume(int databaseOid);

  /**
   * Ends the run of a deleted job. A job that has deleted itself may finish its run.
   *
   * @param processId the process id of the session that has deleted the job
   */
  void deleted(int databaseOid, int jobId, int processId);

  /** A session has drained this node. If it runs a job, the end of that run is the job's doing. */
  void drainedBy(int processId);
}
