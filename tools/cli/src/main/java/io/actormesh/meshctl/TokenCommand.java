package io.actormesh.meshctl;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The {@code meshctl token} command. */
@Command(
    name = "token",
    description =
        "Prints the admin token of the mesh's secret, which has all permissions. It needs no running node.")
final class TokenCommand implements Callable<Integer> {

  private final CommandContext context;

  TokenCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    context.println(context.requireSecrets().adminToken());
    return ExitStatus.SUCCESS.code();
  }
}
