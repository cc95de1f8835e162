package onsite.app.exercises.labs;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.SourceFile;
import onsite.app.platform.submissions.LanguageLookup;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.ProgressLine;
import onsite.app.platform.text.TerminalColors;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;
import onsite.labs.program.CodeRejectedException;
import onsite.labs.program.LabProcess;
import onsite.labs.program.LabSource;
import onsite.labs.rules.shiponce.OrderQueue;
import onsite.labs.rules.shiponce.ShipOnceDemo;
import onsite.labs.rules.shiponce.ShipOnceDemo.Scene;
import onsite.labs.rules.shiponce.SimulatedOrderQueue;
import onsite.runner.ExecutionSlot;
import onsite.systems.run.BackingService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "play",
        description = {
            "Plays three short scenes with your code for ship-once, and shows what the broker does.",
            "Exit code: 0 all end well, 1 one doesn't, 2 bad input. This isn't a verdict."
        })
public final class LabPlayCommand implements Callable<Integer> {
    private static final int TIME = 11;

    /// Per scene. A program that never acknowledges produces many more.
    private static final int LINES_MAX = 20;

    /// Which broker carries the messages.
    enum Broker {
        simulated,
        real
    }

    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "LAB", description = ShipOnceDemo.LAB)
    private String slug = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "your code")
    private Path file = Path.of("");

    @Option(names = "--with", paramLabel = "real", description = "use RabbitMQ as the broker")
    private Broker broker = Broker.simulated;

    @Option(names = "--lang", paramLabel = "L", description = "java, python or go")
    private String language = "";

    public LabPlayCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Lab lab = lab();
        SourceFile code = SourceFile.read(file);
        Language written = code.language(language);
        String text =
                code.submission(LabType.id(lab), written).files().firstEntry().getValue();
        if (broker == Broker.real && !BackingService.RABBITMQ.isUp()) {
            throw new BadInputException("RabbitMQ isn't running. Start it: ./onsite system engines start");
        }
        PrintStream out = context.out();
        try {
            List<Scene> scenes = played(lab.source(written, text));
            scenes.forEach(scene -> print(scene, out, context.terminal().paint()));
            out.println("These scenes are examples. For a verdict, run ./onsite judge.");
            return scenes.stream().allMatch(it -> it.mistake().isEmpty()) ? ExitCode.DONE : ExitCode.NOT_ACCEPTED;
        } catch (CodeRejectedException rejected) {
            CompilerMessage first = rejected.messages().getFirst();
            String place = first.line() > 0 ? "Line " + first.line() + ": " : "";
            (place + first.message()).lines().map(DisplaySanitizer::of).forEach(out::println);
            return ExitCode.NOT_ACCEPTED;
        }
    }

    private Lab lab() {
        if (!slug.replaceFirst("^lab:", "").equals(ShipOnceDemo.LAB)) {
            throw new BadInputException(
                    "Only ship-once has a broker to play with. %s doesn't.".formatted(ErrorText.quoted(slug)));
        }
        Lab lab = LabCatalog.read(context.content()).labs().get(new Slug(ShipOnceDemo.LAB));
        if (lab == null) {
            throw new BadInputException("There's no lab ship-once in " + context.content() + ".");
        }
        return lab;
    }

    private List<Scene> played(LabSource source) throws IOException, InterruptedException, CodeRejectedException {
        boolean real = broker == Broker.real;
        Supplier<OrderQueue> queues =
                real ? () -> new RabbitMqOrderQueue(BackingService.RABBITMQ.address()) : SimulatedOrderQueue::new;
        try (SharedProgramRunner shared = context.runnerForOneSubmission(source.language());
                var progress = new ProgressLine(context.terminal())) {
            LanguageLookup.require(
                    shared.runner().toolchain(source.language()), source.language(), BadInputException::new);
            try (ExecutionSlot slot = shared.runner().acquire(progress);
                    LabProcess program = LabProcess.of(slot, source)) {
                return new ShipOnceDemo(program, real ? "RabbitMQ" : "The broker", queues).play();
            }
        }
    }

    private static void print(Scene scene, PrintStream out, TerminalColors paint) {
        out.println(paint.strong(scene.title()));
        for (var line : scene.lines().stream().limit(LINES_MAX).toList()) {
            out.println(
                    TextLayout.right(StyledText.millis(line.at()), TIME) + "   " + DisplaySanitizer.of(line.text()));
        }
        if (scene.lines().size() > LINES_MAX) {
            out.println(paint.faint(" ".repeat(TIME) + "   and so on"));
        }
        String shipped = TextLayout.cut(String.join(", ", scene.shipments()), 60);
        out.println("  Shipped: " + (shipped.isEmpty() ? "nothing" : DisplaySanitizer.of(shipped)));
        out.println(scene.mistake()
                .map(it -> paint.bad("  ✗ " + DisplaySanitizer.of(it)))
                .orElse(paint.good("  ✓ This scene ends well.")));
        out.println();
    }
}
