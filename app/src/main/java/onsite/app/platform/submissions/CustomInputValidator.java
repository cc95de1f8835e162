package onsite.app.platform.submissions;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.catalog.InputNotation;
import onsite.catalog.InputNotationException;
import onsite.exercise.Problem;
import onsite.judge.tests.BrokenPackageException;

/// Validates a candidate's custom input against the problem's constraints: [onsite.judge.Judge#validate].
@FunctionalInterface
public interface CustomInputValidator {
    Optional<String> complaint(Problem problem, String input)
            throws BrokenPackageException, IOException, InterruptedException;

    /// Parses and validates one or more typed inputs.
    ///
    /// @return canonical JSON
    /// @throws RefusalException with a message that says what to write instead
    default List<String> inputs(Problem problem, String text, int inputsMax) {
        try {
            String sample = problem.examples().getFirst().input();
            List<String> inputs = InputNotation.parseInputs(problem.signature(), sample, text);
            if (inputs.size() > inputsMax) {
                throw Refusals.invalid(
                        "Too many inputs",
                        inputsMax == 1
                                ? "Enter one input at a time."
                                : "Enter up to " + inputsMax + " inputs at a time.");
            }
            for (String input : inputs) {
                Optional<String> complaint = complaint(problem, input);
                if (complaint.isPresent()) {
                    throw Refusals.invalid("Invalid input", complaint.get());
                }
            }
            return inputs;
        } catch (InputNotationException e) {
            throw Refusals.invalid("Invalid input", "Line " + e.line() + ": " + e.sentence());
        } catch (BrokenPackageException | IOException e) {
            throw new RefusalException(
                    RefusalReason.BROKEN, "Broken problem", "Onsite couldn't check this input: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusals.unavailable("Unavailable", "Onsite is shutting down.");
        }
    }
}
