package onsite.explorer;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.catalog.file.Folder;
import onsite.catalog.file.UnreadableException;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// A threading kata in one language.
///
/// @param language that its code is written in
/// @param type the class to write, such as `BoundedQueue`
/// @param expectedMinutes that it takes a candidate who is ready
/// @param knownAs names of the class and its methods on other sites, by ours
/// @param statement Markdown
/// @param starter the given code, which is part of the statement
/// @param given sources that are compiled with the submission, by file name
/// @param reference a right solution; results that it can't give are wrong
/// @param correct solutions in several styles, the reference first
/// @param broken versions with one bug each
/// @param translations the same kata in other languages
public record Kata(
        Slug slug,
        Language language,
        String name,
        List<String> aliases,
        Difficulty difficulty,
        List<String> topics,
        int expectedMinutes,
        String type,
        Map<String, String> knownAs,
        List<Program> programs,
        String statement,
        String starter,
        Map<String, String> given,
        String reference,
        List<Version> correct,
        List<Version> broken,
        List<Kata> translations) {
    public Kata {
        aliases = List.copyOf(aliases);
        topics = List.copyOf(topics);
        knownAs = Map.copyOf(knownAs);
        programs = List.copyOf(programs);
        given = Map.copyOf(given);
        correct = List.copyOf(correct);
        broken = List.copyOf(broken);
        translations = List.copyOf(translations);
    }

    /// The same kata in another language.
    ///
    /// @param folder has the starter, and the correct and broken versions
    Kata translated(Language other, List<Program> programs, Folder folder) throws UnreadableException {
        return new Kata(
                slug,
                other,
                name,
                aliases,
                difficulty,
                topics,
                expectedMinutes,
                type,
                knownAs,
                programs,
                statement,
                folder.read("starter." + other.extension()),
                Map.of(),
                folder.folder("correct").read("reference." + other.extension()),
                KataReader.versions(folder, "correct"),
                KataReader.versions(folder, "broken"),
                List.of());
    }

    Kata with(List<Kata> translations) {
        return new Kata(
                slug,
                language,
                name,
                aliases,
                difficulty,
                topics,
                expectedMinutes,
                type,
                knownAs,
                programs,
                statement,
                starter,
                given,
                reference,
                correct,
                broken,
                translations);
    }

    /// The class, as somebody could write it.
    ///
    /// @param about what is special about it, or wrong with it; may be empty
    /// @param source without the comment that says so
    public record Version(String about, String source) {}

    /// The name of the candidate's file.
    public String file() {
        return type + "." + language.extension();
    }

    /// The kata in every language that it has, Java first.
    public List<Kata> inEachLanguage() {
        return Stream.concat(Stream.of(this), translations.stream()).toList();
    }

    /// Empty if it hasn't been translated into this language.
    public Optional<Kata> in(Language wanted) {
        return inEachLanguage().stream().filter(kata -> kata.language == wanted).findFirst();
    }

    /// How many orders of a program are tried. `limits.properties` has the numbers.
    public enum Depth {
        FULL,
        /// One of many that differ only in which calls meet.
        PICKED,
        /// It has too many threads or steps for more than a few orders.
        LARGE
    }

    /// Threads that use one object, in every order that matters. If there's only one thread, and
    /// the program doesn't say what to print, the thread makes its calls in many random orders.
    ///
    /// @param about what the threads do, for people
    /// @param create a statement that creates the objects
    /// @param threads calls by thread
    /// @param afterwards calls once all threads have ended; may be empty
    /// @param prints a regular expression that everything printed has to match; if it's empty, the
    ///   results have to be those of the reference in some order
    /// @param depth of the search for a bug
    /// @param promises which one a failure of this program breaks
    /// @param words what its output means
    public record Program(
            String about,
            String create,
            Map<String, List<String>> threads,
            List<String> afterwards,
            Optional<String> prints,
            Depth depth,
            Promises promises,
            Glossary words) {
        /// The name under which results and orders show the calls of `afterwards`.
        public static final String AFTERWARDS = "Afterwards";

        /// How a call begins that interrupts a thread.
        static final String INTERRUPT = "interrupt(";

        public Program {
            threads = Collections.unmodifiableMap(new LinkedHashMap<>(threads));
            afterwards = List.copyOf(afterwards);
        }

        /// @param translation of a statement or a call into another language
        Program translated(UnaryOperator<String> translation) {
            var translated = new LinkedHashMap<String, List<String>>();
            threads.forEach((name, calls) ->
                    translated.put(name, calls.stream().map(translation).toList()));
            return new Program(
                    about,
                    translation.apply(create),
                    translated,
                    afterwards.stream().map(translation).toList(),
                    prints,
                    depth,
                    promises,
                    words);
        }

        /// The calls of each thread, and those that come afterwards.
        Map<String, List<String>> inOrder() {
            var all = new LinkedHashMap<>(threads);
            if (!afterwards.isEmpty()) {
                all.put(AFTERWARDS, afterwards);
            }
            return all;
        }

        /// Whether a thread interrupts another one. Nothing can interrupt a goroutine.
        boolean interrupts() {
            return threads.values().stream().flatMap(List::stream).anyMatch(call -> call.startsWith(INTERRUPT));
        }

        /// Whether something takes time in the program itself. Then people expect that everything
        /// else takes none. In other programs, a timeout may end at any moment.
        boolean measuresTime() {
            return (create + inOrder().values()).matches("(?is).*\\b(pause|sleep)\\(.*");
        }

        /// Whether one thread makes the calls in random orders.
        boolean isSequential() {
            return threads.size() == 1 && prints.isEmpty() && depth == Depth.FULL;
        }
    }
}
