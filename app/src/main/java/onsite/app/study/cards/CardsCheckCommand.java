package onsite.app.study.cards;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.ProgressLine;
import onsite.catalog.Decks;
import onsite.exercise.Card;
import onsite.judge.verify.FlashcardCodeCheck;
import picocli.CommandLine.Command;

@Command(
        name = "check",
        description = {
            "Checks the decks, and runs the code of every card.",
            "The last line is 'N cards, M with code run, W wrong'; the exit code is 0 only if W is"
                    + " 0 and every deck can be read."
        })
public record CardsCheckCommand(CommandContext context) implements Callable<Integer> {
    @Override
    public Integer call() throws InterruptedException {
        Decks decks = context.decks();
        var out = context.out();
        decks.diagnostics().forEach(out::println);
        List<Card> withCode =
                decks.cards().stream().filter(card -> card.code().isPresent()).toList();
        int wrong = 0;
        try (SharedProgramRunner shared = context.programRunner();
                var progress = new ProgressLine(context.terminal());
                var checkers = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            var check = new FlashcardCodeCheck(shared.runner());
            var checks = new ArrayList<Future<Optional<String>>>();
            withCode.forEach(card -> checks.add(checkers.submit(() -> fault(check, card, progress))));
            for (int i = 0; i < withCode.size(); i++) {
                Optional<String> fault = checks.get(i).get();
                if (fault.isPresent()) {
                    progress.erase();
                    out.println(withCode.get(i).id() + ": " + fault.get());
                    wrong++;
                }
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a check failed", e);
        }
        out.println(
                "%s cards, %s with code run, %s wrong".formatted(decks.cards().size(), withCode.size(), wrong));
        return wrong == 0 && decks.diagnostics().isEmpty() ? ExitCode.DONE : ExitCode.NOT_ACCEPTED;
    }

    private static Optional<String> fault(FlashcardCodeCheck check, Card card, ProgressLine progress)
            throws IOException, InterruptedException {
        progress.detail(card.id().text());
        return check.fault(card);
    }
}
