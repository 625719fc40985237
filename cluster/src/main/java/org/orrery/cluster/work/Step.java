package org.orrery.cluster.work;

/** The requests about a job, whose layout the package describes. */
enum Step {
  BEGIN,
  ADD,
  RUN,
  READ,
  END
}
