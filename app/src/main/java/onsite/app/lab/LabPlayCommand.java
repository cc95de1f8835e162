package onsite.app.lab;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import onsite.app.command.SourceFile;
import onsite.app.command.Surroundings;
import onsite.app.submissions.Languages;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.terminal.BadInput;
import onsite.app.terminal.Exit;
import onsite.app.terminal.Paint;
import onsite.app.terminal.ProgressLine;
import onsite.app.text.Legible;
import onsite.app.text.Text;
import onsite.catalog.text.Wording;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.labs.Lab;
import onsite.labs.Labs;
import onsite.labs.program.Program;
import onsite.labs.program.Rejected;
import onsite.labs.program.Source;
import onsite.labs.rules.OrderQueue;
import onsite.labs.rules.ShipOnceScenes;
import onsite.labs.rules.ShipOnceScenes.Scene;
import onsite.labs.rules.SimulatedOrderQueue;
import onsite.systems.run.Engine;
import onsite.workshop.Workplace;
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

    private final Surroundings surroundings;

    @Parameters(index = "0", paramLabel = "LAB", description = ShipOnceScenes.LAB)
    private String slug = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "your code")
    private Path file = Path.of("");

    @Option(names = "--with", paramLabel = "real", description = "use RabbitMQ as the broker")
    private Broker broker = Broker.simulated;

    @Option(names = "--lang", paramLabel = "L", description = "java, python or go")
    private String language = "";

    public LabPlayCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Lab lab = lab();
        SourceFile code = SourceFile.read(file);
        Language written = code.language(language);
        String text = code.submission(Task.exercise(lab), written)
                .files()
                .firstEntry()
                .getValue();
        if (broker == Broker.real && !Engine.RABBITMQ.isUp()) {
            throw new BadInput("RabbitMQ isn't running. Start it: ./onsite system engines start");
        }
        PrintStream out = surroundings.terminal().out();
        try {
            List<Scene> scenes = played(lab.source(written, text));
            scenes.forEach(scene -> print(scene, out, surroundings.terminal().paint()));
            out.println("These scenes are examples. For a verdict, run ./onsite judge.");
            return scenes.stream().allMatch(it -> it.mistake().isEmpty()) ? Exit.DONE : Exit.NOT_ACCEPTED;
        } catch (Rejected rejected) {
            CompilerMessage first = rejected.messages().getFirst();
            String place = first.line() > 0 ? "Line " + first.line() + ": " : "";
            (place + first.message()).lines().map(Legible::of).forEach(out::println);
            return Exit.NOT_ACCEPTED;
        }
    }

    private Lab lab() {
        if (!slug.replaceFirst("^lab:", "").equals(ShipOnceScenes.LAB)) {
            throw new BadInput("Only ship-once has a broker to play with, and not %s.".formatted(Wording.quoted(slug)));
        }
        Lab lab = Labs.read(surroundings.content()).labs().get(new Slug(ShipOnceScenes.LAB));
        if (lab == null) {
            throw new BadInput("There's no lab ship-once in " + surroundings.content() + ".");
        }
        return lab;
    }

    private List<Scene> played(Source source) throws IOException, InterruptedException, Rejected {
        boolean real = broker == Broker.real;
        Supplier<OrderQueue> queues =
                real ? () -> new RabbitOrderQueue(Engine.RABBITMQ.address()) : SimulatedOrderQueue::new;
        try (SharedWorkshop shared = surroundings.workshopForOneIn(source.language());
                var progress = new ProgressLine(surroundings.terminal())) {
            Languages.require(shared.workshop().toolchain(source.language()), source.language(), BadInput::new);
            try (Workplace place = shared.workshop().enter(progress);
                    Program program = Program.of(place, source)) {
                return new ShipOnceScenes(program, real ? "RabbitMQ" : "The broker", queues).play();
            }
        }
    }

    private static void print(Scene scene, PrintStream out, Paint paint) {
        out.println(paint.strong(scene.title()));
        for (var line : scene.lines().stream().limit(LINES_MAX).toList()) {
            out.println(Text.right(Sentence.millis(line.at()), TIME) + "   " + Legible.of(line.text()));
        }
        if (scene.lines().size() > LINES_MAX) {
            out.println(paint.faint(" ".repeat(TIME) + "   and so on"));
        }
        String shipped = Text.cut(String.join(", ", scene.shipments()), 60);
        out.println("  Shipped: " + (shipped.isEmpty() ? "nothing" : Legible.of(shipped)));
        out.println(scene.mistake()
                .map(it -> paint.bad("  ✗ " + Legible.of(it)))
                .orElse(paint.good("  ✓ This scene ends well.")));
        out.println();
    }
}
