package onsite.app.platform.problemlists;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.problemlists.ExerciseSearch.Match;
import onsite.app.platform.problemlists.ExerciseSearch.Query;
import onsite.app.platform.problemlists.ExerciseSearch.Rank;
import onsite.exercise.ExerciseInfo;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.jspecify.annotations.Nullable;

/// An exercise with its texts in lowercase, ready to be matched against many queries. Thread-safe.
final class SearchDocument {
    private final ExerciseInfo exercise;

    /// Its name, its slug, then its aliases.
    private final List<Name> names;

    private final String named;

    /// Its topics and its group.
    private final String facts;

    private volatile @Nullable Prose prose;

    private record Prose(String text, String lower) {
        static final Prose NONE = new Prose("", "");
    }

    /// @param joined without spaces and punctuation
    /// @param isKeyword whether it's only a search keyword, such as "sum of squares". Real names are capitalized
    private record Name(String joined, boolean isKeyword) {}

    SearchDocument(ExerciseInfo exercise) {
        List<String> all = Stream.concat(
                        Stream.of(exercise.name(), exercise.id().slug().text()), exercise.aliases().stream())
                .toList();
        this.exercise = exercise;
        this.names = all.stream().map(each -> name(each, exercise)).toList();
        this.named = SearchExcerpt.lower(String.join("\n", all));
        this.facts = SearchExcerpt.lower(String.join("\n", exercise.topics()) + "\n" + exercise.group());
    }

    private static Name name(String text, ExerciseInfo exercise) {
        String joined =
                ExerciseSearch.BETWEEN_WORDS.matcher(SearchExcerpt.lower(text)).replaceAll("");
        return new Name(
                joined,
                !text.isEmpty()
                        && Character.isLowerCase(text.codePointAt(0))
                        && exercise.aliases().contains(text));
    }

    ExerciseInfo exercise() {
        return exercise;
    }

    /// Every text that [#match] looks at.
    Stream<String> texts() {
        return Stream.concat(
                Stream.of(named, facts, prose().lower()), names.stream().map(Name::joined));
    }

    Optional<Match> match(Query query) {
        return rank(query).map(rank -> new Match(rank, missing(query), this, query));
    }

    private int missing(Query query) {
        int missing = 0;
        for (String word : query.words()) {
            missing += has(named, word) ? 0 : 1;
        }
        return missing;
    }

    private Optional<Rank> rank(Query query) {
        String typed = query.joined();
        if (typed.isEmpty() || names.getFirst().joined().equals(typed)) {
            return Optional.of(Rank.NAMED);
        }
        boolean begins = false;
        for (Name name : names) {
            if (name.joined().equals(typed)) {
                return Optional.of(Rank.ALIAS);
            }
            begins |= !name.isKeyword() && name.joined().startsWith(typed) && has(name.joined(), typed);
        }
        if (begins) {
            return Optional.of(Rank.BEGINS);
        }
        if (hasAll(named, query.needed())) {
            return Optional.of(Rank.IN_NAMES);
        }
        List<String> elsewhere = elsewhere(query);
        if (elsewhere.isEmpty()) {
            return Optional.of(Rank.IN_FACTS);
        }
        return hasAll(prose().lower(), elsewhere) ? Optional.of(Rank.IN_TEXT) : Optional.empty();
    }

    /// The terms that only its prose can have.
    private List<String> elsewhere(Query query) {
        return query.needed().stream()
                .filter(word -> !has(named, word) && !has(facts, word))
                .toList();
    }

    /// Extracted on first use.
    private Prose prose() {
        Prose extracted = prose;
        if (extracted == null) {
            String text = plain(exercise.text() + "\n\n" + exercise.question());
            // Most cards are all title. Their prose adds no words, so it needn't take up memory.
            extracted = text.equals(exercise.name()) ? Prose.NONE : new Prose(text, SearchExcerpt.lower(text));
            prose = extracted;
        }
        return extracted;
    }

    SearchExcerpt snippet(Query query) {
        return SearchExcerpt.around(prose().text(), elsewhere(query));
    }

    /// The first alias with a word that the name lacks.
    SearchExcerpt alias(Query query) {
        String name = SearchExcerpt.lower(exercise.name());
        List<String> lacking =
                query.needed().stream().filter(word -> !has(name, word)).toList();
        return exercise.aliases().stream()
                .filter(alias -> lacking.stream().anyMatch(word -> has(SearchExcerpt.lower(alias), word)))
                .findFirst()
                .map(alias -> SearchExcerpt.whole(alias, query.words()))
                .orElse(SearchExcerpt.NONE);
    }

    static boolean hasAll(String lower, List<String> words) {
        for (String word : words) {
            if (!has(lower, word)) {
                return false;
            }
        }
        return true;
    }

    /// Whether the term is a prefix of a word in the text. A number must match in full.
    private static boolean has(String lower, String word) {
        boolean number = isDigit(word, word.length() - 1);
        int at = SearchExcerpt.beginning(lower, word, 0);
        while (number && at >= 0 && isDigit(lower, at + word.length())) {
            at = SearchExcerpt.beginning(lower, word, at + 1);
        }
        return at >= 0;
    }

    private static boolean isDigit(String text, int at) {
        return at < text.length() && Character.isDigit(text.charAt(at));
    }

    /// A statement's prose on one line. Omits the examples, because nobody searches for their numbers.
    private static String plain(String markdown) {
        var text = new StringBuilder();
        Markdown.parse(markdown).accept(new AbstractVisitor() {
            @Override
            public void visit(Text words) {
                text.append(words.getLiteral());
            }

            @Override
            public void visit(Code code) {
                text.append(code.getLiteral());
            }

            @Override
            public void visit(SoftLineBreak end) {
                text.append(' ');
            }

            @Override
            public void visit(Paragraph paragraph) {
                super.visit(paragraph);
                text.append(' ');
            }

            @Override
            public void visit(Heading heading) {
                super.visit(heading);
                text.append(": ");
            }
        });
        return text.toString().replaceAll("\\s+", " ").strip();
    }
}
