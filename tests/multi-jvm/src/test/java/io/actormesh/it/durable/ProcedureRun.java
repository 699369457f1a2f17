package io.actormesh.it.durable;

import io.actormesh.test.NodeNetwork;
import java.nio.file.Path;
import java.util.Arrays;

/** The program that runs a scenario of {@link ProceduresTest} with {@link NodeNetwork#isolated}. */
final class ProcedureRun {

  enum Scenario {
    DUMP,
    MOVE,
    FULL_STOP,
    BASE_BACKUP,
    REBOOT,
    BLUE_GREEN,
    ZONE,
    KILLED_REPLACEMENT,
    LONE_NODE
  }

  private ProcedureRun() {}

  /** Runs a scenario. The arguments are its name, a directory and the options of a release. */
  public static void main(String[] args) {
    try {
      run(Scenario.valueOf(args[0]), Path.of(args[1]), Arrays.copyOfRange(args, 2, args.length));
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
    // The nodes end with the namespace of this process.
    System.exit(0);
  }

  private static void run(Scenario scenario, Path folder, String[] release) throws Exception {
    Deployments deployments = new Deployments(folder);
    ShopDatabase database = ShopDatabase.start();
    DatabaseScenarios databases = new DatabaseScenarios(deployments, database);
    ReplacementScenarios replacements = new ReplacementScenarios(deployments, database);
    switch (scenario) {
      case DUMP -> databases.dump();
      case MOVE -> databases.move();
      case FULL_STOP -> databases.fullStop();
      case BASE_BACKUP -> databases.baseBackup();
      case REBOOT -> replacements.reboot();
      case BLUE_GREEN -> replacements.blueGreen();
      case ZONE -> replacements.zone();
      case KILLED_REPLACEMENT -> replacements.killedReplacement();
      case LONE_NODE -> replacements.loneNode(release);
    }
  }
}
