package onsite.app;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import onsite.app.admin.authoring.ContentCheckCommand;
import onsite.app.admin.authoring.ContentNewCommand;
import onsite.app.admin.authoring.ContentTableCommand;
import onsite.app.admin.setup.BackupCommand;
import onsite.app.admin.setup.DoctorCommand;
import onsite.app.admin.setup.ExportCommand;
import onsite.app.admin.setup.ModelsCommand;
import onsite.app.admin.setup.RecoverCommand;
import onsite.app.admin.setup.RestoreCommand;
import onsite.app.admin.setup.ServerUrlCommand;
import onsite.app.career.applications.ImportApplicationsCommand;
import onsite.app.career.offers.CompareOffersCommand;
import onsite.app.exercises.assisted.AssistantCommand;
import onsite.app.exercises.coding.CompletionCommand;
import onsite.app.exercises.coding.GenerateTestsCommand;
import onsite.app.exercises.coding.JudgeCommand;
import onsite.app.exercises.coding.ProblemsCommand;
import onsite.app.exercises.coding.StartCommand;
import onsite.app.exercises.coding.WatchCommand;
import onsite.app.exercises.coding.pasting.PasteCommand;
import onsite.app.exercises.incident.DrillCommands;
import onsite.app.exercises.labs.LabListCommand;
import onsite.app.exercises.labs.LabPlayCommand;
import onsite.app.exercises.labs.LabRecordCommand;
import onsite.app.exercises.labs.LabReplayCommand;
import onsite.app.exercises.labs.MaelstromCommand;
import onsite.app.exercises.linearizability.HistoryCheckCommand;
import onsite.app.exercises.systemdesign.SimulateCommand;
import onsite.app.exercises.systems.BackingServicesCommand;
import onsite.app.exercises.systems.SystemListCommand;
import onsite.app.exercises.systems.SystemRunCommand;
import onsite.app.group.workers.WorkerCommand;
import onsite.app.interview.mcp.McpCommand;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.CommandErrorHandler;
import onsite.app.platform.command.Version;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Terminal;
import onsite.app.study.cards.CardReviewCommand;
import onsite.app.study.cards.CardsCheckCommand;
import onsite.app.study.cards.CardsCommand;
import onsite.app.study.cards.CardsExportCommand;
import onsite.app.study.cards.CardsImportCommand;
import onsite.app.study.imports.ImportCommand;
import onsite.app.study.plan.PlanCommand;
import onsite.app.study.plan.TodayCommand;
import onsite.app.study.progress.FsrsReplayCommand;
import onsite.app.study.progress.StatsCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The root picocli command.
@Command(
        name = "onsite",
        description = {
            "A workbench for backend engineers who are preparing for interviews.",
            "Without a command, it starts the web app."
        },
        sortOptions = false,
        mixinStandardHelpOptions = true,
        versionProvider = RootCommand.VersionLines.class)
public final class RootCommand implements Callable<Integer> {
    private final IntFunction<Integer> server;

    @Mixin
    private ServeCommand.Port port = new ServeCommand.Port();

    static final class VersionLines implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"Onsite " + Version.number(), "commit " + Version.commit()};
        }
    }

    private RootCommand(IntFunction<Integer> server) {
        this.server = server;
    }

    /// Runs one command to completion.
    ///
    /// @param server serves on a port until shutdown, and returns the exit code
    /// @return the exit code
    public static int run(CommandContext context, IntFunction<Integer> server, String... words) {
        Terminal terminal = context.terminal();
        CommandLine line = commandsFor(context, server, words);
        line.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setUsageHelpWidth(Terminal.WIDTH)
                .setExecutionExceptionHandler((e, at, parsed) -> CommandErrorHandler.report(e, terminal))
                .setParameterExceptionHandler((e, given) -> misused(e, terminal));
        offerHelp(line);
        try {
            return line.execute(words);
        } finally {
            terminal.out().flush();
            terminal.err().flush();
        }
    }

    /// Registers every subcommand, or only the one that the arguments name. Picocli takes a quarter of a second to
    /// inspect them all.
    static CommandLine commandsFor(CommandContext context, IntFunction<Integer> server, String... words) {
        var line = new CommandLine(new RootCommand(server)).addSubcommand(new ServeCommand(context, server));
        if (serves(words)) {
            return line;
        }
        Map<String, Supplier<Object>> commands = commands(context);
        Supplier<Object> named = commands.get(words[0]);
        if (named == null || words[0].equals("completion")) {
            commands.values().forEach(command -> line.addSubcommand(command.get()));
        } else {
            line.addSubcommand(named.get());
        }
        return line;
    }

    /// Whether the arguments start the web app.
    private static boolean serves(String[] words) {
        return words.length == 0 || words[0].equals("serve") || words[0].startsWith("--port");
    }

    /// By name, in the order of the help.
    private static Map<String, Supplier<Object>> commands(CommandContext context) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("judge", () -> new JudgeCommand(context));
        commands.put("submit", () -> new JudgeCommand.Submit(context));
        commands.put("problems", () -> new ProblemsCommand(context));
        commands.put("paste", () -> new PasteCommand(context, System.in));
        commands.put("start", () -> new StartCommand(context));
        commands.put("watch", () -> new WatchCommand(context));
        commands.put("completion", () -> new CompletionCommand(context));
        commands.put("prepare", () -> new GenerateTestsCommand(context));
        commands.put("assistant", () -> new AssistantCommand(context));
        commands.put("content", () -> content(context));
        commands.put("cards", () -> cards(context));
        commands.put("review", () -> new CardReviewCommand(context, System.in));
        commands.put("stats", () -> new StatsCommand(context));
        commands.put("memory", () -> memory(context));
        commands.put("plan", () -> new PlanCommand(context));
        commands.put("today", () -> new TodayCommand(context));
        commands.put("lab", () -> lab(context));
        commands.put("drill", () -> drill(context));
        commands.put("system", () -> system(context));
        commands.put("design", () -> design(context));
        commands.put("offers", () -> offers(context));
        commands.put("history", () -> history(context));
        commands.put("mcp", () -> new McpCommand(context, System.in));
        commands.put("worker", () -> new WorkerCommand(context));
        commands.put("doctor", () -> new DoctorCommand(context));
        commands.put("address", () -> new ServerUrlCommand(context));
        commands.put("invite", () -> new InviteCommand(context));
        commands.put("models", () -> models(context));
        commands.put("applications", () -> new ImportApplicationsCommand(context, context.keyboard()));
        commands.put("export", () -> new ExportCommand(context));
        commands.put("import", () -> new ImportCommand(context));
        commands.put("backup", () -> new BackupCommand(context));
        commands.put("restore", () -> new RestoreCommand(context));
        commands.put("recover", () -> new RecoverCommand(context));
        return commands;
    }

    private static CommandLine content(CommandContext context) {
        return ParentCommand.of(
                        "content",
                        "For authors: creates and checks problems.",
                        "Use ./onsite content check, new, table or ask.")
                .addSubcommand(new ContentCheckCommand(context, new ExercisePageSmokeCheck(context)))
                .addSubcommand(new ContentNewCommand(context))
                .addSubcommand(new ContentTableCommand(context))
                .addSubcommand(new AskInterviewerCommand(context));
    }

    private static CommandLine cards(CommandContext context) {
        return new CommandLine(new CardsCommand(context))
                .addSubcommand(new CardsExportCommand(context))
                .addSubcommand(new CardsImportCommand(context))
                .addSubcommand(new CardsCheckCommand(context));
    }

    private static CommandLine models(CommandContext context) {
        return new CommandLine(new ModelsCommand(context)).addSubcommand(new ModelsCommand.Fetch(context));
    }

    private static CommandLine memory(CommandContext context) {
        return ParentCommand.of("memory", "Shows how the memory model works.", "Use ./onsite memory replay.")
                .addSubcommand(new FsrsReplayCommand(context));
    }

    private static CommandLine system(CommandContext context) {
        return ParentCommand.of(
                        "system",
                        "Runs systems that you can load and break.",
                        "Use ./onsite system list, run or engines.")
                .addSubcommand(new SystemListCommand(context))
                .addSubcommand(new SystemRunCommand(context, System.in))
                .addSubcommand(new BackingServicesCommand(context));
    }

    private static CommandLine offers(CommandContext context) {
        return ParentCommand.of("offers", "Compares job offers.", "Use ./onsite offers compare FILE….")
                .addSubcommand(new CompareOffersCommand(context.terminal(), context.clock()));
    }

    private static CommandLine history(CommandContext context) {
        return ParentCommand.of(
                        "history",
                        "Checks what concurrent clients saw.",
                        "Use ./onsite history check --model MODEL FILE.")
                .addSubcommand(new HistoryCheckCommand(context.terminal(), context.clock()));
    }

    private static CommandLine design(CommandContext context) {
        return ParentCommand.of("design", "Simulates system designs.", "Use ./onsite design simulate FILE.")
                .addSubcommand(new SimulateCommand(context.terminal()));
    }

    private static CommandLine lab(CommandContext context) {
        return ParentCommand.of(
                        "lab",
                        "Tests your code on simulated servers, with injected failures.",
                        "Use ./onsite lab list, replay, play, run or record.")
                .addSubcommand(new LabListCommand(context))
                .addSubcommand(new MaelstromCommand(context))
                .addSubcommand(new LabReplayCommand(context))
                .addSubcommand(new LabPlayCommand(context))
                .addSubcommand(new LabRecordCommand(context));
    }

    private static CommandLine drill(CommandContext context) {
        CommandLine drill = ParentCommand.of(
                "drill",
                "Puts you on call for a shop in which something breaks.",
                "Use ./onsite drill list, start, status, do, pin, tell or stop.");
        DrillCommands.all(context).forEach(drill::addSubcommand);
        return drill;
    }

    private static void offerHelp(CommandLine line) {
        line.getSubcommands().values().forEach(command -> {
            command.getCommandSpec().mixinStandardHelpOptions(true);
            offerHelp(command);
        });
    }

    @Override
    public Integer call() {
        return ServeCommand.serve(server, port);
    }

    private static int misused(CommandLine.ParameterException e, Terminal terminal) {
        String command = e.getCommandLine().getCommandSpec().qualifiedName();
        terminal.err().println(e.getMessage());
        terminal.err().println("Help: " + command.replaceFirst("^onsite", "./onsite") + " --help");
        return ExitCode.BAD_INPUT;
    }
}
