package onsite.objectdesign;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.catalog.file.TextResource;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.runner.ExecutionSlot;
import onsite.runner.language.Compilation;
import onsite.runner.language.StdioProgram;

/// Builds one program from the candidate's files, the given files and the scenario driver.
final class StageCompiler {

    private static final Pattern JAVA_PACKAGE = Pattern.compile("(?m)^[ \\t]*package [\\w.]+[ \\t]*;");
    static final Pattern GO_PACKAGE = Pattern.compile("(?m)^package \\w+");
    private static final Pattern GO_MAIN = Pattern.compile("(?m)^func main\\(");

    private StageCompiler() {}

    /// Returns the name of the author's driver file, which turns scenario steps into calls.
    static String play(Language language) {
        return language == Language.JAVA ? "Play.java" : "play." + language.extension();
    }

    private static String acts(Language language) {
        return language == Language.JAVA ? "Acts.java" : "acts." + language.extension();
    }

    static List<String> ours(Language language) {
        return List.of(play(language), acts(language));
    }

    static boolean isIgnored(Language language, String file) {
        return language == Language.GO && file.endsWith("_test.go");
    }

    static Compilation<StdioProgram> build(ExecutionSlot slot, DesignStage stage, Map<String, String> files)
            throws IOException, InterruptedException {
        Language language = stage.language();
        SortedMap<String, String> all = new TreeMap<>(files);
        all.keySet().removeIf(name -> isIgnored(language, name));
        all.replaceAll((_, text) -> fitted(language, text));
        all.putAll(stage.given());
        all.put(play(language), stage.play());
        all.put(acts(language), TextResource.read(StageCompiler.class, "play/" + acts(language)));
        String entry = language == Language.JAVA ? "onsite.play.Acts" : acts(language);
        return slot.languages().of(language).build(all, Optional.of(entry), ScenarioRun.MEMORY_BYTES);
    }

    /// Adapts pasted code, which often declares a package from which it wouldn't see the given files. In Go, it may
    /// also have its own `main`.
    private static String fitted(Language language, String text) {
        return switch (language) {
            case JAVA -> JAVA_PACKAGE.matcher(text).replaceFirst("");
            case PYTHON -> text;
            case GO ->
                GO_MAIN.matcher(GO_PACKAGE.matcher(text).replaceFirst("package main"))
                        .replaceAll("func    _(");
            default -> throw language.notCore();
        };
    }

    /// Rewords a compile error in a file that the candidate can't open: it means that their code doesn't match the
    /// interface.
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
}
