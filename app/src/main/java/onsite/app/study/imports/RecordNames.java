package onsite.app.study.imports;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;

/// The names that an import's preview and summary use for what's in an export. Every kind of journal entry needs one.
final class RecordNames {
    record Noun(String one, String many) {
        static Noun of(String one) {
            return new Noun(one, one + "s");
        }

        String count(int count) {
            return HumanFormat.count(count, one, many);
        }
    }

    /// @param word a kind of entry, or another key of `ImportResult.added`
    /// @param thing names one in a conflict
    /// @param counted the unit in which the import counts them
    private record Name(String word, Noun thing, Noun counted) {}

    private static final List<Name> MAIN = List.of(
            name("submissions", "submission"),
            name("card", "card review"),
            name("rated", "rated exercise"),
            name("drafts", "draft"),
            new Name("session", Noun.of("mock interview"), Noun.of("mock interview event")),
            new Name("own-exercise", Noun.of("exercise"), new Noun("exercise of your own", "exercises of your own")),
            name("target", "plan"),
            new Name("application", Noun.of("application"), Noun.of("application step")),
            new Name("offer", Noun.of("offer"), Noun.of("offer edit")),
            new Name("story", new Noun("story", "stories"), Noun.of("story edit")),
            name("transcript", "transcript"),
            new Name("own-card", Noun.of("card"), Noun.of("card edit")),
            name("card-picture", "picture"),
            name("win", "win"),
            name("own-list", "list"),
            name("pasted-question", "pasted question"),
            name("pasted-problem", "pasted coding question"),
            name("pasted-design", "pasted design question"),
            name("note", "note"),
            name("comment", "comment"),
            name("star", "star"),
            name("tutor", "tutor conversation"),
            name("lesson", "finished lesson"),
            name("design-interview", "design interview"),
            name("pull-request", "code review"),
            name("assisted", "assisted round"),
            name("shift", "drill"),
            name("retired", "discontinued exercise"),
            name("negotiation", "negotiation"),
            name("debrief", "debrief"),
            name("coach", new Noun("talk with the coach", "talks with the coach")),
            name("data-point", "salary report"),
            name("wishes", new Noun("list of priorities", "lists of priorities")),
            name("signature", "signature"));

    /// These come along with other things, so a summary only names them if there's nothing else.
    private static final List<Name> SUPPORTING = List.of(
            name("judgements", "verdict"),
            name("submission", "submission"),
            name("done", "practice record"),
            name("correction", "changed rating"),
            name("help", "used hint"),
            name("lines", new Noun("part of a conversation", "parts of conversations")),
            name("code-snapshot", "code snapshot"),
            name("measurement", "round result"),
            name("loop-decision", "hiring decision"),
            name("session-score", "interview score"),
            name("card-deck", "deck setting"),
            name("day", "daily to-do list"),
            name("zone", "time zone"),
            name("import", "earlier import"),
            name("merge", "imported export"),
            name("retraction", "withdrawn solution"),
            name("undone", "undone change"),
            name("erasure", new Noun("record of an erasure", "records of erasures")));

    private RecordNames() {}

    private static Name name(String word, String one) {
        return name(word, Noun.of(one));
    }

    private static Name name(String word, Noun noun) {
        return new Name(word, noun, noun);
    }

    static Optional<Noun> find(String word) {
        return Stream.concat(MAIN.stream(), SUPPORTING.stream())
                .filter(name -> name.word().equals(word))
                .map(Name::thing)
                .findFirst();
    }

    static Noun of(String word) {
        return find(word).orElse(Noun.of("record"));
    }

    /// Such as `2 notes` and `1 list`.
    static List<String> counts(Map<String, Integer> added) {
        List<String> main = counts(MAIN, added);
        return main.isEmpty() ? counts(SUPPORTING, added) : main;
    }

    private static List<String> counts(List<Name> names, Map<String, Integer> added) {
        return names.stream()
                .filter(name -> added.containsKey(name.word()))
                .map(name -> name.counted().count(added.getOrDefault(name.word(), 0)))
                .toList();
    }
}
