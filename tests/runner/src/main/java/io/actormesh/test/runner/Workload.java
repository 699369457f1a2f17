package io.actormesh.test.runner;

/** The groups of classes that have a schedule of their own. */
enum Workload {
  /** The classes that need the whole machine, which run before all others. */
  ALONE,
  /** The classes that start a mesh of JVMs, which run one at a time. */
  QUEUE,
  /** The classes whose mesh mostly waits, which run one at a time beside the queue. */
  WAITING,
  /** All other classes, which any lane runs. */
  LIGHT;

  /** Returns the group of a class. The gate has one queue, because its short cases barely wait. */
  static Workload of(TestClass test, Suite suite) {
    if (test.has(TestClass.RUNS_ALONE)) {
      return ALONE;
    }
    if (!test.has(TestClass.STARTS_JVMS)) {
      return LIGHT;
    }
    return suite.full() && test.has(TestClass.MOSTLY_WAITS) ? WAITING : QUEUE;
  }
}
