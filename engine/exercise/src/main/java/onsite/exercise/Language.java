package onsite.exercise;

import java.util.List;
import java.util.Optional;

/// A language that submissions are written in.
public enum Language implements KebabCaseEnum {
    JAVA("Java", "java", "Solution.java"),
    PYTHON("Python", "py", "solution.py"),
    GO("Go", "go", "solution.go"),
    CPP("C++", "cpp", "solution.cpp"),
    JAVASCRIPT("JavaScript", "js", "solution.js"),
    TYPESCRIPT("TypeScript", "ts", "solution.ts"),
    SQL("SQL", "sql", "solution.sql");

    /// The languages that programs are written in: all but SQL, which only its own exercises take.
    public static final List<Language> PROGRAMMING = List.of(JAVA, PYTHON, GO, CPP, JAVASCRIPT, TYPESCRIPT);

    /// The languages that every type of exercise with programs can use. The others are for coding problems only.
    public static final List<Language> CORE = List.of(JAVA, PYTHON, GO);

    /// The ids of the [#PROGRAMMING] languages, for messages and help texts.
    public static final String IDS = "java, python, go, cpp, javascript or typescript";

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

    public boolean isCore() {
        return CORE.contains(this);
    }

    /// The exception for code that only [#CORE] languages should reach.
    public IllegalArgumentException notCore() {
        return new IllegalArgumentException(label + " is only for coding problems");
    }

    /// One of the [#PROGRAMMING] languages.
    public static Optional<Language> of(String id) {
        return ofAny(id).filter(PROGRAMMING::contains);
    }

    public static Optional<Language> ofAny(String id) {
        return KebabCaseEnum.of(Language.class, id);
    }

    /// One of the [#PROGRAMMING] languages.
    public static Optional<Language> ofFileName(String fileName) {
        return PROGRAMMING.stream()
                .filter(l -> fileName.endsWith("." + l.extension))
                .findFirst();
    }
}
