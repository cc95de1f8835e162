package onsite.app.interview.mcp;

import java.util.List;
import java.util.Optional;
import onsite.exercise.KebabCaseEnum;

/// A round as it stands, for `onsite mcp`.
///
/// @param forms the path below which the current exercise's forms are
/// @param entrance the path to post to before the exercise can begin; usually empty
/// @param setup the exercise, its prepared questions, and the possible actions; it rarely changes
/// @param lines the conversation, each with its speaker
/// @param screen what else the candidate sees; may be empty
/// @param draft the code in Onsite's editor
/// @param nextRound the path that starts the next round of its loop; empty if there is none
/// @param stage of the current exercise, such as its level
/// @param unscored whether the candidate has work in the browser that they haven't submitted or finished
/// @param introducing whether the candidate is introducing themselves, and hasn't heard the question
record RoundBriefing(
        Kind kind,
        int item,
        int items,
        String forms,
        String entrance,
        String setup,
        List<String> lines,
        String screen,
        Optional<Code> draft,
        String nextRound,
        int stage,
        boolean unscored,
        boolean introducing) {
    static final String CANDIDATE = "Candidate: ";

    enum Kind implements KebabCaseEnum {
        CODING,
        QUESTION,
        /// Any other exercise with a script. The candidate talks in the chat, and works in the browser.
        SCRIPTED,
        DESIGN,
        /// An exercise that needs the browser, such as an incident drill.
        ELSEWHERE,
        OVER
    }

    record Code(String language, String source) {}
}
