package onsite.app.cards;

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
import onsite.app.command.Surroundings;
import onsite.app.practice.CardQueue;
import onsite.app.practice.Known;
import onsite.app.practice.OwnDeck;
import onsite.app.practice.PracticeHistory;
import onsite.app.store.Done;
import onsite.app.store.DoneLog;
import onsite.app.store.Store;
import onsite.app.terminal.Exit;
import onsite.app.terminal.Terminal;
import onsite.app.text.Intervals;
import onsite.app.text.Text;
import onsite.catalog.Decks;
import onsite.catalog.snapshot.Content;
import onsite.coach.memory.Memory;
import onsite.coach.memory.Rating;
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
public final class ReviewCommand implements Callable<Integer> {
    private static final String END_OF_TYPING = ".";

    private final Surroundings surroundings;
    private final Terminal terminal;
    private final Clock clock;
    private final BufferedReader in;

    /// @param in the candidate's keyboard input
    public ReviewCommand(Surroundings surroundings, InputStream in) {
        this.surroundings = surroundings;
        this.terminal = surroundings.terminal();
        this.clock = surroundings.clock();
        this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    @Override
    public Integer call() throws IOException {
        Content all = surroundings.everything();
        Decks decks = surroundings.requireCards(all.decks());
        try (Store store = Store.open(surroundings.home().database())) {
            var history = surroundings.practice(all, store.journal());
            new Round(store.journal().done(), OwnDeck.with(decks, store.journal()), history).run();
        }
        return Exit.DONE;
    }

    private final class Round {
        private final DoneLog log;
        private final Decks decks;
        private final PracticeHistory history;

        Round(DoneLog log, Decks decks, PracticeHistory history) {
            this.log = log;
            this.decks = decks;
            this.history = history;
        }

        void run() throws IOException {
            while (true) {
                CardQueue queue =
                        CardQueue.of(history.now(), decks, history.exercises(), clock.instant(), history.zone());
                Optional<Card> card = queue.next();
                if (card.isEmpty()) {
                    say(queue.later()
                            .map(later -> "No cards are due. The next one is due in %s."
                                    .formatted(Intervals.words(Duration.between(clock.instant(), later))))
                            .orElse("There are no cards yet."));
                    return;
                }
                say("");
                say(terminal.paint().faint(queue.done() + " answered, " + queue.left() + " left"));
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
            Optional<Memory> before =
                    history.now().of(ExerciseId.card(card.id())).map(Known::memory);
            var choice = new StringBuilder();
            for (Rating rating : Rating.values()) {
                Memory after = history.scheduler().review(before, rating, clock.instant());
                choice.append(rating.number())
                        .append(' ')
                        .append(rating.id())
                        .append(" (")
                        .append(Intervals.words(after.interval()))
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
                    log.add(Done.rated(ExerciseId.card(card.id()), rating.get(), Duration.ofMillis(millis), now));
                    return true;
                }
                if (word.equals("u")) {
                    Optional<Done> last = log.lastCard();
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

        private void lines(String text) {
            text.strip()
                    .lines()
                    .forEach(line ->
                            (line.isBlank() ? List.of("") : Text.wrapped(line, Terminal.WIDTH)).forEach(this::say));
        }

        private void say(String line) {
            terminal.out().println(line);
        }
    }
}
