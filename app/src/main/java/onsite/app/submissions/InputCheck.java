package onsite.app.submissions;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import onsite.app.web.Refusal;
import onsite.catalog.Notation;
import onsite.catalog.NotationException;
import onsite.exercise.Problem;
import onsite.judge.tests.PackageFault;

/// Validates a candidate's custom input against the problem's constraints: [onsite.judge.Judge#validate].
@FunctionalInterface
public interface InputCheck {
    Optional<String> complaint(Problem problem, String input) throws PackageFault, IOException, InterruptedException;

    /// Parses and validates one or more typed inputs.
    ///
    /// @return canonical JSON
    /// @throws Refusal with a message that says what to write instead
    default List<String> inputs(Problem problem, String text, int inputsMax) {
        try {
            String sample = problem.examples().getFirst().input();
            List<String> inputs = Notation.parseInputs(problem.signature(), sample, text);
            if (inputs.size() > inputsMax) {
                throw new Refusal(
                        422,
                        "Too many inputs",
                        inputsMax == 1
                                ? "Enter one input at a time."
                                : "Enter up to " + inputsMax + " inputs at a time.");
            }
            for (String input : inputs) {
                Optional<String> complaint = complaint(problem, input);
                if (complaint.isPresent()) {
                    throw new Refusal(422, "Invalid input", complaint.get());
                }
            }
            return inputs;
        } catch (NotationException e) {
            throw new Refusal(422, "Invalid input", "Line " + e.line() + ": " + e.sentence());
        } catch (PackageFault | IOException e) {
            throw new Refusal(500, "Broken problem", "Onsite couldn't check this input: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(503, "Unavailable", "Onsite is shutting down.");
        }
    }
}
