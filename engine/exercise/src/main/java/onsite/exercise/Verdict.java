package onsite.exercise;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The outcome of judging a submission, with the ICPC's names.
public enum Verdict {
    ACCEPTED("AC", "Accepted"),
    WRONG_ANSWER("WA", "Wrong Answer"),
    TIME_LIMIT_EXCEEDED("TLE", "Time Limit Exceeded"),
    MEMORY_LIMIT_EXCEEDED("MLE", "Memory Limit Exceeded"),
    OUTPUT_LIMIT_EXCEEDED("OLE", "Output Limit Exceeded"),
    RUN_TIME_ERROR("RTE", "Run-Time Error"),
    COMPILE_ERROR("CE", "Compile Error"),
    /// A failure of Onsite or the machine, never the candidate's fault.
    JUDGE_ERROR("JE", "Judge Error");

    private final String code;
    private final String label;

    Verdict(String code, String label) {
        this.code = code;
        this.label = label;
    }

    public String code() {
        return code;
    }

    public String label() {
        return label;
    }

    /// The folder under `submissions/` whose files must earn this verdict.
    public String folder() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Verdict> ofCode(String code) {
        return Stream.of(values()).filter(v -> v.code.equals(code)).findFirst();
    }

    public static Optional<Verdict> ofFolder(String folder) {
        return Stream.of(values()).filter(v -> v.folder().equals(folder)).findFirst();
    }
}
