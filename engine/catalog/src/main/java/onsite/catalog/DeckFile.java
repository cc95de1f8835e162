package onsite.catalog;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlLocations;
import onsite.catalog.yaml.YamlValue;
import onsite.exercise.Card;
import onsite.exercise.Card.Code;
import onsite.exercise.Card.Kind;
import onsite.exercise.Card.Side;
import onsite.exercise.Deck;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// The schema and validation of `cards/DECK.yaml`.
record DeckFile(String name, Set<RoundType> rounds, List<Entry> cards) {
    private static final int QUESTION_MAX = 800;
    private static final int ANSWER_MAX = 1600;
    private static final int SOURCE_LINES_MAX = 25;
    private static final int SOURCE_WIDTH_MAX = 90;
    private static final int PRINTED_LINES_MAX = 12;

    /// A card before validation, which is stricter than that of [Card].
    private record Entry(Slug id, Kind kind, Set<Slug> topics, String question, Optional<Code> code, String answer) {

        Card card() {
            return new Card(id, kind, topics.stream().map(Slug::text).toList(), question, answer, code);
        }
    }

    /// @param ids receives the id of every card
    static Optional<Deck> read(Slug deck, String text, ErrorSink mistakes, Consumer<YamlValue> ids) {
        return new YamlBinder(mistakes)
                .key("side", "with")
                .defaultValue("rounds", Set.of())
                .defaultValue("kind", Kind.RECALL)
                .defaultValue("side", Side.QUESTION)
                .check(Code.class, DeckFile::checkCode)
                .check(Entry.class, (card, at) -> {
                    ids.accept(at.of(card, "id"));
                    checkCard(card, at);
                })
                .read(text, DeckFile.class)
                .map(file -> new Deck(
                        deck,
                        file.name,
                        file.rounds,
                        file.cards.stream().map(Entry::card).toList()));
    }

    private static void checkCard(Entry card, YamlLocations lines) {
        checkProse(card.question, QUESTION_MAX, lines.of(card, "question"));
        checkProse(card.answer, ANSWER_MAX, lines.of(card, "answer"));
        if (card.kind == Kind.PRINTS && card.code.isEmpty()) {
            lines.of(card, "kind")
                    .mistake("a card of kind prints asks what code prints, and this one has none:"
                            + " write code, or remove kind");
        } else if (card.kind == Kind.PRINTS
                && card.code.filter(code -> code.side() == Side.ANSWER).isPresent()) {
            lines.of(card, "code").mistake("a card of kind prints shows its code with the question: remove with");
        }
    }

    private static void checkProse(String text, int charactersMax, YamlValue at) {
        if (text.contains("```") || text.contains("~~~")) {
            at.mistake("nothing runs a code block in text: move it to code");
        } else if (text.length() > charactersMax) {
            at.mistake("this has %s characters, and at most %s fit: make two cards of it"
                    .formatted(text.length(), charactersMax));
        }
    }

    private static void checkCode(Code code, YamlLocations lines) {
        if (!code.language().isCore()) {
            lines.of(code, "language")
                    .mistake("a card's program must be in Java, Python or Go, not "
                            + code.language().label());
        }
        long length = code.source().lines().count();
        if (length > SOURCE_LINES_MAX) {
            lines.of(code, "source")
                    .mistake("the program has %s lines, and at most %s fit: shorten it"
                            .formatted(length, SOURCE_LINES_MAX));
        }
        code.source()
                .lines()
                .filter(line -> line.length() > SOURCE_WIDTH_MAX)
                .findFirst()
                .ifPresent(line -> lines.of(code, "source")
                        .mistake("the line %s is wider than %s characters: break it"
                                .formatted(ErrorText.quoted(line.strip()), SOURCE_WIDTH_MAX)));
        long printed = code.prints().lines().count();
        if (printed > PRINTED_LINES_MAX) {
            lines.of(code, "prints")
                    .mistake(printed + " lines are too many to type: print at most " + PRINTED_LINES_MAX);
        }
        if (code.prints().lines().anyMatch(line -> !line.equals(line.stripTrailing()))) {
            lines.of(code, "prints").mistake("a line ends in an invisible space: print something visible after it");
        }
    }
}
