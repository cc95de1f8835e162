package onsite.app.exercises.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;

/// Generates a design's starter files. For a refactoring, that's working code. Otherwise, it's a stub for each method
/// of the given interface, and an empty class for each type left to the candidate. For Python and Go, the author
/// provides these files.
final class DesignStarterFiles {
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*");
    private static final Pattern INTERFACE = Pattern.compile("(?s)\\binterface (\\w+)[^{]*\\{(.*)}\\s*$");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import [\\w.]+\\.(\\w+);$");
    static final String UNFINISHED_TYPE = "UnsupportedOperationException";
    private static final String UNFINISHED = "throw new " + UNFINISHED_TYPE + "();";

    private DesignStarterFiles() {}

    static SortedMap<String, String> of(ObjectDesign design, DesignStage stage) {
        if (stage.translation().isPresent()) {
            return stage.translation().get().starter();
        }
        // A later tangled solution would already pass its stage.
        return design.refactoring().isPresent() ? design.stages().getFirst().tangled() : skeletons(stage);
    }

    private static SortedMap<String, String> skeletons(DesignStage stage) {
        SortedMap<String, String> files = new TreeMap<>();
        String given = String.join("\n", stage.given().values());
        stage.reference().forEach((name, source) -> {
            String type = name.replace(".java", "");
            Optional<String> implemented = implemented(type, source, stage.given());
            if (implemented.isPresent()) {
                files.put(name, implemented.get());
            } else if (mentions(COMMENT.matcher(given).replaceAll(""), type)) {
                files.put(name, "class " + type + " {}\n");
            }
        });
        if (files.isEmpty()) {
            files.put("Main.java", "class Main {}\n");
        }
        return files;
    }

    private static boolean mentions(String source, String type) {
        return Pattern.compile("\\b" + type + "\\b").matcher(source).find();
    }

    /// A skeleton of the reference class, if it implements a given interface.
    private static Optional<String> implemented(String type, String source, Map<String, String> given) {
        for (String text : given.values()) {
            Optional<MatchResult> found = INTERFACE
                    .matcher(COMMENT.matcher(text).replaceAll(""))
                    .results()
                    .findFirst();
            if (found.isPresent()
                    && Pattern.compile("class "
                                    + type
                                    + "\\b[^{]*\\bimplements [^{]*\\b"
                                    + found.get().group(1)
                                    + "\\b")
                            .matcher(source)
                            .find()) {
                return Optional.of(skeleton(
                        type, source, text, found.get().group(1), found.get().group(2)));
            }
        }
        return Optional.empty();
    }

    private static String skeleton(String type, String source, String given, String implemented, String body) {
        List<String> members = new ArrayList<>();
        Pattern.compile("(?m)^    (?:public )?" + type + "\\(([^)]+)\\)")
                .matcher(source)
                .results()
                .findFirst()
                .ifPresent(constructor ->
                        members.add("    " + type + "(" + HumanFormat.oneLine(constructor.group(1)) + ") {}\n"));
        Stream.of(body.split(";"))
                .map(HumanFormat::oneLine)
                .filter(method -> method.endsWith(")"))
                .forEach(method ->
                        members.add("    @Override\n    public " + method + " {\n        " + UNFINISHED + "\n    }\n"));
        String code = "class " + type + " implements " + implemented + " {\n" + String.join("\n", members) + "}\n";
        String imports = IMPORT.matcher(given + "\n" + source)
                .results()
                .filter(each -> mentions(code, each.group(1)))
                .map(MatchResult::group)
                .distinct()
                .sorted()
                .collect(Collectors.joining("\n"));
        return imports.isEmpty() ? code : imports + "\n\n" + code;
    }
}
