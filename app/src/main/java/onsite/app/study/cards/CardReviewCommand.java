package onsite.app.study.cards;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import onsite.app.platform.cards.CardMarkup;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.DurationFormat;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.Decks;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewState;
import onsite.exercise.Card;
import onsite.exercise.ExerciseId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/// Reviews flashcards in the terminal.
@Command(
        name = "review",
        description = {
            "Reviews the cards that are due. Press Enter to see an answer, then rate it from 1 to 4.",
            "Type u to undo the last rating, or q to quit."
        })
public final class CardReviewCommand implements Callable<Integer> {
    private static final String END_OF_TYPING = ".";

    private final CommandContext context;
    private final Terminal terminal;
    private final Clock clock;
    private final BufferedReader in;

    /// @param in the candidate's keyboard input
    public CardReviewCommand(CommandContext context, InputStream in) {
        this.context = context;
        this.terminal = context.terminal();
        this.clock = context.clock();
        this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    @Override
    public Integer call() throws IOException {
        LoadedContent all = context.loadContent();
        Decks decks = context.requireCards(all.decks());
        try (Store store = context.openStore()) {
            var history = context.practice(all, store.journal());
            new Round(new PracticeEntryLog(store.journal()), CustomCardDeck.with(decks, store.journal()), history)
                    .run();
        }
        return ExitCode.DONE;
    }

    private final class Round {
        private final PracticeEntryLog log;
        private final Decks decks;
        private final PracticeHistory history;

        Round(PracticeEntryLog log, Decks decks, PracticeHistory history) {
            this.log = log;
            this.decks = decks;
            this.history = history;
        }

        void run() throws IOException {
            while (true) {
                DueCardQueue queue = DueCardQueue.of(history.now(), decks, history, clock.instant());
                Optional<Card> card = queue.next();
                if (card.isEmpty()) {
                    say(queue.later()
                            .map(later -> "No cards are due. The next one is due in %s."
                                    .formatted(DurationFormat.words(Duration.between(clock.instant(), later))))
                            .orElse("There are no cards yet."));
                    return;
                }
                say("");
                say(terminal.paint().faint(queue.tally()));
                if (!ask(card.get())) {
                    return;
                }
            }
        }

        /// @return false if the candidate quits
        private boolean ask(Card card) throws IOException {
            Instant asked = clock.instant();
            lines(card.question());
            card.code()
                    .filter(code -> code.side() == Card.Side.QUESTION)
                    .ifPresent(code -> code.source().lines().forEach(line -> say("    " + line)));
            Optional<Boolean> right = Optional.empty();
            if (card.kind() == Card.Kind.PRINTS) {
                say(terminal.paint().faint("What does it print? Type a period on its own line when you're done."));
                Optional<String> typed = typed();
                if (typed.isEmpty()) {
                    return false;
                }
                right = card.code().map(code -> code.isAnsweredBy(typed.get()));
                say(right.orElse(false) ? "Right." : "Not quite. It prints:");
                if (!right.orElse(false)) {
                    card.code().ifPresent(code -> code.prints().lines().forEach(l -> say("    " + l)));
                }
            } else {
                say(terminal.paint().faint("Press Enter to see the answer."));
                String line = in.readLine();
                if (line == null || line.strip().equals("q")) {
                    return false;
                }
            }
            say("");
            lines(card.answer());
            card.code().filter(code -> code.side() == Card.Side.ANSWER).ifPresent(code -> {
                code.source().lines().forEach(line -> say("    " + line));
                say("prints");
                code.prints().lines().forEach(line -> say("    " + line));
            });
            return grade(card, asked, right);
        }

        private boolean grade(Card card, Instant asked, Optional<Boolean> right) throws IOException {
            Optional<ReviewState> before =
                    history.now().of(ExerciseId.card(card.id())).map(ExerciseReviewState::memory);
            var choice = new StringBuilder();
            for (Rating rating : Rating.values()) {
                ReviewState after = history.scheduler().review(before, rating, clock.instant());
                choice.append(rating.number())
                        .append(' ')
                        .append(rating.id())
                        .append(" (")
                        .append(DurationFormat.words(after.interval()))
                        .append(")  ");
            }
            say(terminal.paint().faint(choice.toString().strip() + "  u undo  q quit"));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String word = line.strip();
                Optional<Rating> rating = word.matches("[1-4]")
                        ? Rating.of(Integer.parseInt(word))
                        : word.isEmpty() && right.isPresent()
                                ? Optional.of(right.get() ? Rating.GOOD : Rating.AGAIN)
                                : Optional.empty();
                if (rating.isPresent()) {
                    Instant now = clock.instant();
                    long millis = Math.clamp(
                            Duration.between(asked, now).toMillis(),
                            0,
                            Duration.ofMinutes(5).toMillis());
                    log.add(PracticeEntry.rated(
                            ExerciseId.card(card.id()), rating.get(), Duration.ofMillis(millis), now));
                    return true;
                }
                if (word.equals("u")) {
                    Optional<PracticeEntry> last = log.lastCard();
                    last.ifPresent(done -> log.takeBack(done, clock.instant()));
                    say(last.isPresent() ? "Undid the last rating." : "There's nothing to undo.");
                    return true;
                }
                if (word.equals("q")) {
                    return false;
                }
                say("Type 1 to 4, u to undo, or q to quit.");
            }
            return false;
        }

        /// Reads lines up to one with a single period. Empty at end of input, or if the first line is `q`.
        private Optional<String> typed() throws IOException {
            var text = new StringBuilder();
            @Nullable String line = in.readLine();
            if (line == null || line.strip().equals("q")) {
                return Optional.empty();
            }
            while (line != null && !line.strip().equals(END_OF_TYPING)) {
                text.append(line).append('\n');
                line = in.readLine();
            }
            return Optional.of(text.toString());
        }

        private void lines(String markdown) {
            String text = CardMarkup.PICTURE.matcher(markdown).replaceAll("(a picture, which only the browser shows)");
            text.strip()
                    .lines()
                    .forEach(line -> (line.isBlank() ? List.of("") : TextLayout.wrapped(line, Terminal.WIDTH))
                            .forEach(this::say));
        }

        private void say(String line) {
            terminal.out().println(line);
        }
    }
}
