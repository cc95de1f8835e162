package onsite.design;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.exercise.Identified;

/// One candidate action. An interview is stored as a list of these events.
///
/// @param fields the payload, as documented on each kind and read by [DesignSession]
public record CandidateAction(Kind kind, Map<String, String> fields, Instant at) {
    public static final String KIND = "do";

    public enum Kind implements Identified {
        /// Starts the interview. Fields: `level`, `numbers`, `round`, `seed`; `groundwork` if calculations are
        /// required; `walkthrough`, the ids of its questions; `drawing` and `dive` when fixing an earlier
        /// design.
        BEGIN,
        /// A chat message. Fields: `text`, and its match: `facts` or `reply`, or `maybe` if the match is
        /// uncertain.
        SAY,
        /// An estimate. Fields: `id`, `text`.
        ESTIMATE,
        /// A new version of the design. Field: `text`.
        DRAW,
        /// Notes on the API and the data model. Fields: `api`, `data`.
        NOTE,
        /// Moves to another phase. Field: `step`.
        GO,
        /// Answers a [WalkthroughQuiz] question. Fields: its `id`, `text`, and `right` if the answer is
        /// correct.
        CHOOSE,
        /// A simulation run. Fields: `dive`, `outcome`, `unmet`, and one for each prediction.
        RUN,
        /// Legacy: the preceding [#SAY] answered a question that has no simulation.
        ANSWER,
        /// Moves to the next deep-dive question.
        NEXT,
        /// The final measurements: each outcome of [DesignSession#measure], under its key.
        MEASURE,
        /// Ends the interview. Field: `points`, for list pages.
        END,
        /// A self-assessment. Field: `guess`, the grade that the candidate expects.
        GUESS
    }

    public CandidateAction {
        fields = Map.copyOf(fields);
    }

    public String get(String field) {
        return fields.getOrDefault(field, "");
    }

    /// Splits a field at spaces.
    List<String> words(String field) {
        var words = new ArrayList<>(List.of(get(field).split(" ")));
        words.removeIf(String::isEmpty);
        return words;
    }
}
