package onsite.concurrency;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// A threading kata in one language: an exercise to write a thread-safe class.
///
/// @param type the class to write, such as `BoundedQueue`
/// @param expectedMinutes the time that a prepared candidate needs
/// @param statement Markdown
/// @param hints Markdown, from the smallest to the one that names the technique; may be empty
/// @param starter the starter code, which is part of the statement
/// @param given sources that are compiled with the submission, by file name
/// @param reference a correct solution; results that it can't produce are wrong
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
        KnownSignature knownAs,
        List<Program> programs,
        String statement,
        List<String> hints,
        String starter,
        Map<String, String> given,
        String reference,
        List<Version> correct,
        List<Version> broken,
        List<Kata> translations) {
    public Kata {
        aliases = List.copyOf(aliases);
        topics = List.copyOf(topics);
        programs = List.copyOf(programs);
        hints = List.copyOf(hints);
        given = Map.copyOf(given);
        correct = List.copyOf(correct);
        broken = List.copyOf(broken);
        translations = List.copyOf(translations);
    }

    /// Returns the same kata in another language.
    ///
    /// @param folder contains the starter, and the correct and broken versions
    Kata translated(Language other, List<Program> programs, UntrustedFolder folder) throws UnreadableFileException {
        return new Kata(
                slug,
                other,
                name,
                aliases,
                difficulty,
                topics,
                expectedMinutes,
                type,
                knownAs.withShortConstructor(KataReader.translated(knownAs.shortConstructor(), other)),
                programs,
                statement,
                hints,
                folder.read("starter." + other.extension()),
                Map.of(),
                folder.folder("correct").read("reference." + other.extension()),
                KataReader.versions(folder, "correct"),
                KataReader.versions(folder, "broken"),
                List.of());
    }

    Kata with(List<Kata> translations) {
        return with(programs, translations);
    }

    Kata withPrograms(List<Program> programs) {
        return with(programs, translations);
    }

    private Kata with(List<Program> programs, List<Kata> translations) {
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
                hints,
                starter,
                given,
                reference,
                correct,
                broken,
                translations);
    }

    /// A sample solution, correct or broken.
    ///
    /// @param about its approach or its bug, from the first-line comment; may be empty
    /// @param source without that comment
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

    /// How thoroughly a test program's interleavings are searched. The limits are in `limits.properties`.
    public enum Depth {
        FULL,
        /// A short search, for one of many programs that `pick` generates from combinations of calls.
        PICKED,
        /// Only a few interleavings, because it has too many threads or steps.
        LARGE
    }

    /// A test program: threads that call one object, explored in every relevant interleaving. With a single thread
    /// and no `prints`, the calls run in many random orders instead.
    ///
    /// @param about a readable description of what the threads do
    /// @param create a statement that creates the objects
    /// @param threads calls by thread
    /// @param afterwards the calls made after all threads have ended; may be empty
    /// @param prints a regular expression for the whole output; if empty, the results must match the reference's in
    ///     some order
    /// @param depth how thoroughly to search
    /// @param promises maps a failure to the guarantee it violates
    /// @param words explains the printed words
    public record Program(
            String about,
            String create,
            Map<String, List<String>> threads,
            List<String> afterwards,
            Optional<String> prints,
            Depth depth,
            ViolatedGuaranteeFinder promises,
            OutputWordDescriptions words) {
        /// The name of the pseudo-thread that makes the `afterwards` calls in results and traces.
        public static final String AFTERWARDS = "Afterwards";

        /// The prefix of a call that interrupts a thread.
        static final String INTERRUPT = "interrupt(";

        public Program {
            threads = Collections.unmodifiableMap(new LinkedHashMap<>(threads));
            afterwards = List.copyOf(afterwards);
        }

        /// @param translation translates a statement or a call into another language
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

        Program withPromises(ViolatedGuaranteeFinder others) {
            return new Program(about, create, threads, afterwards, prints, depth, others, words);
        }

        /// Returns each thread's calls, followed by the `afterwards` calls.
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

        /// Whether the program itself pauses or sleeps. If so, everything else is assumed to take no time. In
        /// other programs, a timeout may fire at any moment.
        boolean measuresTime() {
            return (create + inOrder().values()).matches("(?is).*\\b(pause|sleep)\\(.*");
        }

        /// Whether one thread makes the calls in random orders.
        boolean isSequential() {
            return threads.size() == 1 && prints.isEmpty() && depth == Depth.FULL;
        }
    }
}
