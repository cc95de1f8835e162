package onsite.objectdesign;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.exercise.Language;

/// Tells a candidate's own files from their copies of the interviewer's.
///
/// File names are flat. In Python and Go, a name starts with its folders: `model.stock.py` is `model/stock.py`.
///
/// @param design in the language of the files
public record SubmittedDesign(ObjectDesign design, DesignStage stage, Map<String, String> files) {
    /// What a candidate has to change to move a given file into a package.
    private static final Pattern PLACEMENT =
            Pattern.compile("(?m)^[ \\t]*(?:package|import|from|lazy) [^;\\n]*;?|\\bpublic\\b|\\s");

    /// The source files that the candidate wrote, without tests.
    public SortedMap<String, String> own() {
        SortedMap<String, String> own = sources(stage.language(), files);
        own.entrySet().removeIf(this::isCopy);
        return own;
    }

    /// A new map of the source files, without tests.
    public static SortedMap<String, String> sources(Language language, Map<String, String> files) {
        var sources = new TreeMap<>(files);
        sources.keySet()
                .removeIf(
                        name -> StageCompiler.isIgnored(language, name) || !name.endsWith("." + language.extension()));
        return sources;
    }

    /// Finds a file with a reserved name, unless it's a copy from any stage. The interviewer's file would replace it,
    /// causing confusing errors.
    Optional<String> taken() {
        return files.entrySet().stream()
                .filter(file -> isReserved(file.getKey()) && !isCopy(file))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private boolean isReserved(String name) {
        return stage.given().containsKey(baseName(name))
                || (stage.language() != Language.JAVA && stage.reserved().contains(name));
    }

    private boolean isCopy(Map.Entry<String, String> file) {
        return design.stages().stream()
                .flatMap(each -> Optional.ofNullable(each.given().get(baseName(file.getKey()))).stream())
                .anyMatch(given -> essence(given).equals(essence(file.getValue())));
    }

    private static String essence(String source) {
        return PLACEMENT.matcher(source).replaceAll("");
    }

    /// `stock.py` for `model.stock.py`.
    static String baseName(String file) {
        return file.substring(file.lastIndexOf('.', file.lastIndexOf('.') - 1) + 1);
    }

    /// `model` for `model.stock.py`, and empty at the top.
    static String folder(String file) {
        return file.substring(0, Math.max(0, file.length() - baseName(file).length() - 1));
    }
}
