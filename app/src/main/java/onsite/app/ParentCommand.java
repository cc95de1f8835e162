package onsite.app;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// A command that only has subcommands.
final class ParentCommand implements Runnable {
    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);
    private final String use;

    private ParentCommand(String use) {
        this.use = use;
    }

    /// @param use the error message for a missing subcommand
    static CommandLine of(String name, String description, String use) {
        var group = new ParentCommand(use);
        group.spec.name(name).usageMessage().description(description);
        return new CommandLine(group.spec);
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(spec.commandLine(), use);
    }
}
