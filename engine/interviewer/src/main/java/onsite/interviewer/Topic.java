package onsite.interviewer;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import onsite.exercise.KebabCaseEnum;

/// The subject of a line. Together with its [Move], it's all that later turns know about the line. The names of the
/// records and their components are part of the data format.
public sealed interface Topic {
    Topic NONE = new None();

    record None() implements Topic {}

    /// Marks a piece of speech, which gets its reply once the candidate is quiet.
    record Unfinished() implements Topic {}

    /// @param over false for the warning near the end
    record Clock(boolean over) implements Topic {}

    /// A criterion of the rubric, or another point on the agenda.
    ///
    /// @param scope the part of the interview, such as a deep dive; empty if it has only one
    /// @param id empty for the whole scope
    record Criterion(String scope, String id) implements Topic {
        public static Criterion of(String id) {
            return new Criterion("", id);
        }
    }

    /// A failing case, or a prepared objection to what the candidate said.
    record Objection(String digest) implements Topic {
        public static Objection of(String question) {
            return new Objection(digestOf(question));
        }
    }

    record Hint(String digest) implements Topic {
        public static Hint of(String hint) {
            return new Hint(digestOf(hint));
        }
    }

    /// The prepared question that the candidate may have meant.
    record Guess(String question) implements Topic {}

    /// A question about the complexity that the candidate stated.
    ///
    /// @param stated the claim that it doubts; may be empty
    record Complexity(Doubt doubt, String stated) implements Topic {
        public static Complexity of(Doubt doubt) {
            return new Complexity(doubt, "");
        }
    }

    enum Doubt implements KebabCaseEnum {
        /// Their answer had no complexity.
        MISSING,
        /// It isn't in terms that the rules can compare.
        UNREADABLE,
        TIME,
        SPACE,
        /// It's right, but slower than expected.
        SLOW
    }

    /// @param wanted the ids of the estimates that the line asks for
    /// @param reasoning the candidate's words that it's about, which their next message can build on; may be empty
    /// @param unclear whether the line asks what those words meant
    record Estimate(List<String> wanted, String reasoning, boolean unclear) implements Topic {
        public Estimate {
            wanted = List.copyOf(wanted);
        }
    }

    /// Tells the candidate what to do on the page.
    record Instruction(String id) implements Topic {}

    /// The candidate talks about themselves, before the first question of a behavioral round.
    record Introduction() implements Topic {}

    /// The candidate asks their own questions, at the end of a behavioral round.
    record OwnQuestions() implements Topic {}

    private static String digestOf(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, Long.BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
