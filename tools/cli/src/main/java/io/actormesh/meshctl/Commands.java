package io.actormesh.meshctl;

import picocli.CommandLine;

/** The list of all subcommands, in the order in which they appear in the help. */
final class Commands {

  private Commands() {}

  static void addTo(CommandLine line, CommandContext context) {
    line.addSubcommand(new NodesCommand(context))
        .addSubcommand(new ServicesCommand(context))
        .addSubcommand(new EndpointsCommand(context))
        .addSubcommand(new KeysCommand(context))
        .addSubcommand(new EntitiesCommand(context))
        .addSubcommand(new ConsumersCommand(context))
        .addSubcommand(new WorkflowsCommand(context))
        .addSubcommand(new LanesCommand(context))
        .addSubcommand(new GraphCommand(context))
        .addSubcommand(new TopCommand(context))
        .addSubcommand(new TapCommand(context))
        .addSubcommand(new FailuresCommand(context))
        .addSubcommand(new ChangesCommand(context))
        .addSubcommand(new CheckCommand(context))
        .addSubcommand(new ExplainCommand(context))
        .addSubcommand(policies(context))
        .addSubcommand(new DrainCommand(context))
        .addSubcommand(new LostCommand(context))
        .addSubcommand(new WeightCommand(context))
        .addSubcommand(new TokenCommand(context))
        .addSubcommand(new AuthorityCommand(context))
        .addSubcommand(new TablesCommand(context))
        .addSubcommand(new CompletionCommand(context));
  }

  private static CommandLine policies(CommandContext context) {
    return new CommandLine(new PoliciesCommand())
        .addSubcommand(new PolicyGetCommand(context))
        .addSubcommand(new PolicyPutCommand(context))
        .addSubcommand(new PolicyDiffCommand(context))
        .addSubcommand(new PolicyCheckCommand(context))
        .addSubcommand(new PolicyHistoryCommand(context))
        .addSubcommand(new PolicyRollbackCommand(context))
        .addSubcommand(new PolicyDeleteCommand(context));
  }
}
