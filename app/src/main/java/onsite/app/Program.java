package onsite.app;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import onsite.app.assisted.AssistantCommand;
import onsite.app.authoring.ContentCheckCommand;
import onsite.app.authoring.ContentNewCommand;
import onsite.app.authoring.ContentTableCommand;
import onsite.app.cards.CardsCheckCommand;
import onsite.app.cards.CardsCommand;
import onsite.app.cards.CardsExportCommand;
import onsite.app.cards.CardsImportCommand;
import onsite.app.cards.ReviewCommand;
import onsite.app.career.ApplicationsCommand;
import onsite.app.codereview.ListReviewsCommand;
import onsite.app.coding.JudgeCommand;
import onsite.app.coding.PrepareCommand;
import onsite.app.coding.ProblemsCommand;
import onsite.app.coding.StartCommand;
import onsite.app.coding.WatchCommand;
import onsite.app.command.Failure;
import onsite.app.command.Surroundings;
import onsite.app.history.HistoryCheckCommand;
import onsite.app.incident.DrillCommands;
import onsite.app.lab.LabListCommand;
import onsite.app.lab.LabPlayCommand;
import onsite.app.lab.LabRecordCommand;
import onsite.app.lab.LabReplayCommand;
import onsite.app.lab.MaelstromCommand;
import onsite.app.offers.CompareOffersCommand;
import onsite.app.plan.PlanCommand;
import onsite.app.plan.TodayCommand;
import onsite.app.progress.MemoryReplayCommand;
import onsite.app.progress.StatsCommand;
import onsite.app.setup.AddressCommand;
import onsite.app.setup.BackupCommand;
import onsite.app.setup.DoctorCommand;
import onsite.app.setup.ExportCommand;
import onsite.app.setup.ImportCommand;
import onsite.app.setup.ModelsCommand;
import onsite.app.setup.RecoverCommand;
import onsite.app.setup.RestoreCommand;
import onsite.app.system.EnginesCommand;
import onsite.app.system.SystemListCommand;
import onsite.app.system.SystemRunCommand;
import onsite.app.systemdesign.SimulateCommand;
import onsite.app.terminal.Exit;
import onsite.app.terminal.Terminal;
import onsite.app.worker.WorkerCommand;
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
        version = "Onsite 1")
public final class Program implements Callable<Integer> {
    private final IntFunction<Integer> server;

    @Mixin
    private ServeCommand.Port port = new ServeCommand.Port();

    private Program(IntFunction<Integer> server) {
        this.server = server;
    }

    /// Runs one command to completion.
    ///
    /// @param server serves on a port until shutdown, and returns the exit code
    /// @return the exit code
    public static int run(Surroundings surroundings, IntFunction<Integer> server, String... words) {
        Terminal terminal = surroundings.terminal();
        CommandLine line = commandsFor(surroundings, server, words);
        line.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setUsageHelpWidth(Terminal.WIDTH)
                .setExecutionExceptionHandler((e, at, parsed) -> Failure.told(e, terminal))
                .setParameterExceptionHandler((e, given) -> misused(e, terminal));
        offerHelp(line);
        try {
            return line.execute(words);
        } finally {
            terminal.out().flush();
            terminal.err().flush();
        }
    }

    /// Registers every subcommand, or only the one needed if the arguments start the server or the judge.
    static CommandLine commandsFor(Surroundings surroundings, IntFunction<Integer> server, String... words) {
        var line = new CommandLine(new Program(server)).addSubcommand(new ServeCommand(surroundings, server));
        if (words.length > 0 && words[0].equals("judge")) {
            line.addSubcommand(new JudgeCommand(surroundings));
        } else if (!serves(words)) {
            addCommands(line, surroundings);
        }
        return line;
    }

    /// Whether the arguments start the web app. Checked early, so that startup doesn't wait for picocli to inspect all
    /// the other commands.
    private static boolean serves(String[] words) {
        return words.length == 0 || words[0].equals("serve") || words[0].startsWith("--port");
    }

    private static void addCommands(CommandLine line, Surroundings surroundings) {
        var content = CommandGroup.of(
                        "content",
                        "For authors: creates and checks problems.",
                        "Use ./onsite content check, new, table or ask.")
                .addSubcommand(new ContentCheckCommand(surroundings, new OwnServerPages(surroundings)))
                .addSubcommand(new ContentNewCommand(surroundings))
                .addSubcommand(new ContentTableCommand(surroundings))
                .addSubcommand(new AskCommand(surroundings))
                .addSubcommand(new ListReviewsCommand(surroundings));
        var cards = new CommandLine(new CardsCommand(surroundings))
                .addSubcommand(new CardsExportCommand(surroundings))
                .addSubcommand(new CardsImportCommand(surroundings))
                .addSubcommand(new CardsCheckCommand(surroundings));
        var models =
                new CommandLine(new ModelsCommand(surroundings)).addSubcommand(new ModelsCommand.Fetch(surroundings));
        var memory = CommandGroup.of("memory", "Shows how the memory model works.", "Use ./onsite memory replay.")
                .addSubcommand(new MemoryReplayCommand(surroundings));
        var system = CommandGroup.of(
                        "system",
                        "Runs systems that you can load and break.",
                        "Use ./onsite system list, run or engines.")
                .addSubcommand(new SystemListCommand(surroundings))
                .addSubcommand(new SystemRunCommand(surroundings, System.in))
                .addSubcommand(new EnginesCommand(surroundings));
        var offers = CommandGroup.of("offers", "Compares job offers.", "Use ./onsite offers compare FILE….")
                .addSubcommand(new CompareOffersCommand(surroundings.terminal(), surroundings.clock()));
        var history = CommandGroup.of(
                        "history",
                        "Checks what concurrent clients saw.",
                        "Use ./onsite history check --model MODEL FILE.")
                .addSubcommand(new HistoryCheckCommand(surroundings.terminal(), surroundings.clock()));
        var design = CommandGroup.of("design", "Simulates system designs.", "Use ./onsite design simulate FILE.")
                .addSubcommand(new SimulateCommand(surroundings.terminal()));
        line.addSubcommand(new JudgeCommand(surroundings))
                .addSubcommand(new ProblemsCommand(surroundings))
                .addSubcommand(new StartCommand(surroundings))
                .addSubcommand(new WatchCommand(surroundings))
                .addSubcommand(new PrepareCommand(surroundings))
                .addSubcommand(new AssistantCommand(surroundings))
                .addSubcommand(content)
                .addSubcommand(cards)
                .addSubcommand(new ReviewCommand(surroundings, System.in))
                .addSubcommand(new StatsCommand(surroundings))
                .addSubcommand(memory)
                .addSubcommand(new PlanCommand(surroundings))
                .addSubcommand(new TodayCommand(surroundings))
                .addSubcommand(lab(surroundings))
                .addSubcommand(drill(surroundings))
                .addSubcommand(system)
                .addSubcommand(design)
                .addSubcommand(offers)
                .addSubcommand(history)
                .addSubcommand(new WorkerCommand(surroundings))
                .addSubcommand(new DoctorCommand(surroundings))
                .addSubcommand(new AddressCommand(surroundings))
                .addSubcommand(new InviteCommand(surroundings))
                .addSubcommand(models)
                .addSubcommand(new ApplicationsCommand(surroundings, surroundings.keyboard()))
                .addSubcommand(new ExportCommand(surroundings))
                .addSubcommand(new ImportCommand(surroundings))
                .addSubcommand(new BackupCommand(surroundings))
                .addSubcommand(new RestoreCommand(surroundings))
                .addSubcommand(new RecoverCommand(surroundings));
    }

    private static CommandLine lab(Surroundings surroundings) {
        return CommandGroup.of(
                        "lab",
                        "Tests your code on simulated servers, with injected failures.",
                        "Use ./onsite lab list, replay, play, run or record.")
                .addSubcommand(new LabListCommand(surroundings))
                .addSubcommand(new MaelstromCommand(surroundings))
                .addSubcommand(new LabReplayCommand(surroundings))
                .addSubcommand(new LabPlayCommand(surroundings))
                .addSubcommand(new LabRecordCommand(surroundings));
    }

    private static CommandLine drill(Surroundings surroundings) {
        CommandLine drill = CommandGroup.of(
                "drill",
                "Puts you on call for a shop in which something breaks.",
                "Use ./onsite drill list, start, status, do, pin, tell or stop.");
        DrillCommands.all(surroundings).forEach(drill::addSubcommand);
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
        return Exit.BAD_INPUT;
    }
}
