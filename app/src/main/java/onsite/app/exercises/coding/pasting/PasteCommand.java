package onsite.app.exercises.coding.pasting;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.modelclient.LanguageModels;
import onsite.app.platform.registry.PastedProblem.Step;
import onsite.app.platform.registry.PastedProblem.Work;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.TextFileDecoder;
import onsite.exercise.Slug;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Makes an exercise from a question in a file or on standard input. It needs no server.
@Command(
        name = "paste",
        description = {
            "Turns a coding question into an exercise, with the language model from Setup.",
            "Exit code: 0 ready, 1 it's waiting for you, 2 usage or bad input."
        })
public final class PasteCommand implements Callable<Integer> {
    private static final int BYTES_MAX = 1 << 20;

    private final CommandContext context;
    private final InputStream in;

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "the question; by default, standard input")
    private @Nullable Path file;

    @Option(names = "--resume", paramLabel = "SLUG", description = "continue with a question that you pasted")
    private String resumed = "";

    @Option(names = "--yes", description = "confirm the statement and its assumptions")
    private boolean confirms;

    @Option(names = "--correct", paramLabel = "TEXT", description = "say what should be different")
    private String correction = "";

    @Option(names = "--pick", paramLabel = "WHICH", description = "if two solutions disagree: first, second or unsure")
    private String pick = "";

    @Option(
            names = "--signature",
            paramLabel = "S",
            description = "use no model: the question's examples are the only tests")
    private String signature = "";

    public PasteCommand(CommandContext context, InputStream in) {
        this.context = context;
        this.in = in;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Store store = context.openStore();
                SharedProgramRunner shared = context.runnerForServer()) {
            var pasted = new PastedProblems(store.journal());
            if (!resumed.isEmpty() && (!PastedProblems.isId(resumed) || file != null)) {
                throw new BadInputException("--resume takes a name such as pasted-k3x9a2mq, and no file.");
            }
            Slug slug = resumed.isEmpty()
                    ? PastedText.add(pasted, question(), new SecureRandom(), context.now())
                    : new Slug(resumed);
            var maker = new ProblemMaker(pasted, slug, shared, new Semaphore(1), context.clock());
            var models =
                    new LanguageModels(new LanguageModelSettings(context.home().directory()), store, context.clock());
            return make(maker, models.of(PersonId.LOCAL).client("problem/" + slug));
        } catch (RefusalException e) {
            throw new BadInputException(String.valueOf(e.getMessage()), e);
        }
    }

    private String question() {
        if (file == null && context.keyboard().isPresent()) {
            context.err().println("Paste the question, and then press Ctrl+D on an empty line.");
        }
        try (InputStream source =
                file == null ? new ByteArrayInputStream(in.readNBytes(BYTES_MAX)) : Files.newInputStream(file)) {
            return TextFileDecoder.decode(source.readNBytes(BYTES_MAX));
        } catch (IOException e) {
            throw new BadInputException("Onsite can't read " + (file == null ? "the question" : file) + ".", e);
        }
    }

    private int make(ProblemMaker maker, Optional<LanguageModelClient> model) throws InterruptedException {
        if (!signature.isEmpty()) {
            useExamples(maker);
        } else if (!correction.isEmpty()) {
            maker.correct(correction);
        } else if (!pick.isEmpty()) {
            maker.decide(PastedProblemPages.decision(pick));
        } else if (maker.stored()
                .work()
                .filter(work -> work.step() == Step.STOPPED)
                .isPresent()) {
            maker.retry();
        }
        while (true) {
            try {
                maker.run(model, step -> context.err().println(StepText.progress(step)));
            } catch (Unavailable e) {
                return waiting(maker, e.sentence() + " To try again, run", "");
            }
            Optional<Work> work = maker.stored().work();
            if (work.isEmpty()) {
                context.out()
                        .printf(
                                "The exercise is ready. To solve it, run%n%n  ./onsite start %s --lang python%n",
                                maker.slug());
                return ExitCode.DONE;
            }
            Optional<Integer> exit = ask(maker, work.get());
            if (exit.isPresent()) {
                return exit.get();
            }
        }
    }

    /// @return the exit code, unless the candidate has answered
    private Optional<Integer> ask(ProblemMaker maker, Work work) {
        switch (work.step()) {
            case CONFIRM -> {
                context.out().println(StepText.proposal(maker.slug(), work) + "\n");
                Optional<String> answer = confirms
                        ? Optional.of("")
                        : prompt("Press Enter if that's right, or say what should be different: ");
                if (answer.isEmpty()) {
                    return Optional.of(waiting(
                            maker,
                            "If that's right, run this. Otherwise, use --correct TEXT instead of --yes.",
                            " --yes"));
                } else if (answer.get().matches("(?i)|y|yes")) {
                    maker.confirm();
                } else {
                    maker.correct(answer.get());
                }
            }
            case DECIDE -> {
                context.out().println(StepText.conflict(work) + "\n");
                Optional<String> answer = prompt("Which is right: first, second or unsure? ");
                if (answer.isEmpty()) {
                    return Optional.of(
                            waiting(maker, "Say which is right, with first, second or unsure:", " --pick unsure"));
                }
                maker.decide(PastedProblemPages.decision(answer.get().toLowerCase(Locale.ROOT)));
            }
            case STOPPED -> {
                return Optional.of(waiting(
                        maker,
                        "Onsite couldn't create the exercise. " + StepText.cause(work) + "\n\nTo try again, run",
                        ""));
            }
            case WRITE, SOLVE, CHECK -> {
                String why = maker.shared().isolates()
                        ? "Setup has no language model. To use a chat instead, open "
                                + PastedProblems.address(maker.slug()) + " in the web app."
                        : ProblemMaker.NO_SANDBOX;
                return Optional.of(waiting(
                        maker,
                        why + " To use only the question's examples, run",
                        " --signature 'solve(nums: int[]) -> int'"));
            }
        }
        return Optional.empty();
    }

    /// Empty in a script. Reads no further than the line.
    private Optional<String> prompt(String question) {
        if (context.keyboard().isEmpty()) {
            return Optional.empty();
        }
        context.err().print(question);
        context.err().flush();
        var line = new ByteArrayOutputStream();
        try {
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0) {
                    return Optional.empty();
                }
                line.write(next);
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.of(line.toString(StandardCharsets.UTF_8).strip());
    }

    private int waiting(ProblemMaker maker, String sentence, String options) {
        context.out().printf("%s%n%n  ./onsite paste --resume %s%s%n", sentence, maker.slug(), options);
        return 1;
    }

    private void useExamples(ProblemMaker maker) {
        String question = maker.stored().question();
        var values =
                new HashMap<>(TypedExamples.form(question, Optional.empty()).values());
        values.put(TypedExamples.SIGNATURE, signature);
        var form = new Form(values);
        maker.finish(TypedExamples.read(question, form)
                .orElseThrow(() -> new BadInputException(
                        form.complaint(TypedExamples.SIGNATURE) + form.complaint(TypedExamples.EXAMPLES))));
    }
}
