package onsite.app.platform.modelclient;

import java.util.List;
import onsite.exercise.KebabCaseEnum;
import onsite.rubrics.Exam;
import onsite.rubrics.InterviewerExam;
import onsite.rubrics.ServerReading;

/// A job that a model only gets once it has passed that part of the exam.
public enum ModelJob implements KebabCaseEnum {
    TALKING("Talking", "It's your interviewer.", "The built-in interviewer talks instead."),
    NOTES("Taking notes", "You don't have to confirm its notes.", "Notes only count once you confirm them."),
    GRADING("Grading", "It can grade your answers.", "It doesn't grade your answers.");

    private final String label;
    private final String withPass;
    private final String withoutPass;

    ModelJob(String label, String withPass, String withoutPass) {
        this.label = label;
        this.withPass = withPass;
        this.withoutPass = withoutPass;
    }

    public String label() {
        return label;
    }

    /// As a sentence.
    String consequence(boolean passed) {
        return passed ? withPass : withoutPass;
    }

    List<String> examRequests() {
        return switch (this) {
            case TALKING -> InterviewerExam.TALKING.requests();
            case NOTES -> InterviewerExam.NOTES.requests();
            case GRADING -> ServerReading.examRequests();
        };
    }

    /// Changes with the prompts and the samples, and with it every remembered result.
    int examVersion() {
        return switch (this) {
            case TALKING -> InterviewerExam.TALKING.version();
            case NOTES -> InterviewerExam.NOTES.version();
            case GRADING -> Exam.WHOLE.version();
        };
    }
}
