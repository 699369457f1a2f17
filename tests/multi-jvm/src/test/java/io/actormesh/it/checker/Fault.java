package io.actormesh.it.checker;

/** A fault that the checker injects. */
enum Fault {
  HELD_COMMIT("Held commit"),
  POISON_EVENT("Poison events"),
  KILL("kill -9"),
  ROLLING_RESTART("Rolling restart"),
  ROLLING_UPDATE("Rolling update with new consumers and view"),
  DATABASE_RESTART("Database restart"),
  DUMP_AND_RESTORE("Dump and restore");

  final String title;

  Fault(String title) {
    this.title = title;
  }
}
