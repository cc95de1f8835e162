package onsite.app.study.cards;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.catalog.Decks;
import onsite.exercise.Card;
import onsite.exercise.Card.Code;
import onsite.exercise.Deck;
import onsite.exercise.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "cards", description = "Lists the cards.")
public final class CardsCommand implements Callable<Integer> {
    private static final int ID_WIDTH = 32;
    private static final int KIND_WIDTH = 6;

    private final CommandContext context;

    @Mixin
    private Choice choice = new Choice();

    @Option(names = "--json", description = "print one JSON list")
    private boolean json;

    public CardsCommand(CommandContext context) {
        this.context = context;
    }

    /// The `--topic` filter, shared by the card commands.
    static final class Choice {
        @Option(names = "--topic", paramLabel = "T", description = "only cards on this topic")
        private String topic = "";

        /// @throws BadInputException if there are no cards, or none on this topic
        List<Deck> of(CommandContext context, Journal journal) {
            Decks decks = CustomCardDeck.withPaused(context.decks(), journal);
            SortedSet<String> topics = new TreeSet<>();
            decks.cards().forEach(card -> topics.addAll(card.topics()));
            if (!topic.isEmpty() && !topics.contains(topic)) {
                throw new BadInputException(
                        "No card has the topic '%s'. Use one of %s.".formatted(topic, String.join(", ", topics)));
            }
            if (!decks.diagnostics().isEmpty()) {
                context.err()
                        .println("Some decks are missing because of mistakes in their files. To see the"
                                + " mistakes, run ./onsite cards check.");
            }
            Predicate<Card> chosen = card -> topic.isEmpty() || card.topics().contains(topic);
            return decks.decks().values().stream()
                    .map(deck -> new Deck(
                            deck.id(),
                            deck.name(),
                            deck.rounds(),
                            deck.cards().stream().filter(chosen).toList()))
                    .filter(deck -> !deck.cards().isEmpty())
                    .toList();
        }
    }

    @Override
    public Integer call() {
        List<Deck> decks;
        try (Store store = context.openStore()) {
            decks = choice.of(context, store.journal());
        }
        var terminal = context.terminal();
        if (json) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            decks.forEach(deck -> deck.cards().forEach(card -> list.add(json(deck.id(), card))));
            terminal.out().println(list);
            return ExitCode.DONE;
        }
        int count = 0;
        for (Deck deck : decks) {
            terminal.out().println(terminal.paint().strong(deck.name()));
            deck.cards().forEach(this::print);
            count += deck.cards().size();
        }
        terminal.out().println(count == 1 ? "1 card" : count + " cards");
        return ExitCode.DONE;
    }

    private void print(Card card) {
        var terminal = context.terminal();
        String id = TextLayout.padded(card.id().text(), ID_WIDTH);
        String start = "  " + id + " " + TextLayout.padded(card.kind().id(), KIND_WIDTH) + " ";
        String question =
                TextLayout.cut(card.question().replaceAll("\\s+", " "), Math.max(10, Terminal.WIDTH - start.length()));
        terminal.out().println(start + terminal.paint().faint(question));
    }

    private static ObjectNode json(Slug deck, Card card) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("id", card.id().text())
                .put("deck", deck.text())
                .put("kind", card.kind().id());
        ArrayNode topics = json.putArray("topics");
        card.topics().forEach(topics::add);
        json.put("question", card.question()).put("answer", card.answer());
        json.set("code", card.code().map(CardsCommand::json).orElse(null));
        return json;
    }

    private static ObjectNode json(Code code) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("language", code.language().id())
                .put("with", code.side().id())
                .put("source", code.source())
                .put("prints", code.prints());
    }
}
