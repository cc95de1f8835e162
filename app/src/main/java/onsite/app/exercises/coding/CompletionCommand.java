package onsite.app.exercises.coding;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.catalog.file.TextResource;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.runner.sandbox.ShellQuoting;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Fills in `completion.bash` from picocli's model. picocli's own script can't offer values that depend on the content.
@Command(
        name = "completion",
        description = {
            "Prints a script that completes commands, options, languages and problems.",
            "Save it with ./onsite completion bash > ~/.onsite-completion, and add",
            "source ~/.onsite-completion to ~/.bashrc. For zsh, it's ~/.zshrc."
        })
public final class CompletionCommand implements Runnable {
    private final CommandContext context;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "bash or zsh")
    private Shell shell = Shell.bash;

    /// In lower case, as people type them.
    enum Shell {
        bash,
        zsh
    }

    public CompletionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        String slugs = context.loadContent().catalog().problems().keySet().stream()
                .map(Slug::text)
                .collect(joining(" "));
        var cases = new ArrayList<String>();
        describe(Objects.requireNonNull(spec).root(), cases);
        if (shell == Shell.zsh) {
            context.out().println("(( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i; }");
            context.out().println("autoload -Uz bashcompinit && bashcompinit");
        }
        context.out()
                .print(TextResource.read(CompletionCommand.class, "completion.bash")
                        .replace("PROBLEMS", slugs)
                        .replace("# CASES", String.join("\n        ", cases)));
    }

    private static void describe(CommandSpec command, List<String> cases) {
        String name = command.qualifiedName();
        List<OptionSpec> options =
                command.options().stream().filter(each -> !each.hidden()).toList();
        List<CommandSpec> below = command.subcommands().values().stream()
                .map(each -> each.getCommandSpec())
                .filter(each -> !each.usageMessage().hidden())
                .toList();
        Stream<String> values = command.positionalParameters().stream().flatMap(each -> values(name, each));
        cases.add(line(name, Stream.concat(below.stream().map(CommandSpec::name), values)));
        cases.add(line(name + " -", options.stream().map(OptionSpec::longestName)));
        options.stream()
                .filter(each -> each.arity().max() > 0)
                .forEach(each -> cases.add(line(name + " " + each.longestName(), values(name, each))));
        below.forEach(each -> describe(each, cases));
    }

    /// As words of the shell. Without any, it completes files.
    private static Stream<String> values(String command, ArgSpec argument) {
        if (argument instanceof OptionSpec option && option.longestName().matches("--lang(uages)?")) {
            return Language.PROGRAMMING.stream()
                    .filter(each -> each.isCore() || !command.startsWith("onsite lab"))
                    .map(Language::id);
        }
        if (argument.paramLabel().startsWith("SLUG") && !command.matches("onsite (system run|content new)")) {
            return Stream.of("\"${problems[@]}\"");
        }
        var known = new ArrayList<String>();
        Objects.requireNonNullElse(argument.completionCandidates(), List.<String>of())
                .forEach(known::add);
        return known.stream().map(ShellQuoting::quote);
    }

    private static String line(String key, Stream<String> words) {
        return "'%s') offers=(%s) ;;".formatted(key, words.collect(joining(" ")));
    }
}
