package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import onsite.exercise.Language;
import onsite.runner.node.TypeEraser;

/// Draws one exercise of each judged type in each of its languages, with our own solution.
final class ExerciseSample {
    private static final Map<String, String> FOLDERS = new TreeMap<>(Map.of(
            "problem", "problems",
            "levels", "levels",
            "kata", "threads",
            "object", "objects",
            "lab", "labs",
            "integration", "integration",
            "sql", "sql",
            "squash", "squash"));

    /// The editor gives it to every Java program. The path is relative to an exercise's folder.
    private static final String JSON_LIBRARY =
            "../../../engine/integration/src/main/resources/onsite/integration/Json.java.txt";

    private static final List<String> STAGED = List.of("levels", "object", "lab", "integration");

    /// @param isFirstStage false for the last stage of an exercise that has several
    record Drawn(String type, String exercise, Language language, boolean isFirstStage, Map<String, String> files) {
        /// A bug squash has no solution in its folder, so its program is submitted with the bugs.
        boolean passes() {
            return !type.equals("squash");
        }

        String name() {
            return exercise + ", " + language.label();
        }

        /// A new text each time, so that no cache can help.
        Map<String, String> uniqueFiles() {
            Map<String, String> unique = new TreeMap<>(files);
            unique.replaceAll((name, text) -> !name.endsWith(extension(language))
                    ? text
                    : language == Language.SQL
                            ? "-- " + System.nanoTime() + "\n" + text
                            : Workload.unique(text, language));
            return unique;
        }
    }

    private ExerciseSample() {}

    /// An exercise with stages appears twice: its first stage is the small input, and its last the large one.
    static List<Drawn> draw(Path content, long seed) throws IOException {
        var random = new Random(seed);
        List<Drawn> drawn = new ArrayList<>();
        for (Map.Entry<String, String> type : FOLDERS.entrySet()) {
            for (Language language : Language.values()) {
                List<Path> folders = new ArrayList<>(Folders.list(content.resolve(type.getValue())));
                Collections.shuffle(folders, random);
                drawn.addAll(firstIn(type.getKey(), language, folders));
            }
        }
        return drawn;
    }

    private static List<Drawn> firstIn(String type, Language language, List<Path> folders) throws IOException {
        for (Path folder : folders) {
            Map<String, String> whole = solution(type, folder, language, Integer.MAX_VALUE);
            if (whole.keySet().stream().noneMatch(name -> name.endsWith(extension(language)))) {
                continue;
            }
            String id = (type.equals("problem") ? "" : type + ":") + folder.getFileName();
            if (!STAGED.contains(type)) {
                return List.of(new Drawn(type, id, language, true, whole));
            }
            return List.of(
                    new Drawn(type, id + "-stage-1", language, true, solution(type, folder, language, 1)),
                    new Drawn(type, id, language, false, whole));
        }
        return List.of();
    }

    private static Map<String, String> solution(String type, Path folder, Language language, int lastStage)
            throws IOException {
        Path translation = language == Language.JAVA ? folder : folder.resolve(language.id());
        Map<String, String> files = new TreeMap<>();
        switch (type) {
            case "kata" ->
                add(files, language.fileName(), translation.resolve("correct/reference" + extension(language)));
            case "object" -> addStages(files, translation, language, lastStage);
            case "lab" -> addStages(files, folder, language, lastStage);
            case "integration" -> {
                if (language == Language.JAVA) {
                    add(files, "Json.java", folder.resolve(JSON_LIBRARY));
                }
                addAll(files, folder.resolve("starter"), extension(language));
                addAll(files, folder.resolve("solution"), extension(language));
            }
            case "squash" -> addAll(files, folder.resolve("program"), "");
            default -> {
                String name = language == Language.SQL ? "Solution.sql" : language.fileName();
                add(files, name, folder.resolve("submissions/accepted").resolve(name));
                if (language == Language.JAVASCRIPT && type.equals("problem")) {
                    addAll(files, folder.resolve("submissions/accepted"), "solution.ts");
                    String typed = files.remove("solution.ts");
                    return typed == null ? Map.of() : Map.of(name, TypeEraser.erase(typed));
                }
            }
        }
        return files;
    }

    /// A later stage's files replace an earlier one's.
    private static void addStages(Map<String, String> files, Path folder, Language language, int last)
            throws IOException {
        for (int stage = 1; stage <= last && Files.isDirectory(folder.resolve("stage-" + stage)); stage++) {
            addAll(files, folder.resolve("stage-" + stage).resolve("solution"), extension(language));
        }
    }

    private static void addAll(Map<String, String> files, Path folder, String ending) throws IOException {
        for (Path file : Files.isDirectory(folder) ? Folders.list(folder) : List.<Path>of()) {
            if (file.toString().endsWith(ending)) {
                add(files, String.valueOf(file.getFileName()), file);
            }
        }
    }

    private static void add(Map<String, String> files, String name, Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            files.put(name, Files.readString(file));
        }
    }

    private static String extension(Language language) {
        return language.fileName().substring(language.fileName().lastIndexOf('.'));
    }
}
