package onsite.objects;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.workshop.Workplace;
import onsite.workshop.language.Compilation;
import onsite.workshop.language.StandardProgram;

/// Makes one program of a candidate's files, the given ones, and those that play scenarios.
final class Programs {
    private static final Map<Language, String> ACTS = Map.of(
            Language.JAVA, read(acts(Language.JAVA)),
            Language.PYTHON, read(acts(Language.PYTHON)),
            Language.GO, read(acts(Language.GO)));

    private static final Pattern JAVA_PACKAGE = Pattern.compile("(?m)^[ \\t]*package [\\w.]+[ \\t]*;");
    private static final Pattern GO_PACKAGE = Pattern.compile("(?m)^package \\w+");
    private static final Pattern GO_MAIN = Pattern.compile("(?m)^func main\\(");

    private Programs() {}

    /// The author's file, which turns sentences into calls.
    static String play(Language language) {
        return language == Language.JAVA ? "Play.java" : "play." + language.extension();
    }

    private static String acts(Language language) {
        return language == Language.JAVA ? "Acts.java" : "acts." + language.extension();
    }

    static List<String> ours(Language language) {
        return List.of(play(language), acts(language));
    }

    static Compilation<StandardProgram> build(Workplace place, DesignStage stage, Map<String, String> files)
            throws IOException, InterruptedException {
        Language language = stage.language();
        SortedMap<String, String> all = new TreeMap<>(files);
        all.keySet().removeIf(name -> language == Language.GO && name.endsWith("_test.go"));
        all.replaceAll((_, text) -> fitted(language, text));
        all.putAll(stage.given());
        all.put(play(language), stage.play());
        all.put(acts(language), Objects.requireNonNull(ACTS.get(language)));
        String entry = language == Language.JAVA ? "onsite.play.Acts" : acts(language);
        return place.languages().of(language).build(all, Optional.of(entry), ScenarioRun.MEMORY_BYTES);
    }

    /// Pasted code often names a package, from which it wouldn't see the given files. In Go, it may
    /// also have a `main` of its own.
    private static String fitted(Language language, String text) {
        return switch (language) {
            case JAVA -> JAVA_PACKAGE.matcher(text).replaceFirst("");
            case PYTHON -> text;
            case GO ->
                GO_MAIN.matcher(GO_PACKAGE.matcher(text).replaceFirst("package main"))
                        .replaceAll("func    _(");
        };
    }

    /// A mistake in a file that the candidate can't open means that their code doesn't fit it.
    static CompilerMessage forPeople(DesignStage stage, CompilerMessage message) {
        boolean go = stage.language() == Language.GO;
        return ours(stage.language()).contains(message.file())
                        || (go && stage.given().containsKey(message.file()))
                ? new CompilerMessage(
                        "",
                        0,
                        0,
                        message.error(),
                        "Your %s don't fit the interface: %s".formatted(go ? "types" : "classes", message.message()))
                : message;
    }

    private static String read(String name) {
        try (InputStream in = Objects.requireNonNull(Programs.class.getResourceAsStream("play/" + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
