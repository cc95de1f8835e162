package onsite.exercise;

import java.util.Optional;
import java.util.stream.Stream;

/// A language that submissions are written in.
public enum Language implements KebabCaseEnum {
    JAVA("Java", "java", "Solution.java"),
    PYTHON("Python", "py", "solution.py"),
    GO("Go", "go", "solution.go");

    private final String label;
    private final String extension;
    private final String fileName;

    Language(String label, String extension, String fileName) {
        this.label = label;
        this.extension = extension;
        this.fileName = fileName;
    }

    public String label() {
        return label;
    }

    /// Without the dot.
    public String extension() {
        return extension;
    }

    /// The default name of a submission's file.
    public String fileName() {
        return fileName;
    }

    public static Optional<Language> of(String id) {
        return KebabCaseEnum.of(Language.class, id);
    }

    public static Optional<Language> ofFileName(String fileName) {
        return Stream.of(values())
                .filter(l -> fileName.endsWith("." + l.extension))
                .findFirst();
    }
}
